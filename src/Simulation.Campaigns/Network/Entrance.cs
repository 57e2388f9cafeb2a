namespace Simulation.Campaigns.Network;

/// <summary>Where a coordinator listens, and whom it admits.</summary>
/// <param name="Own">The address to listen on.</param>
/// <param name="Key">The key that peers must hold.</param>
/// <param name="Say">Receives one message for each refused address and reason.</param>
internal sealed record Entrance(NodeAddress Own, ClusterKey Key, Action<string> Say);
