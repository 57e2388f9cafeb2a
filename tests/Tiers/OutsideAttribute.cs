namespace Simulation.Tiers;

/// <summary>
/// Moves a slow test to <c>.ci/run outside</c>, because it measures other software or needs another version of it. A
/// test in the full check must compare the model with a recording of that software.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
internal sealed class OutsideAttribute() : MarkAttribute(Name)
{
    public const string Name = "outside";
}
