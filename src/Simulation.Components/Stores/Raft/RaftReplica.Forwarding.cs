using Simulation.Components.Calls;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Stores.Raft;

/// <content>Forwarding of client requests from a follower to the leader.</content>
internal partial class RaftReplica : IExecutesOperations
{
    private Forwarding? _forwarding;

    private bool OnlyRelays => Options.Rules is { OnlyRelays: true };

    bool IExecutesOperations.Redirects(KvRequest request) =>
        !Core.IsLeader
        && (_forwarding is null || OnlyRelays)
        && Reads.NeedsLeader(request, _stalenessGuard is not null);

    bool IExecutesOperations.Forwards(KvRequest request) =>
        !Core.IsLeader && _forwarding is not null && Reads.NeedsLeader(request, _stalenessGuard is not null);

    /// <inheritdoc/>
    protected override void OnReplicaStart()
    {
        _rowLocks = RowLocks.CreateIfUsed(Address, group.KeyRules, Serve);
        if (Options.Forward)
        {
            _forwarding = new Forwarding(
                Address,
                CreateTimer("forward", ServeQueued),
                Options.RequestTimeout
            );
            LostMessages.Subscribe(Address, _forwarding.OnLost);
        }
    }

    private void ServeQueued() => _forwarding!.ServeQueued(Monotonic, Serve);

    private void Forward(Forwarding forwarding, ProcessRef client, KvRequest request)
    {
        if (Leader is { } leader)
        {
            forwarding.ExpectReply(client, request);
            Reads.Replay?.OnForwarded(request);
            Send(leader, new Forwarded(request) { IsRelayed = OnlyRelays });
        }
        else
        {
            forwarding.Enqueue(client, request, Monotonic);
        }
    }
}
