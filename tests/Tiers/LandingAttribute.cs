namespace Simulation.Tiers;

/// <summary>Adds a slow test, or the slow tests of a class, to the landing check.</summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
internal sealed class LandingAttribute() : MarkAttribute(Name)
{
    public const string Name = "landing";
}
