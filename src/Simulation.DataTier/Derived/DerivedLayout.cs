using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Sharding.Partitioning;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Derived;

/// <summary>
/// The state shared by a derived store's processes: the two stores, and the simulator's record of deliveries
/// to the sink, which survives crashes.
/// </summary>
internal sealed class DerivedLayout(
    World world,
    DerivedStoreOptions options,
    DerivedMetrics metrics,
    Component source,
    Component sink
)
{
    private static readonly SimDuration ProducerTimeout = new ProducerOptions().Timeout;

    private readonly Dictionary<int, SimTime> _commitTimes = [];
    private readonly Dictionary<string, long> _deliveredVersions = new(StringComparer.Ordinal);
    private bool _isSwapped;

    /// <summary>The component's name.</summary>
    public required string Name { get; init; }

    /// <summary>The component's index in the scenario.</summary>
    public required int Number { get; init; }

    /// <summary>Whether the sink supports reads. A topic or queue does not.</summary>
    public required bool CanReadSink { get; init; }

    /// <summary>
    /// How long the relay waits for the sink before it resends an event. A producer retries by itself until its
    /// delivery timeout, so an earlier resend would only add a duplicate.
    /// </summary>
    public SimDuration DeliveryTimeout =>
        sink.IsKeyValue || CanReadSink ? options.StoreTimeout : ProducerTimeout;

    public World World => world;

    public DerivedStoreOptions Options => options;

    public DerivedMetrics Metrics => metrics;

    public Component Source => source;

    public Component Sink => sink;

    /// <summary>The process that delivers changes to the sink, or null with dual writes.</summary>
    public ProcessRef? Relay { get; set; }

    /// <summary>The process that fills the second copy, or null if there is no blue-green rebuild.</summary>
    public ProcessRef? Rebuilder { get; set; }

    /// <summary>The time until the rebuild starts. It is zero or negative afterwards.</summary>
    public SimDuration TimeUntilRebuild => SimTime.Zero + options.Rebuild!.Value - world.Loop.Now;

    /// <summary>Whether the sink may already hold a second copy.</summary>
    public bool HasSecondCopy => Rebuilder is not null && TimeUntilRebuild <= SimDuration.Zero;

    /// <summary>
    /// Whether the relay has accepted the request to replay from the start. The request waits while the relay
    /// is down.
    /// </summary>
    public bool IsRewound { get; set; }

    /// <summary>Whether projections can already read the new event schema version.</summary>
    public bool IsUpgraded => options.UpgradeAt is not { } at || world.Loop.Now >= SimTime.Zero + at;

    /// <summary>
    /// Records that the alias points to the second copy, which the checkers inspect from now on.
    /// </summary>
    public void RecordSwap()
    {
        if (!_isSwapped)
        {
            _isSwapped = true;
            sink.Truth.KeyPrefix = SourceEvent.SecondCopyPrefix;
            metrics.RebuildTime!.Record(SimDuration.Zero - TimeUntilRebuild);
        }
    }

    /// <summary>Creates a key-value client of the sink or the source for a process.</summary>
    public ComponentCaller CreateCaller(
        Component store,
        CallContext callContext,
        RandomStream random,
        Action<CallResult> onCompleted
    ) =>
        new(store, callContext, random, onCompleted)
        {
            Writes = WriteLedger.Of(world).RecorderFor(Name, store.Name),
        };

    /// <summary>Creates a client of the source database for a process.</summary>
    /// <param name="callContext">Sends messages and creates timers.</param>
    /// <param name="isAudited">Whether the transactions write client data, which the write audit follows.</param>
    public TransactionCaller CreateSourceCaller(
        CallContext callContext,
        ProcessRef self,
        Action<TransactionCallResult> onEnded,
        bool isAudited = false
    ) =>
        new(callContext, OrderByProximity(self, source.Replicas), onEnded)
        {
            Writes = isAudited ? WriteLedger.Of(world).RecorderFor(Name, source.Name) : null,
        };

    /// <summary>Returns the value to send to the sink. Only a sink that can be read stores the version.</summary>
    public Value SinkValueOf(long version, Value payload) =>
        CanReadSink ? SourceEvent.WithVersion(version, payload) : payload;

    /// <summary>Returns an event's idempotency key, which is the same in every delivery.</summary>
    public IdempotencyKey IdempotencyKeyOf(in SourceEvent delivered) =>
        new(int.MinValue + Number, delivered.Operation, unchecked((int)KeyHash.Of(delivered.Key)));

    /// <summary>
    /// Returns the version of the next outbox event of a key. If the source can roll back commits, the version
    /// follows the clock, so that the sink does not mistake a new event for one that was rolled back.
    /// </summary>
    public long NextVersion(Value stored, SimTime now) =>
        Math.Max(SourceEvent.VersionOf(stored) + 1, source.CanRollBackCommits ? now.Nanoseconds : 0);

    /// <summary>Records when a commit was sent to the source, to measure propagation time.</summary>
    public void RecordCommit(int operation, SimTime now) => _commitTimes.TryAdd(operation, now);

    /// <summary>Records the propagation time when a write first reaches the sink.</summary>
    public void RecordArrival(int operation, SimTime now)
    {
        if (_commitTimes.Remove(operation, out SimTime committed))
        {
            metrics.PropagationDelay.Record(now - committed);
            MechanismLog
                .In(world)
                ?.Add(Name, "propagation-delay", Explained.StaleCopies, (now - committed).Nanoseconds)
                ?.Text =
                    $"a change reached {sink.Name} {Phrases.Format(now - committed)} after its commit, "
                    + "and reads did not wait for it";
        }
    }

    /// <summary>Records that the relay delivered an event to the sink.</summary>
    public void RecordDelivery(in SourceEvent delivered, SimTime now)
    {
        metrics.Deliveries.Add();
        RecordArrival(delivered.Operation, now);
        if (_deliveredVersions.TryGetValue(delivered.Key, out long highest) && highest >= delivered.Version)
        {
            metrics.Redeliveries.Add();
            MechanismLog
                .In(world)
                ?.Add(Name, "relay-redelivery", Explained.Duplicates)
                ?.Text =
                    $"the relay delivered a change to {sink.Name} again, because it had not recorded "
                    + "the first delivery";
        }
        else
        {
            _deliveredVersions[delivered.Key] = delivered.Version;
        }
    }

    /// <summary>Returns the replicas of a change log between which a consumer can switch, nearest first.</summary>
    public ProcessRef[] ChangeLogReplicas(ProcessRef self, IReadOnlyList<ProcessRef> replicas)
    {
        ProcessRef[] nearest = OrderByProximity(self, replicas);
        return source.HasRegionalChangeLogs
            ? Array.FindAll(nearest, replica => replica.Node.Place.Region == nearest[0].Node.Place.Region)
            : nearest;
    }

    private static ProcessRef[] OrderByProximity(ProcessRef self, IReadOnlyList<ProcessRef> replicas) =>
        CandidateOrder.SortByProximity(self.Node.Place, self.Index, replicas);
}
