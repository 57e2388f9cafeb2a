namespace Simulation.Runtime;

/// <summary>
/// Names a static field of the core library of which each simulated process has its own copy. The copy starts at the
/// default value of its type. The attribute belongs on a static class.
/// </summary>
/// <param name="type">The full name of the type that declares the field.</param>
/// <param name="name">The field's name.</param>
[AttributeUsage(AttributeTargets.Class, AllowMultiple = true)]
internal sealed class ProcessFieldAttribute(string type, string name) : Attribute
{
    public string Type => type;

    public string Name => name;
}
