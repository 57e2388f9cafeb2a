namespace Simulation.Kernel.Networking;

/// <summary>
/// A client's request, or a step of one that a router, follower or coordinator sends to a replica. Log replication
/// and control messages do not implement it.
/// </summary>
internal interface IRequestMessage;
