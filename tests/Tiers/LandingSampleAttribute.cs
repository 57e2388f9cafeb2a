namespace Simulation.Tiers;

/// <summary>
/// Moves a slow test to the landing check. Use it for a sample of a longer test, which the full check runs whole.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class LandingSampleAttribute() : MarkAttribute(Name)
{
    public const string Name = "landing-sample";
}
