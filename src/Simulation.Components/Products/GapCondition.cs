using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Products;

/// <summary>When a run meets a known gap, and which passes the real product might not give.</summary>
/// <param name="Reason">The difference between the real product and the model, in full sentences.</param>
/// <param name="Remedy">The change that avoids the gap, as a capitalized imperative without a full stop.</param>
/// <param name="BearsOn">The claims that become unknown.</param>
/// <param name="MetAt">Returns when a component first met the gap, or null if it did not.</param>
internal sealed record GapCondition(
    string Reason,
    string Remedy,
    GapClaims BearsOn,
    Func<ComponentRun, SimTime?> MetAt
)
{
    /// <summary>Further events and metrics that the gap bears on, without the component's name.</summary>
    public IReadOnlyList<string> Names { get; init; } = [];

    /// <summary>Whether the gap leaves the metrics of events, replicas and stored data as they are.</summary>
    public bool AffectsOnlyWork { get; init; }

    /// <summary>Returns whether the gap bears on a workload that reaches the component, or null for all.</summary>
    public Func<WorkloadRun, bool>? Affects { get; init; }

    /// <summary>Returns when the real product would no longer differ, or null if it might to the end.</summary>
    public Func<ComponentRun, SimTime?> EndsAt { get; init; } = _ => null;

    /// <summary>The name of a condition that is no gap of the model and changes no verdict, or null.</summary>
    public string? Id { get; private init; }

    /// <summary>The words in which a run states the condition, or null if it is a warning or a gap.</summary>
    public string? Phrase { get; private init; }

    /// <summary>Returns a true statement about the design, which the runs that meet it print as a warning.</summary>
    public static GapCondition Statement(
        string id,
        string reason,
        string remedy,
        Func<ComponentRun, bool> isMet
    ) => When(reason, remedy, GapClaims.Named, isMet) with { Id = id };

    /// <summary>
    /// Returns something that depends on the user's setup or is not published. Runs state it in a phrase.
    /// </summary>
    public static GapCondition Assumed(
        string id,
        string phrase,
        string reason,
        string remedy,
        Func<ComponentRun, bool> isMet
    ) => Statement(id, reason, remedy, isMet) with { Phrase = phrase };

    /// <summary>Returns a gap that a component reports with <see cref="RunNotes.Meet"/>.</summary>
    public static GapCondition Reported(string reason, string remedy, GapClaims bearsOn) =>
        new(reason, remedy, bearsOn, _ => null);

    /// <summary>Returns a gap that bears on the whole of a run that meets it.</summary>
    public static GapCondition When(
        string reason,
        string remedy,
        GapClaims bearsOn,
        Func<ComponentRun, bool> isMet
    ) => new(reason, remedy, bearsOn, run => isMet(run) ? SimTime.Zero : null);

    /// <summary>Returns a gap that bears on the period in which a run meets a circumstance.</summary>
    public static GapCondition While(
        string reason,
        string remedy,
        GapClaims bearsOn,
        Circumstance circumstance
    ) =>
        new(reason, remedy, bearsOn, run => run.FirstTimeOf(circumstance))
        {
            EndsAt = run => run.TimesOf(circumstance)?.Last,
        };
}

/// <summary>A class of expectations that a gap can invalidate.</summary>
internal enum GapClaims
{
    /// <summary>Upper bounds on lost writes, and the models that a lost write violates.</summary>
    Durability,

    /// <summary>Claims that clients are served well, such as an upper bound on latency.</summary>
    GoodService,

    /// <summary>Claims that clients are served badly, such as an upper bound on availability.</summary>
    Outage,

    /// <summary>All claims about how clients are served, because the real product may do better or worse.</summary>
    Service,

    /// <summary>The consistency models under which a client's reads never go back in time.</summary>
    MonotonicReads,

    /// <summary>Those models, and the ones under which a client sees its own writes.</summary>
    FreshReads,

    /// <summary>Only upper bounds on <see cref="GapCondition.Names"/>, whose real values are higher.</summary>
    UpperBounds,

    /// <summary>Only lower bounds on <see cref="GapCondition.Names"/>, whose real values are lower.</summary>
    LowerBounds,

    /// <summary>All claims about <see cref="GapCondition.Names"/>, and no others.</summary>
    Named,
}

/// <summary>What happened to one component in a run. The sequences are computed on demand.</summary>
internal sealed record ComponentRun
{
    /// <summary>The options record with which the component ran.</summary>
    public required object Options { get; init; }

    /// <summary>The vendor's settings, or null if the component names no product.</summary>
    public required ProductValues? Product { get; init; }

    /// <summary>The workloads that reach the component.</summary>
    public required IEnumerable<WorkloadRun> Workloads { get; init; }

    /// <summary>The outages of its replicas.</summary>
    public required IEnumerable<ReplicaOutage> Outages { get; init; }

    /// <summary>The number of nodes that are not clients.</summary>
    public required int NodeCount { get; init; }

