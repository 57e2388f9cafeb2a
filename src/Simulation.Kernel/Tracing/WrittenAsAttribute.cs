namespace Simulation.Kernel.Tracing;

/// <summary>Makes traces show another property's value in place of this property's value.</summary>
/// <param name="property">The name of the other property, which need not be public.</param>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class WrittenAsAttribute(string property) : Attribute
{
    /// <summary>The other property's name.</summary>
    public string Property => property;
}
