namespace Simulation.Components;

/// <summary>
/// Lists the values that a swarm may give to an option that the scenario leaves out. A correct design
/// must keep its guarantees with each of them.
/// </summary>
/// <param name="values">The values in scenario syntax. Changing them changes the runs of existing seeds.</param>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class SwarmValuesAttribute(params string[] values) : Attribute
{
    public IReadOnlyList<string> Values { get; } = values;
}