    /// <summary>The applied faults that do not name another component, each with its start.</summary>
    public required IEnumerable<(FaultKind Kind, SimTime Start)> Faults { get; init; }

    /// <summary>The component's events.</summary>
    public required IEnumerable<Happening> Events { get; init; }

    /// <summary>The applied faults that changed the clocks of nodes.</summary>
    public required IEnumerable<ClockFault> ClockFaults { get; init; }

    /// <summary>Returns when the component first and last met a circumstance, or null if it did not.</summary>
    public required Func<Circumstance, (SimTime First, SimTime Last)?> TimesOf { get; init; }

    /// <summary>Returns the size of the data that the component had before the run.</summary>
    public required Func<long> CountPreloadedBytes { get; init; }

    /// <summary>The number of nodes that the component may use.</summary>
    public required int OwnNodeCount { get; init; }

    /// <summary>Every gain and loss of leadership by its processes, in chronological order.</summary>
    public required IEnumerable<LeaderChange> LeaderChanges { get; init; }

    /// <summary>The regions in which the component has a process.</summary>
    public required IReadOnlyList<string> Regions { get; init; }

    public int RegionCount => Regions.Count;

    public required SimTime End { get; init; }

    /// <summary>Returns whether the component met a circumstance.</summary>
    public bool Met(Circumstance circumstance) => TimesOf(circumstance) is not null;

    /// <summary>Returns when the component first met a circumstance, or null if it did not.</summary>
    public SimTime? FirstTimeOf(Circumstance circumstance) => TimesOf(circumstance)?.First;

    /// <summary>Returns the time of the first event with a name, or null if there is none.</summary>
    public SimTime? FirstEvent(string name) =>
        Events.Where(one => one.Name == name).Min(one => (SimTime?)one.Time);
}

/// <summary>What a workload asked of a component.</summary>
/// <param name="ReadLevel">Its own consistency level for reads, or null.</param>
/// <param name="WriteAck">Its own acknowledgement level for writes, or null.</param>
internal sealed record WorkloadRun(OperationLevel? ReadLevel, OperationLevel? WriteAck, bool HasWrites)
{
    /// <summary>Its name, or null for the calls of a script.</summary>
    public string? Name { get; init; }

    /// <summary>Whether its clients call the component themselves, and not through another one.</summary>
    public bool IsDirect { get; init; }

    /// <summary>The replicas that its reads ask for, or null for the component's default.</summary>
    public ReadFrom? ReadSource { get; init; }

    public bool ReadsReplicas => ReadSource is ReadFrom.Replica or ReadFrom.Nearest;

    public bool HasReads { get; init; }

    /// <summary>Whether all of its requests use one key, which no split can spread.</summary>
    public bool HasOneKey { get; init; }

    /// <summary>Returns whether it replaced keys by new ones, although the scenario did not ask for that.</summary>
    public Func<bool> HasReplacedKeys { get; init; } = () => false;

    /// <summary>The oldest data that its reads accept, or null if it sets no bound.</summary>
    public SimDuration? MaxStaleness { get; init; }

    /// <summary>The age of each of its stale reads.</summary>
    public IEnumerable<SimDuration> StaleAges { get; init; } = [];

    /// <summary>The size of each written value, or zero if the values are plain numbers.</summary>
    public long ValueBytes { get; init; }

    /// <summary>Its requests, in the order in which they started.</summary>
    public IEnumerable<ClientRequest> Requests { get; init; } = [];
}

/// <summary>One request of a workload.</summary>
/// <param name="Key">Its key, or null for a transaction.</param>
/// <param name="Region">The client's region.</param>
/// <param name="SucceededAt">When it succeeded, or null if it did not.</param>
internal readonly record struct ClientRequest(
    string? Key,
    bool IsRead,
    string Region,
    SimTime Start,
    SimTime? SucceededAt
)
{
    /// <summary>Whether it definitely had no effect.</summary>
    public bool IsRefused { get; init; }
}

/// <summary>A fault that changed the clocks of some nodes.</summary>
/// <param name="Options">The fault's options record.</param>
/// <param name="OwnNodes">The number of those nodes on which the component has a process.</param>
/// <param name="HitsCallers">Whether one of them has only clients or other components.</param>
internal sealed record ClockFault(SimTime Start, object Options, int OwnNodes, bool HitsCallers);

/// <summary>A period in which a replica was down or paused.</summary>
/// <param name="End">When it ran again, or null if it did not.</param>
/// <param name="Cause">The kind of the fault that stopped it, or null.</param>
/// <param name="IsOfReturningPrimary">Whether it stopped as a primary and restarted before it was replaced.</param>
internal sealed record ReplicaOutage(SimTime Start, SimTime? End, FaultKind? Cause, bool IsOfReturningPrimary)
{
    /// <summary>Whether another server in the replica's region was running when the outage started.</summary>
    public bool IsRegionUp { get; init; }

    /// <summary>Whether the replica was a leader or primary when the outage started.</summary>
    public bool WasLeading { get; init; }
}
