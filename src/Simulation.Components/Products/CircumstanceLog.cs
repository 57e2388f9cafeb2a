using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Products;

/// <summary>A state of a model that no event shows, and in which some product behaves differently.</summary>
internal enum Circumstance
{
    /// <summary>A replica refused a request for lack of capacity, or had a long queue.</summary>
    Overloaded,

    /// <summary>A new leader found a prepared transaction in its log.</summary>
    PreparedAtFailover,

    /// <summary>A Raft leader kept a slow disk busy with syncs.</summary>
    BoundBySyncs,

    /// <summary>
    /// A transaction with writes was rolled back before its timeout, because its client's node was down.
    /// </summary>
    ClientNodeDown,

    /// <summary>A standby or follower served a read.</summary>
    StandbyRead,

    /// <summary>A standby restarted while it could not reach a majority of the arbiter.</summary>
    StandbyRestartedWithoutArbiter,

    /// <summary>A primary stepped down while it could not reach a running standby.</summary>
    SteppedDownCutOff,

    /// <summary>A standby served a read that had neither a session nor a bound on its staleness.</summary>
    WeakStandbyRead,

    /// <summary>A cut-off node of a cluster refused a request, although another replica led its shard.</summary>
    RefusedAfterReplacement,

    /// <summary>A log's leader was cut off and replaced. The time is that of its last write without acks=all.</summary>
    CutOffLeaderReplaced,

    /// <summary>Shards were evened out although their sizes were within the balancer's threshold.</summary>
    BelowBalanceThreshold,

    /// <summary>A link or disk limited a copy, while other pairs of shards waited for their turn.</summary>
    CopyLimitedByHardware,

    /// <summary>A move blocked writes for more than half a second.</summary>
    LongFence,

    /// <summary>A move was pending while the Raft group of the shard map had no quorum.</summary>
    MoveWithoutMapKeeper,

    /// <summary>A Raft leader received a request during a sync of half a second or more.</summary>
    LeaderDiskStalled,

    /// <summary>A Raft follower received a request during a sync of half a second or more.</summary>
    FollowerDiskStalled,

    /// <summary>A Raft leader received a request while one of its entries had waited long for a majority.</summary>
    CommitStalled,

    /// <summary>A caller could not reach a running leader, although a follower reached both.</summary>
    LeaderBehindFollower,

    /// <summary>A primary could not reach a running standby, although another standby reached both.</summary>
    StandbyBehindStandby,

    /// <summary>A primary had a record for 10 s that a majority still lacked.</summary>
    MajorityBehind,

    /// <summary>A primary had a record for 2 minutes that a running, connected standby still lacked.</summary>
    StandbyFarBehind,

    /// <summary>A standby that lagged by over 30 s served a read, although two others lagged less.</summary>
    LaggingStandbyRead,

    /// <summary>A standby outside the write region served a read after an unplanned change of that region.</summary>
    RemoteReadAfterFailover,

    /// <summary>Requests exceeded a capacity that had been unused during the previous five minutes.</summary>
    BurstOnCredit,

    /// <summary>Requests exceeded a capacity, and had spent what was unused during the previous five minutes.</summary>
    BurstBeyondCredit,

    /// <summary>Requests exceeded a capacity that may have been unused before the run began.</summary>
    BurstOnEarlierCredit,

    /// <summary>A table throttled requests before it had been idle for long enough to have all its credit.</summary>
    ThrottledWithoutEarlierCredit,

    /// <summary>Requests above a capacity were still queued or throttled. The last time can be after the run.</summary>
    BurstBacklog,

    /// <summary>A replica sent more than 1 MiB of hints in one round of deliveries.</summary>
    LargeHandoff,

    /// <summary>A replica acknowledged a write although its periodic sync was overdue by half a period.</summary>
    SyncOverdue,
}

/// <summary>Records when each component first and last met a circumstance. Only gaps read it.</summary>
internal sealed class CircumstanceLog
{
    /// <summary>The length of a queue that counts as an overload. On a CPU, it applies to each thread.</summary>
    public const int LongQueue = 32;

    private const string PartName = "circumstances";

    private readonly Dictionary<
        (string Component, Circumstance Circumstance),
        (SimTime First, SimTime Last)
    > _times = [];

    /// <summary>Raised before the log is read, so that components can add a state that has not ended.</summary>
    public event Action? Reading;

    public static CircumstanceLog Of(World world)
    {
        if (world.Installed<CircumstanceLog>(PartName) is not { } log)
        {
            world.Install(PartName, log = new CircumstanceLog());
        }

        return log;
    }

    /// <summary>Records that the component of a process is in a circumstance now.</summary>
    public static void Record(ProcessRef process, Circumstance circumstance) =>
        Of(process.World).Add(process.Owner?.Component ?? "", circumstance, process.World.Loop.Now);

    /// <summary>Records that the component of a process will be in a circumstance at a later time.</summary>
    public static void RecordUntil(ProcessRef process, Circumstance circumstance, SimTime end) =>
        Of(process.World).Add(process.Owner?.Component ?? "", circumstance, end);

    /// <summary>Records <see cref="Circumstance.LeaderBehindFollower"/> if it describes a redirect.</summary>
    /// <param name="follower">The replica that has named the leader to the caller.</param>
    public static void RecordIfBehind(ProcessRef caller, ProcessRef follower, ProcessRef leader)
    {
        Network network = caller.World.Network;
        if (leader.IsListening && !network.Connects(caller, leader) && network.Connects(follower, leader))
        {
            Record(leader, Circumstance.LeaderBehindFollower);
        }
    }

    public void Add(string component, Circumstance circumstance, SimTime time) =>
        _times[(component, circumstance)] = _times.TryGetValue((component, circumstance), out var known)
            ? (known.First, time > known.Last ? time : known.Last)
            : (time, time);

    /// <summary>Returns a copy of the times so far.</summary>
    public IReadOnlyDictionary<(string Component, Enum Circumstance), (SimTime First, SimTime Last)> Read()
    {
        Reading?.Invoke();
        return _times.ToDictionary(one => (one.Key.Component, (Enum)one.Key.Circumstance), one => one.Value);
    }
}
