namespace Simulation.Tiers;

/// <summary>
/// Marks a slow test that takes its seeds or its number of cases from <see cref="TestScale"/>, so that
/// <c>.ci/run soak</c> runs it with all of them.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class GeneratorAttribute() : MarkAttribute(Name)
{
    public const string Name = "generator";
}
