namespace Simulation.Kernel.Networking;

/// <summary>
/// A message that makes its receiver serve a client's request, also if a router, follower or coordinator sends it.
/// Replication and control messages do not implement it.
/// </summary>
internal interface IRequestMessage;
