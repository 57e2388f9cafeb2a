using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>
/// Runs increments. The coordinator chooses one replica as the leader, which adds the amount to its own shard of the
/// counter and replicates that shard like a plain write. A read adds up the latest version of every shard.
/// </summary>
/// <remarks>
/// Each incarnation has a new shard, because the previous one may have replicated increments that it never synced.
/// Source: Cassandra's StorageProxy.mutateCounter and findSuitableReplica.
/// </remarks>
internal sealed class CounterWrites(QuorumCoordinator coordinator, VersionStore store, UpdateHistory history)
{
    private const int RecentMax = 4_096;

    /// <summary>The latest forwarded increments, so that one which the network duplicates counts once.</summary>
    private readonly HashSet<(int Source, long Id)> _recent = [];
    private readonly Queue<(int Source, long Id)> _recentOrder = new();
    private readonly Dictionary<long, (ProcessTimer Timer, Action<KvReply> Reply)> _forwarded = [];
    private long _lastId = (coordinator.Context.Address.Incarnation - 1L) << 32;

    private IProcessContext Context => coordinator.Context;

    private QuorumPeers Peers => coordinator.Peers;

    /// <summary>Forwards an increment to a random live replica, in this region if possible.</summary>
    public void Begin(KvRequest request, Action<KvReply> reply)
    {
        if (!Peers.CanWrite(request))
        {
            reply(KvReply.Refused(request.Operation, KvReply.Unavailable));
            return;
        }

        int[] candidates =
        [
            .. Peers
                .OwnersOf(request.Key)
                .GroupBy(owner =>
                    (
                        Peers.IsSuspect(owner),
                        Peers.RegionOf(owner) != Peers.RegionOf(Peers.SelfIndex),
                        !Peers.IsResponsive(owner)
                    )
                )
                .MinBy(group => group.Key)!,
        ];
        int leader = candidates[Context.Random.NextBelow(candidates.Length)];
        long id = ++_lastId;
        ProcessTimer timer = Context.CreateTimer("counter-timeout", () =>
        {
            Peers.Suspect(leader);
            End(id, KvReply.Unknown(request.Operation, QuorumCoordinator.TimedOut));
        });
        SimDuration timeout = coordinator.Rules.CounterTimeout!.Value;
        timer.Set(timeout);
        _forwarded.Add(id, (timer, reply));
        Peers.Send(leader, new CounterWrite(id, request) { ExpiresAt = Peers.ExpiryAfter(timeout) });
    }

    /// <summary>Applies and replicates an increment that a coordinator has forwarded.</summary>
    public void Lead(int source, CounterWrite write)
    {
        if (!_recent.Add((source, write.Id)))
        {
            return;
        }

        _recentOrder.Enqueue((source, write.Id));
        if (_recentOrder.Count > RecentMax)
        {
            _recent.Remove(_recentOrder.Dequeue());
        }

        KvRequest request = write.Request;
        void Reply(KvReply reply) => Peers.Send(source, new CounterWritten(write.Id, reply));

        KeyVersion[] versions = store.Find(request.Key);
        var shard = new KeyVersion(
            Value.Nil,
            request.Operation,
            VectorClock.Empty,
            Context.Now.Nanoseconds,
            Context.Address.Node.Index
        )
        {
            CounterIncarnation = Context.Address.Incarnation,
        };
        KeyVersion? previous = Array.Find(versions, shard.IsInShardOf);
        KvEffect effect = coordinator.Apply(request, previous is null ? [] : [previous]);
        if (!effect.IsChange || Siblings.Shown(versions) is { IsCounterShard: false })
        {
            Reply(KvEffect.NotAnInteger.ToReply(request));
            return;
        }

        shard = shard with
        {
            Value = effect.Next,
            StampNanoseconds = Math.Max(
                shard.StampNanoseconds,
                previous?.StampNanoseconds + 1 ?? long.MinValue
            ),
        };
        coordinator.Conflicts.Receive(request, previous?.Operation);

        // A late copy of an acknowledged increment keeps the earlier ones, so it must count as in flight until now.
        coordinator.Conflicts.Acknowledge(request.Operation);
        store.Increment(new StoredVersion(request.Key, shard), history.RepeatsIncrement(request));
        coordinator.Write(
            request,
            shard,
            new QuorumStep(
                _ => Reply(KvReply.Done(request.Operation)),
                () => Reply(KvReply.Unknown(request.Operation, QuorumCoordinator.TimedOut))
            )
        );
    }

    /// <summary>Completes a forwarded increment, unless it has already ended.</summary>
    public void End(long id, KvReply reply)
    {
        if (_forwarded.Remove(id, out var open))
        {
            open.Timer.Cancel();
            open.Reply(reply);
        }
    }
}
