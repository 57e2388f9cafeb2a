using System.Globalization;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding;

/// <summary>
/// A member of the Raft group that stores the shard map, like a MongoDB config server or a TiDB placement driver.
/// Each log entry is a whole <see cref="MapLedger"/>. The leader runs the <see cref="ShardMapController"/>.
/// </summary>
/// <param name="place">The replica's index in the group.</param>
/// <param name="replicas">All replicas of the group.</param>
/// <param name="resharder">The database.</param>
/// <param name="initial">The ledger before the first log entry.</param>
internal sealed class MapReplica(
    int place,
    IReadOnlyList<ProcessRef> replicas,
    Resharder resharder,
    MapLedger initial,
    RaftOptions shardOptions
) : ReplicatedProcess(place, replicas.Count, replicas, OptionsFor(shardOptions))
{
    /// <summary>The role of the group's leader.</summary>
    public const string KeeperRole = "map-keeper";

    private MapLedger _ledger = null!;
    private ShardMapControllerTerm? _term;
    private ShardMapController? _controller;

    /// <inheritdoc/>
    protected override string LeadingRole => KeeperRole;

    /// <inheritdoc/>
    protected override string FollowingRole => "";

    /// <inheritdoc/>
    public override string Describe() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{Core.State.Role} term {Term} epoch {_ledger.Map.Epoch} part {_ledger.Batch?.Transfers[0].Parts[0] ?? -1}"
        );

    /// <inheritdoc/>
    protected override void OnReplicaStart()
    {
        Address.IsControlPlane = true;
        if (ReplicaIndex == 0 && Address.Incarnation == 1)
        {
            // A new cluster does not wait for an election timeout.
            Core.TakeOver(Now);
        }
    }

    /// <inheritdoc/>
    protected override void OnRequest(ProcessRef source, object message)
    {
        if (message is not ShardingMessage.AskMap)
        {
            _controller?.Handle(source, message);
        }
        else if (Core.IsLeader)
        {
            Core.Read(Now, message, source);
        }
    }

    /// <inheritdoc/>
    protected override void Apply(ISized command, long term)
    {
        _ledger = (MapLedger)command;
        resharder.OnCommitted(_ledger);
        if (Core.IsLeader)
        {
            _controller?.OnCommitted();
        }
    }

    /// <inheritdoc/>
    protected override ISized TakeSnapshot() => _ledger;

    /// <inheritdoc/>
    protected override void Restore(ISized? state) => _ledger = (MapLedger?)state ?? initial;

    /// <inheritdoc/>
    protected override void OnLeaderReady()
    {
        resharder.OnCommitted(_ledger);
        _term = new ShardMapControllerTerm(this, ledger => Propose(ledger), IsLeadershipConfirmed);
        _controller = new ShardMapController(_term, resharder, _ledger);
        _controller.Start();
    }

    /// <inheritdoc/>
    protected override void OnRoleChanged(bool isLeader)
    {
        if (!isLeader)
        {
            _term?.End();
            _controller = null;
        }
    }

    /// <inheritdoc/>
    protected override void ReplyToWaiters()
    {
        ReadRounds reads = Core.Leadership.Reads;
        while (!Core.IsLeader && reads.TryTakeAny(out _))
        {
            // Drop the read. The server retries it.
        }

        while (reads.TryTakeServed(LastApplied, out WaitingRead read))
        {
            var ask = (ShardingMessage.AskMap)read.Request;
            Send((ProcessRef)read.Client, new ShardingMessage.TellMap(ask.Incarnation, _ledger.Map));
        }
    }

    /// <summary>
    /// Returns the group's settings. Requests do not wait for this group, so it has slow timers that cost little when
    /// idle. It uses the shards' timers if those are slower still, as they must be on slow networks.
    /// </summary>
    private static RaftOptions OptionsFor(RaftOptions shards) =>
        new()
        {
            HeartbeatInterval = Max(250.Milliseconds, shards.HeartbeatInterval),
            ElectionTimeoutMin = Max(1.Seconds, shards.ElectionTimeoutMin),
            ElectionTimeoutMax = Max(1500.Milliseconds, shards.ElectionTimeoutMax),
            SnapshotAfter = 256,
            SnapshotKeep = 16,
        };

    private static SimDuration Max(SimDuration one, SimDuration other) => one > other ? one : other;

    private bool IsLeadershipConfirmed() => Core.Leadership.Reads.IsLeased(Now, Options.ElectionTimeoutMax);
}
