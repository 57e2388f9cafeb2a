namespace Simulation.Kernel.Networking;

/// <summary>
/// An acknowledgement of replicated records. It is internal to a store even if it comes from shared storage, which
/// faults otherwise treat as separate from the store.
/// </summary>
internal interface IReplicationAck;
