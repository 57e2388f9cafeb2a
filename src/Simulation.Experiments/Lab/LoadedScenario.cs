using Simulation.Components;
using Simulation.Kernel;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;
using Simulation.Language.Problems;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Lab;

/// <summary>The result of loading a scenario: its planned runs, or its errors.</summary>
/// <param name="Name">The scenario's name, or an empty string if it could not be read.</param>
/// <param name="Runs">One run per matrix cell and seed, in matrix order. Empty if there are errors.</param>
/// <param name="ProblemCount">The number of errors, excluding warnings.</param>
/// <param name="Problems">Formats all errors and warnings, as GitHub annotations if the argument is true.
/// Returns an empty string if there are none.</param>
internal sealed record LoadedScenario(
    string Name,
    IReadOnlyList<PlannedRun> Runs,
    int ProblemCount,
    Func<bool, string> Problems
)
{
    /// <summary>The runs of the seeds that follow the first if the user named none, by seed.</summary>
    public IReadOnlyList<PlannedRun> FurtherRuns { get; init; } = [];

    /// <summary>All errors and warnings.</summary>
    public IReadOnlyList<Problem> Found { get; init; } = [];

    /// <summary>The text of every file that was read, by path.</summary>
    public IReadOnlyDictionary<string, string> Texts { get; init; } = new SortedDictionary<string, string>();

    /// <summary>
    /// A description of each extension assembly that was loaded, including what it provides.
    /// </summary>
    public IReadOnlyList<string> Extensions { get; init; } = [];

    /// <summary>The hashes of the loaded extension assemblies.</summary>
    public IReadOnlyList<string> ExtensionHashes { get; init; } = [];

    /// <summary>Whether the scenario names any assembly, even one that was not loaded.</summary>
    internal bool NamesUserCode { get; init; }
}

/// <summary>One matrix cell and seed, ready to run.</summary>
/// <param name="Label">The matrix values and seed, for progress messages.</param>
/// <param name="Resolved">The scenario text with includes and parameters resolved.</param>
/// <param name="Run">Executes the run. Returns null if it is cancelled.</param>
internal sealed record PlannedRun(string Label, ulong Seed, string Resolved, Func<RunWishes, RunResult?> Run)
{
    /// <summary>The run's matrix values.</summary>
    public IReadOnlyList<CellValue> Cell { get; init; } = [];

    /// <summary>The parsed scenario, for running it on real systems.</summary>
    public ScenarioCell? Scenario { get; init; }

    /// <summary>
    /// Returns the same run with another seed, or null if that requires reloading the scenario.
    /// </summary>
    public Func<ulong, PlannedRun?> Under { get; init; } = _ => null;

    /// <summary>The isolation from other runs that this run needs in order to be deterministic.</summary>
    public Isolation Isolation { get; init; }
}

/// <summary>The options and callbacks for executing a run.</summary>
internal sealed record RunWishes
{
    /// <summary>Called periodically with the completed fraction of the run, from 0 to 1.</summary>
    public Action<double>? Progress { get; init; }

    /// <summary>Polled often. The run is cancelled if it returns true, after which it must stay true.</summary>
    public Func<bool>? IsCancelled { get; init; }

    /// <summary>Receives every trace record.</summary>
    public ITraceSink? Sink { get; init; }

    /// <summary>
    /// Whether to also find the strongest consistency model that each checked history satisfies.
    /// </summary>
    public bool NamesObserved { get; init; }

    /// <summary>Whether to record the data of the report's topology diagram.</summary>
    internal bool RecordsTopology { get; init; }

    /// <summary>Whether to record why requests fail or are slow.</summary>
    internal bool RecordsCauses { get; init; } = true;

    /// <inheritdoc cref="RunOptions.IsStored"/>
    internal bool IsStored { get; init; }

    /// <summary>The faults to test by repeating the run without them.</summary>
    internal BlameScope Blame { get; init; }

    /// <summary>The bounds on the RTO that a longer run decides.</summary>
    internal RecoveryChecks Recovery { get; init; }

    /// <summary>Whether to record the abstract states of replicas, even without a swarm.</summary>
    internal bool RecordsStates { get; init; }

    /// <inheritdoc cref="RunOptions.OnWorldCreated"/>
    internal Action<World>? OnWorldCreated { get; init; }

    /// <inheritdoc cref="RunOptions.OnCertainFailure"/>
    internal Action<CertainFailure>? OnCertainFailure { get; init; }

    /// <summary>The simulated time at which to stop, or null to run to the end.</summary>
    public SimTime? Until { get; init; }

    /// <summary>Receives the replicas of each component when the run stops. May be null.</summary>
    internal ReplicaCensus? Census { get; init; }

    /// <summary>Receives the values of one key when the run stops. May be null.</summary>
    internal KeyCensus? KeyCensus { get; init; }

    /// <summary>The times, in ascending order, at which <see cref="StateAt"/> is called.</summary>
    public IReadOnlyList<SimTime> Looks { get; init; } = [];

    /// <summary>
    /// Called for each node at each time in <see cref="Looks"/>, with the time, node name and state.
    /// </summary>
    public Action<SimTime, string, string>? StateAt { get; init; }

    /// <summary>Called with each node's name and state when the run stops.</summary>
    public Action<string, string>? NodeState { get; init; }

    /// <summary>Whether the state callbacks get the name of each process instead of the name of its node.</summary>
    internal bool NamesProcesses { get; init; }

    /// <summary>The number of records after which the run may stop calling <see cref="Sink"/>.</summary>
    internal int SinkRecordsMax { get; init; } = int.MaxValue;

    /// <summary>Whether only the trace and states are needed. The run may skip its checks and return null.</summary>
    internal bool IsTraceOnly { get; init; }

    /// <summary>Whether a run with applications skips its repeat in a second process.</summary>
    internal bool SkipsRepeat { get; init; }
}

/// <summary>The upper bounds on the RTO that a longer repeat decides.</summary>
internal enum RecoveryChecks
{
    None,

    /// <summary>Those whose RTO is only a lower bound.</summary>
    Undecided,

    /// <summary>Those, and the ones that pass.</summary>
    All,
}
