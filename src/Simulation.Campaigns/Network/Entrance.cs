namespace Simulation.Campaigns.Network;

/// <summary>The admission policy of a coordinator.</summary>
/// <param name="Key">The key that peers must hold, or null to admit any peer that reaches the port.</param>
/// <param name="Say">Receives one message for each refused address and reason.</param>
internal sealed record Entrance(ClusterKey? Key, Action<string> Say)
{
    /// <summary>Admits any peer, without encryption.</summary>
    public static Entrance Unlocked { get; } = new(null, _ => { });
}
