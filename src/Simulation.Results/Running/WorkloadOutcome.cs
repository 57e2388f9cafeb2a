using Simulation.Histories;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Results.Recovery;

namespace Simulation.Results.Running;

/// <summary>The client-side results of one workload.</summary>
public sealed record WorkloadOutcome
{
    /// <summary>The workload's name.</summary>
    public required string Name { get; init; }

    /// <summary>The component to which the clients sent requests.</summary>
    public string Target { get; init; } = "";

    /// <summary>
    /// The consistency or isolation level configured for the target, or empty if the scenario sets none.
    /// </summary>
    public string Called { get; init; } = "";

    /// <summary>The size of written values, or null if the values are plain numbers.</summary>
    public ByteSize? ValueSize { get; init; }

    /// <summary>
    /// All operations of this workload, including the warm-up. If other workloads access the same data, each
    /// operation keeps its index in <see cref="Whole"/>.
    /// </summary>
    public required History History { get; init; }

    /// <summary>All operations on the same data, including those of other workloads.</summary>
    public History Whole
    {
        get => field ?? History;
        init;
    }

    /// <summary>The whole history for external checkers, including the initial value of each key.</summary>
    public History Told
    {
        get => field ?? Whole;
        init;
    }

    /// <summary>The component that holds the data. Workloads with different targets may share it.</summary>
    public string Data
    {
        get => string.IsNullOrEmpty(field) ? Target : field;
        init;
    }

    /// <summary>The region of each process in the history, indexed by process number.</summary>
    public required IReadOnlyList<string> RegionOfProcess { get; init; }

    /// <summary>The node and workload, if any, of each process in the history. Empty for a real run.</summary>
    internal IReadOnlyList<(string Node, string? Workload)> ClientOfProcess { get; init; } = [];

    /// <summary>The requests of the workload's users.</summary>
    internal RequestLog Requests
    {
        get => field ??= new(History) { RegionOfProcess = RegionOfProcess };
        init;
    }

    /// <summary>Counts the successes of the whole run, as the metric <c>throughput</c> does.</summary>
    internal WindowThroughput CountThroughput() => CallsIn(Windows[0]).Throughput[0];

    /// <summary>Selects the calls that a window counts.</summary>
    internal RequestSelection CallsIn(WindowOutcome window) => Requests.CallTable.In(window.Periods);

    /// <summary>The statistics of the whole run and of each fault's active period.</summary>
    public required IReadOnlyList<WindowOutcome> Windows { get; init; }

    /// <summary>The throughput, latency and availability in each second of the run.</summary>
    public required IReadOnlyList<SecondOutcome> Seconds { get; init; }

    /// <summary>The failed requests after the warm-up by component and error, most common first.</summary>
    public IReadOnlyList<FailureOutcome> Failures { get; init; } = [];

    /// <summary>What the availability of the whole run rests on, without the counts of requests.</summary>
    internal Evidence ServiceEvidence { get; init; } = Evidence.WholeRun;

    /// <summary>Why the reads of the whole run do not show the effect of its faults, or null.</summary>
    internal string? WhyReadsMissedFaults { get; init; }

    /// <summary>The acknowledged writes that were lost.</summary>
    public required IReadOnlyList<Operation> LostWrites { get; init; }

    /// <summary>
    /// The sorted indexes of the concurrent overwrites among <see cref="LostWrites"/>. The others were destroyed. Null
    /// if a store does not record the difference.
    /// </summary>
    internal int[]? Overwritten { get; init; }

    /// <summary>The numbers of destroyed writes and concurrent overwrites, or null if they are unknown.</summary>
    internal LossSplit? LossSplit => SplitOf(LostWrites);

    /// <summary>
    /// Whether <see cref="LostWrites"/> is complete. If false, the contents of the replicas are unknown and
    /// more writes may be lost.
    /// </summary>
    public bool AreAllLossesKnown { get; init; } = true;

    /// <summary>The number of acknowledged writes.</summary>
    public int AcknowledgedWrites { get; init; }

    /// <summary>The reads that returned an already overwritten value, each with its staleness.</summary>
    public required IReadOnlyList<(Operation Read, SimDuration Age)> StaleReads { get; init; }

    /// <summary>Whether a component behind the target stores writes. If not, nothing can be lost or stale.</summary>
    public bool IsKept { get; init; } = true;

    /// <summary>Whether a store receives the workload's operations, or the writes of steps that they cause.</summary>
    internal bool CanLoseWrites => IsKept || AcknowledgedWrites > 0 || LostWrites.Count > 0;

    /// <summary>
    /// Whether reads are checked for staleness. False for transactions, and if the target stores no data.
    /// </summary>
    public bool AreReadsJudged { get; init; } = true;

    /// <summary>
    /// The stale multi-key queries, each with the greatest staleness of any key in its result.
    /// </summary>
    public IReadOnlyList<(Operation Read, SimDuration Age)> StaleQueries { get; init; } = [];

    /// <summary>
    /// The time from the last repair until all replicas agreed. Null if they never did, or if it is unknown.
    /// </summary>
    public required SimDuration? ConvergedAfter { get; init; }

    /// <summary>Whether the contents of the replicas are known, so that convergence can be checked.</summary>
    public bool IsConvergenceKnown { get; init; } = true;

    /// <summary>
    /// The strongest consistency model that the history was found to satisfy, or <c>unknown</c>.
    /// </summary>
    public required string Observed
    {
        get => ObservedModels.ToString();
        init => ObservedModels = new([value]);
    }

    /// <summary>The models that <see cref="Observed"/> names.</summary>
    internal ObservedModels ObservedModels { get; init; } = ObservedModels.Unknown;

    /// <summary>Whether the workload's keys had values before the run.</summary>
    internal bool HasPreloadedKeys { get; init; }

    /// <summary>
    /// The anomalies that violate the weakest failed model, and so rule out a stronger result.
    /// </summary>
    public IReadOnlyList<string> Anomalies { get; init; } = [];

    /// <summary>The verdicts from the simulation's internal state on the requested models.</summary>
    public IReadOnlyList<WhiteBoxOutcome> WhiteBox { get; init; } = [];

    /// <summary>The number of transactions aborted after the warm-up.</summary>
    public int Aborted { get; init; }

    /// <summary>
    /// The keys whose final value differs from the source database, or null if the target is not derived from
    /// one.
    /// </summary>
    public IReadOnlyList<string>? DivergentKeys { get; init; }

    /// <summary>Returns the client of an operation in <see cref="Whole"/>, or null if it is unknown.</summary>
    internal (string Node, string? Workload)? ClientOf(Operation operation) =>
        (uint)operation.Process < ClientOfProcess.Count ? ClientOfProcess[operation.Process] : null;

    /// <summary>Returns the kind of a lost write, or null if it is unknown.</summary>
    internal LossKind? KindOf(Operation lost) =>
        Overwritten is null ? null
        : Array.BinarySearch(Overwritten, lost.Index) >= 0 ? LossKind.Overwritten
        : LossKind.Destroyed;

    /// <summary>Counts some of the lost writes by kind. Returns null if the kinds are unknown.</summary>
    internal LossSplit? SplitOf(IReadOnlyList<Operation> lost)
    {
        int overwritten = lost.Count(write => KindOf(write) == LossKind.Overwritten);
        return Overwritten is null ? null : new LossSplit(lost.Count - overwritten, overwritten);
    }
}
