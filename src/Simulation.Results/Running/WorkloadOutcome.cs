using Simulation.Histories;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Scenarios.Running;

/// <summary>What the clients of a workload saw.</summary>
public sealed record WorkloadOutcome
{
    /// <summary>The workload's name.</summary>
    public required string Name { get; init; }

    /// <summary>The component that was asked.</summary>
    public string Target { get; init; } = "";

    /// <summary>The consistency or isolation that was asked of it; empty where the scenario does not say.</summary>
    public string Called { get; init; } = "";

    /// <summary>How large what it writes is; null for numbers and nothing else.</summary>
    public ByteSize? ValueSize { get; init; }

    /// <summary>
    /// All operations of its clients, those of the warm-up included. Where other workloads come to the same data, each
    /// operation keeps its place in <see cref="Whole"/>, which is its index.
    /// </summary>
    public required History History { get; init; }

    /// <summary>All that was asked of the data, by other workloads, too.</summary>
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

    /// <summary>The component whose data it is about: workloads may come to the same by other ways.</summary>
    public string Data
    {
        get => string.IsNullOrEmpty(field) ? Target : field;
        init;
    }

    /// <summary>The region of each process of the history, by its number.</summary>
    public required IReadOnlyList<string> RegionOfProcess { get; init; }

    /// <summary>Numbers for each window: the whole run, and each fault's time in force.</summary>
    public required IReadOnlyList<WindowOutcome> Windows { get; init; }

    /// <summary>Second by second from the start: throughput, latency, availability.</summary>
    public required IReadOnlyList<SecondOutcome> Seconds { get; init; }

    /// <summary>Acknowledged writes that are gone.</summary>
    public required IReadOnlyList<Operation> LostWrites { get; init; }

    /// <summary>The <see cref="LostWrites"/> sent during the warm-up and destroyed by a later fault.</summary>
    public IReadOnlyList<Operation> LostWarmupWrites { get; init; } = [];

    /// <summary>
    /// Whether <see cref="LostWrites"/> is complete. If false, the contents of the replicas are unknown and
    /// more writes may be lost.
    /// </summary>
    public bool AreAllLossesKnown { get; init; } = true;

    /// <summary>How many writes were acknowledged.</summary>
    public int AcknowledgedWrites { get; init; }

    /// <summary>Reads of values that were already replaced, with the age of what they returned.</summary>
    public required IReadOnlyList<(Operation Read, SimDuration Age)> StaleReads { get; init; }

    /// <summary>Whether a component behind the target stores writes. If not, nothing can be lost or stale.</summary>
    public bool IsKept { get; init; } = true;

    /// <summary>Whether stale reads are looked for; those of transactions are not, nor where no data is kept.</summary>
    public bool AreReadsJudged { get; init; } = true;

    /// <summary>Stale queries over many keys, with the longest time that a key of the answer had been
    /// wrong.</summary>
    public IReadOnlyList<(Operation Read, SimDuration Age)> StaleQueries { get; init; } = [];

    /// <summary>
    /// How long after the last heal all replicas agreed again; null when they never did, or when that is not known.
    /// </summary>
    public required SimDuration? ConvergedAfter { get; init; }

    /// <summary>Whether the contents of the replicas are known, so that convergence can be checked.</summary>
    public bool IsConvergenceKnown { get; init; } = true;

    /// <summary>
    /// The strongest consistency model that the history was found to satisfy, or <c>unknown</c>.
    /// </summary>
    public required string Observed { get; init; }

    /// <summary>The anomalies that break the weakest of the violated models: what keeps it from more.</summary>
    public IReadOnlyList<string> Anomalies { get; init; } = [];

    /// <summary>What only the lab knows of the session guarantees asked about.</summary>
    public IReadOnlyList<WhiteBoxOutcome> WhiteBox { get; init; } = [];

    /// <summary>Transactions that the component undid, after the warm-up.</summary>
    public int Aborted { get; init; }

    /// <summary>
    /// The keys that do not hold what the database they are derived from holds when the run ends; null where its
    /// target is derived from nothing.
    /// </summary>
    public IReadOnlyList<string>? DivergentKeys { get; init; }
}
