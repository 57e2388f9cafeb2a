using Simulation.Components.Stores.Raft;
using Simulation.Histories;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Sharding;

/// <summary>
/// Moves a replica to another node: a new one gets a copy at the rate that is allowed, catches up and votes;
/// then the map names its node among the shard's; then the map names the old node no more; then the old replica
/// leaves. So whoever serves a shard by the map always has a member beside it.
/// </summary>
/// <param name="term">The keeper's term as leader.</param>
/// <param name="store">Where the replicas are.</param>
/// <param name="book">The map.</param>
/// <param name="logs">Tells how much a shard has.</param>
/// <param name="pause">Lets time pass while data moves.</param>
/// <param name="done">Called after each step that has changed the map.</param>
/// <param name="finish">Called with what is to be written when the replica has moved.</param>
/// <remarks>Source: Ongaro 2014 (thesis), chapter 4, for the group; "CockroachDB" rebalances a range's replicas the
/// same way.</remarks>
internal sealed class ReplicaRelocation(
    KeeperTerm term,
    ShardedStore store,
    MapBook book,
    LogCalls logs,
    Pause pause,
    Action done,
    Action<MapLedger> finish
)
{
    private MemberWish? _awaited;
    private int _asked;
    private bool _isSilent;

    private MapLedger Ledger => book.Ledger;

    private RaftGroup Group => store.Groups[Ledger.Relocation!.Shard].Raft!;

    /// <summary>Takes an operator's wish up, unless it cannot be fulfilled.</summary>
    public void Begin(WantedChange wanted, MapLedger begun)
    {
        bool isPossible =
            store.Groups[wanted.Shard].Raft is { CanChange: true }
            && store.IsHome(Ledger.Map, wanted.Shard, store.Servers[wanted.Leaves].Node)
            && !store.IsHome(Ledger.Map, wanted.Shard, store.Servers[wanted.Joins].Node);
        Relocation? relocation = isPossible
            ? new Relocation(wanted.Shard, wanted.Leaves, wanted.Joins)
            : null;
        book.Publish(begun with { Relocation = relocation }, done);
    }

    /// <summary>Takes the next step, which the map tells.</summary>
    public void Continue(Relocation relocation)
    {
        IReadOnlyList<int> homes = store.PlacesOf(Ledger.Map, relocation.Shard);
        if (!homes.Contains(relocation.Joins) && homes.Contains(relocation.Leaves))
        {
            logs.Ask(relocation.Shard, PartFunctions.Measure, Value.Nil, Ledger.FrozenAt, Copy);
        }
        else if (homes.Contains(relocation.Leaves))
        {
            Rehome(relocation.Shard, [.. homes.Where(home => home != relocation.Leaves)]);
        }
        else
        {
            ChangeGroup(relocation, isJoining: false);
        }
    }

    /// <summary>Requests the pending membership change again, from the next replica if the last was silent.</summary>
    public void Repeat()
    {
        // A deposed keeper must not undo its successor's changes. A joining replica may become the shard's leader, so
        // its server must first know which parts the shard has.
        if (
            _awaited is not { } wish
            || !term.IsConfirmed
            || (wish.IsJoining && !book.IsUpToDate(store.Servers[Ledger.Relocation!.Joins]))
        )
        {
            return;
        }

        _asked = (_asked + (_isSilent ? 1 : 0)) % Group.Replicas.Count;
        _isSilent = true;
        term.Send(Group.Replicas[_asked], new ChangeMembers(wish));
    }

    /// <summary>Handles a replica's answer about the pending membership change.</summary>
    public void Take(ProcessRef source, MembersAnswer answer)
    {
        if (answer.Wish != _awaited || !Group.Replicas.Contains(source))
        {
            return;
        }

        if (answer.Answer == MemberAnswer.Done)
        {
            _awaited = null;
            OnMembersChanged(Ledger.Relocation!, answer.Wish.IsJoining);
        }
        else if (answer.Leader is { } leader)
        {
            _asked = Group.PlaceOf(leader);
            _isSilent = false;
        }
    }

    private void OnMembersChanged(Relocation relocation, bool hasJoined)
    {
        if (hasJoined)
        {
            Rehome(relocation.Shard, [.. store.PlacesOf(Ledger.Map, relocation.Shard), relocation.Joins]);
        }
        else
        {
            store.Moves.Replicas.Add();
            finish(Ledger with { Relocation = null });
        }
    }

    private void Copy(Value size)
    {
        long keys = size.Items[0].AsNumber;
        long bytes = keys * store.Plan.RecordSize.Bytes;
        store.Moves.ReplicaKeys.Add(keys);
        store.Moves.Bytes.Add(bytes);

        // What is written meanwhile comes through the log.
        pause.Begin(book.Wish.Rate.TimeFor(bytes), () => ChangeGroup(Ledger.Relocation!, isJoining: true));
    }

    private void Rehome(int shard, IReadOnlyList<int> homes)
    {
        logs.Renew();
        book.Publish(Ledger with { Map = Ledger.Map.Rehome(shard, homes) }, done);
    }

    private void ChangeGroup(Relocation relocation, bool isJoining)
    {
        ProcessRef server = store.Servers[isJoining ? relocation.Joins : relocation.Leaves];
        int place = Group.Add(server.Node);
        server.Embed(Group.Replicas[place]);
        _awaited = new MemberWish(place, isJoining);
        Repeat();
    }
}

/// <summary>A replica that is moved from one node to another.</summary>
/// <param name="Shard">Of which shard.</param>
/// <param name="Leaves">The place of the old node's server in the store.</param>
/// <param name="Joins">The place of the new node's server in the store.</param>
internal sealed record Relocation(int Shard, int Leaves, int Joins);
