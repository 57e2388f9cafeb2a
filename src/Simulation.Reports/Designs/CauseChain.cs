using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>The chain from one fault to the users, in one run.</summary>
/// <param name="Fault">The fault, or null for the requests that no fault is known to have affected.</param>
/// <param name="Causes">The causes of its requests, those with the most failures first.</param>
/// <param name="Lines">
/// What the fault broke, where the requests waited, which workloads suffered, and what a controller did not do. The
/// first line is the heading of the others.
/// </param>
internal sealed record CauseChain(
    RunResult Run,
    FaultOutcome? Fault,
    IReadOnlyList<CauseOutcome> Causes,
    IReadOnlyList<string> Lines
)
{
    /// <summary>What the components did that the lines describe.</summary>
    public IReadOnlyList<MechanismOutcome> Mechanisms { get; init; } = [];

    /// <summary>Those of the <see cref="Mechanisms"/> that concern the first cause.</summary>
    public IReadOnlyList<MechanismOutcome> MainMechanisms { get; init; } = [];

    /// <summary>What a controller did not do that the lines describe, or null.</summary>
    public InactionOutcome? Inaction { get; init; }

    /// <summary>
    /// The restarts that a memory limit or probes caused at the main cause's component, as a clause, or null.
    /// </summary>
    public string? Restarts { get; init; }

    public bool HasManyFailed => Exceeds(WorkloadHarm.FailedMin, cause => cause.Failed);

    public bool HasManySlow => Exceeds(WorkloadHarm.SlowMin, cause => cause.Slow);

    /// <summary>Whether the requests fail for a reason that applied before the run's first fault.</summary>
    public bool IsBackground =>
        Fault is null
        && Causes[0].Condition is null
        && Run.Faults.Count > 0
        && Causes[0].First < Run.Faults.Min(fault => fault.Start);

    /// <summary>The number of failed requests.</summary>
    public int Failed => Causes.Sum(cause => cause.Failed);

    /// <summary>The number of slow requests.</summary>
    public int Slow => Causes.Sum(cause => cause.Slow);

    private bool Exceeds(double fraction, Func<CauseOutcome, int> countOf) =>
        Run.Workloads.Any(workload =>
            Causes.Where(one => one.Workload == workload.Name).Sum(countOf)
            > fraction * workload.Windows[0].Succeeded
        );
}
