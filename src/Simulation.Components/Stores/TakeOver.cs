using Simulation.Kernel.Networking;

namespace Simulation.Components.Stores;

/// <summary>
/// An operator's command for a replica to become leader now, even if the current leader seems alive. A protocol
/// that allows unilateral promotion obeys. A quorum-based protocol only starts an election.
/// </summary>
internal sealed record TakeOver : IControlMessage;
