using Simulation.Components.Sharding;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Histories;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Sharding;

/// <summary>
/// Moves a replica to another node. The new replica copies the data, catches up and becomes a voter. The map
/// then adds the new node and drops the old one, and finally the old replica leaves the group. Every server
/// in the map therefore always has a local group member.
/// </summary>
/// <param name="term">The controller's term as leader.</param>
/// <param name="store">The sharded store.</param>
/// <param name="mapStore">Persists and publishes the shard map.</param>
/// <param name="logs">Measures the size of a shard.</param>
/// <param name="slices">Sends the data over links and disks.</param>
/// <param name="done">Called after each step that changes the map.</param>
/// <param name="finish">Called with the final ledger when the move completes.</param>
/// <remarks>
/// Source: Ongaro 2014 (thesis), chapter 4, for membership changes. CockroachDB rebalances a range's replicas
/// in the same way.
/// </remarks>
internal sealed class ReplicaRelocation(
    ShardMapControllerTerm term,
    ShardedStore store,
    ShardMapStore mapStore,
    ShardLogClient logs,
    SliceSender slices,
    Action done,
    Action<MapLedger> finish
)
{
    private MemberWish? _pendingChange;
    private int _targetIndex;
    private bool _isAwaitingReply;

    private MapLedger Ledger => mapStore.Ledger;

    private RaftGroup Group => store.Groups[Ledger.Relocation!.Shard].Raft!;

    /// <summary>Starts a requested move, or skips it if it is impossible.</summary>
    public void Begin(ReshardingRequest wanted, MapLedger begun)
    {
        bool isPossible =
            store.Groups[wanted.Shard].Raft is { CanChange: true }
            && store.HasReplicaOn(Ledger.Map, wanted.Shard, store.Servers[wanted.FromServer].Node)
            && !store.HasReplicaOn(Ledger.Map, wanted.Shard, store.Servers[wanted.ToServer].Node);
        Relocation? relocation = isPossible
            ? new Relocation(wanted.Shard, wanted.FromServer, wanted.ToServer)
            : null;
        mapStore.Publish(begun with { Relocation = relocation }, done);
    }

    /// <summary>Runs the next step, which is derived from the current map.</summary>
    public void Continue(Relocation relocation)
    {
        IReadOnlyList<int> serverIndexes = store.ServerIndexesOf(Ledger.Map, relocation.Shard);
        if (!serverIndexes.Contains(relocation.ToServer) && serverIndexes.Contains(relocation.FromServer))
        {
            logs.Call(
                relocation.Shard,
                PartitionFunctions.Measure,
                Value.Nil,
                Ledger.Map.Epoch + 1,
                CopyData
            );
        }
        else if (serverIndexes.Contains(relocation.FromServer))
        {
            PublishReplicas(
                relocation.Shard,
                [.. serverIndexes.Where(home => home != relocation.FromServer)]
            );
        }
        else
        {
            ChangeGroup(relocation, isJoining: false);
        }
    }

    /// <summary>
    /// Resends the pending membership change, to the next replica if the last one did not respond.
    /// </summary>
    public void Resend()
    {
        // A deposed controller must not undo its successor's changes.
        // A joining replica may become the shard's leader, so
        // its server must first know which parts the shard has.
        if (
            _pendingChange is not { } change
            || !term.IsLeadershipConfirmed
            || (change.IsJoining && !mapStore.IsUpToDate(store.Servers[Ledger.Relocation!.ToServer]))
        )
        {
            return;
        }

        _targetIndex = (_targetIndex + (_isAwaitingReply ? 1 : 0)) % Group.Replicas.Count;
        _isAwaitingReply = true;
        term.Send(Group.Replicas[_targetIndex], new ChangeMembers(change));
    }

    /// <summary>Handles a replica's answer about the pending membership change.</summary>
    public void OnReply(ProcessRef source, MembersAnswer answer)
    {
        if (answer.Wish != _pendingChange || !Group.Replicas.Contains(source))
        {
            return;
        }

        if (answer.Answer == MembershipStatus.Done)
        {
            _pendingChange = null;
            OnMembersChanged(Ledger.Relocation!, answer.Wish.IsJoining);
        }
        else if (answer.Leader is { } leader)
        {
            _targetIndex = Group.IndexOf(leader);
            _isAwaitingReply = false;
        }
    }

    private void OnMembersChanged(Relocation relocation, bool hasJoined)
    {
        if (hasJoined)
        {
            PublishReplicas(
                relocation.Shard,
                [.. store.ServerIndexesOf(Ledger.Map, relocation.Shard), relocation.ToServer]
            );
        }
        else
        {
            store.ReshardingMetrics.ReplicasMoved.Add();
            finish(Ledger with { Relocation = null });
        }
    }

    /// <summary>Sends the missing bytes from the replica that reported the size. Later writes use the log.</summary>
    private void CopyData(Value size)
    {
        Resharder resharder = store.Resharder!;
        (int change, Relocation relocation) = (Ledger.ChangesStarted, Ledger.Relocation!);
        Dictionary<int, long> missing = resharder.MissingReplicaBytes;
        MoveProgress progress = resharder.ProgressOf(Ledger);

        // Most written keys are among the preloaded ones, if there are any.
        long writtenKeys = size.Items[0].AsNumber;
        (long keys, long bytes) = resharder.Sizes.Of(Ledger.Map, Ledger.Map.PartitionsOf(relocation.Shard));
        if (missing.TryAdd(change, Math.Max(bytes, writtenKeys * store.Plan.RecordSize.Bytes)))
        {
            progress.TotalBytes = missing[change];
            store.ReshardingMetrics.ReplicaKeysMoved.Add(Math.Max(keys, writtenKeys));
        }

        if (missing[change] <= 0)
        {
            ChangeGroup(relocation, isJoining: true);
            return;
        }

        ProcessRef target = store.Servers[relocation.ToServer];
        progress.WaitingFor = $"the copy to {target.Node.Name}";
        slices.Begin(
            new(
                store.ServerOn(logs.Responder!.Node)!,
                new SliceRoute(term.Address, target, [], resharder.Sizes.UseDisk),
                mapStore.Operation.Rate,
                OnStored,
                OnEnded: () => Continue(relocation)
            ),
            missing[change],
            Ledger.ChangeBegun
        );

        void OnStored(long stored)
        {
            missing[change] -= stored;
            store.ReshardingMetrics.BytesMoved.Add(stored);
            progress.AddCopied(stored);
        }
    }

    private void PublishReplicas(int shard, IReadOnlyList<int> serverIndexes)
    {
        logs.ResetRoutes();
        mapStore.Publish(Ledger with { Map = Ledger.Map.WithReplicas(shard, serverIndexes) }, done);
    }

    private void ChangeGroup(Relocation relocation, bool isJoining)
    {
        ProcessRef server = store.Servers[isJoining ? relocation.ToServer : relocation.FromServer];
        int place = Group.Add(server.Node);
        server.Embed(Group.Replicas[place]);
        _pendingChange = new MemberWish(place, isJoining);
        Resend();
    }
}

/// <summary>A replica move between two nodes.</summary>
/// <param name="Shard">The replica's shard.</param>
/// <param name="FromServer">The index of the old node's server.</param>
/// <param name="ToServer">The index of the new node's server.</param>
internal sealed record Relocation(int Shard, int FromServer, int ToServer);
