using Simulation.Components;
using Simulation.Kernel.Nodes;
using Simulation.Services.Dependencies;
using Simulation.Services.Options;

namespace Simulation.Services.Handlers;

/// <summary>Records the write steps of one incarnation of a replica for the write audit.</summary>
internal sealed class StepWrites
{
    private readonly WriteLedger _ledger;
    private readonly string _service;
    private readonly LinkedList<(int Route, int Parent)> _running = [];

    public StepWrites(ReplicaContext replica)
    {
        _ledger = WriteLedger.Of(replica.World);
        _service = replica.ServiceName;
        (ProcessRef self, int incarnation) = (replica.Self, replica.Self.Incarnation);
        _ledger.AddSteps(() => self.IsAlive && self.Incarnation == incarnation ? _running : []);
    }

    /// <summary>Records that a request takes a write step, which runs until the returned callback is called.</summary>
    public Action<string?> Take(StepOptions step, StepScope scope, Action<string?> onEnded)
    {
        LinkedListNode<(int Route, int Parent)> running = _running.AddLast(
            (RecorderOf(step, scope).Route, scope.Request.Entry.Operation)
        );
        return failure =>
        {
            running.List?.Remove(running);
            onEnded(failure);
        };
    }

    /// <summary>Records an attempt of a write step, given the write's number.</summary>
    public void Sent(StepOptions step, StepScope scope, int write) =>
        RecorderOf(step, scope).Sent(write, scope.Request.Entry.Operation);

    private WriteRecorder RecorderOf(StepOptions step, StepScope scope) =>
        scope.Request.Entry.TakeWriteStep(_ledger, _service, step.Call!, scope.Seed);
}
