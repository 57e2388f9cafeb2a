using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Sharding;

/// <summary>Moves partitions to the owners that the ledger plans, for one term of the map's controller.</summary>
internal interface IPartitionMover
{
    /// <summary>Moves the next partitions, or ends the move that an earlier controller has left.</summary>
    void Begin();

    /// <summary>Handles a message. Returns false if it is not for the mover.</summary>
    bool TryHandle(ProcessRef source, object message);

    /// <summary>Repeats unanswered requests and checks timeouts.</summary>
    void OnTick();
}
