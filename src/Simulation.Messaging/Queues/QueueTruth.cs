using Simulation.Components.Queues.State;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.Messaging.Queues;

/// <summary>
/// Reports the last message enqueued on a replica to the ground truth. It survives broker crashes.
/// </summary>
internal sealed class QueueTruth(World world, GroundTruth truth, Node node)
{
    private int _lastReportedWrite = Applied.Nothing;
    private long _enteredCount;

    /// <summary>
    /// Reports a classic queue's state after recovery. New messages reuse the IDs of lost ones.
    /// </summary>
    public void Recover(QueueState state)
    {
        Report(state);
        _enteredCount = state.EnteredCount;
    }

    /// <summary>Reports the replica's state after a change or restore.</summary>
    public void Report(QueueState state)
    {
        if (state.LastWrite == _lastReportedWrite)
        {
            return;
        }

        truth.Apply(
            world.Loop.Now,
            node.Index,
            QueueLayout.Key,
            state.LastWrite,
            _lastReportedWrite,
            isAcceptance: state.EnteredCount > _enteredCount
        );
        _lastReportedWrite = state.LastWrite;
        _enteredCount = Math.Max(_enteredCount, state.EnteredCount);
    }
}
