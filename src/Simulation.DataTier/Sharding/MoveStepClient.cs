using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Sharding;

/// <summary>Sends one <see cref="MoveStep"/> at a time to all replicas of a shard, until its leader replies.</summary>
internal sealed class MoveStepClient(IProcessContext context, IShardSet shards)
{
    private (int Shard, MoveStep Step, Action<ProcessRef, MoveStepReply> OnReply)? _pending;
    private bool _waitsForTransactions;

    /// <summary>What the pending step waits for, or null if there is none.</summary>
    public string? WaitingFor =>
        _pending is { } call
            ? FormattableString.Invariant(
                $"{(_waitsForTransactions ? "transactions on " : "")}shard {call.Shard}"
            )
            : null;

    public void Call(int shard, MoveStep step, Action<ProcessRef, MoveStepReply> onReply)
    {
        (_pending, _waitsForTransactions) = ((shard, step, onReply), false);
        Resend();
    }

    public void Cancel() => _pending = null;

    public void Resend()
    {
        if (_pending is var (shard, step, _))
        {
            foreach (ProcessRef replica in shards.ReplicasOf(shard))
            {
                context.Send(replica, step);
            }
        }
    }

    public void OnReply(ProcessRef source, MoveStepReply reply)
    {
        if (
            _pending is not var (shard, step, onReply)
            || (reply.Epoch, reply.Index) != (step.Epoch, step.Index)
            || !shards.ReplicasOf(shard).Contains(source)
        )
        {
            return;
        }

        _waitsForTransactions = reply.IsWaiting;
        if (!reply.IsWaiting)
        {
            _pending = null;
            onReply(source, reply);
        }
    }
}
