using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Language.Format;
using Simulation.Language.Slo;
using Simulation.Reports;
using Simulation.Reports.Capacity;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Capacity;

/// <summary>The command-line options of a capacity search. Null selects the default.</summary>
/// <param name="Fault">The id of the fault to keep active.</param>
/// <param name="ErrorsMax">The highest acceptable error rate of a workload. It replaces the scenario's SLOs.</param>
/// <param name="P99Max">The highest acceptable p99 latency of a workload. It replaces the scenario's SLOs.</param>
/// <param name="Measured">The simulated time for which each load is measured.</param>
internal sealed record CapacityOptions(
    string? Fault,
    Ratio? ErrorsMax,
    SimDuration? P99Max,
    SimDuration? Measured
)
{
    /// <summary>The highest acceptable fraction of a workload's transactions that abort.</summary>
    public Ratio? AbortsMax { get; init; }

    /// <inheritdoc cref="RunLength.IsShort"/>
    public bool IsRough { get; init; }

    /// <summary>The duration of the stall from which a design should recover. Zero skips that search.</summary>
    public SimDuration? Stall { get; init; }

    /// <summary>The requests per second to test, or null to search for the highest sustained load.</summary>
    public double? Load { get; init; }

    /// <summary>The failure domains of which any one member may be down at <see cref="Load"/>.</summary>
    public IReadOnlyList<string> Survives { get; init; } = [];
}

/// <summary>Decides whether a design sustained a load.</summary>
internal sealed class LoadCriterion(ScenarioCell cell, CapacityOptions options)
{
    private const double DefaultErrorsMax = 0.01;
    private const double DefaultAbortsMax = 0.1;
    private const double BaselineErrorsMax = 0.1;

    /// <summary>The error rate of each workload at a light load without faults, if it is not negligible.</summary>
    private readonly SortedDictionary<string, double> _baselines = new(StringComparer.Ordinal);

    private readonly IReadOnlyList<SloOptions> _slos = options is { ErrorsMax: null, P99Max: null }
        ? cell.Options.Slo
        : [];

    /// <summary>The workloads that are not checked, because an assumption marks their results as unknown.</summary>
    public IReadOnlyList<string> Unchecked { get; } =
    [
        .. cell
            .Workloads.Select(workload => workload.Name)
            .Where(name =>
                cell.Options.Assumptions.Any(one =>
                    one.Marks == AssumptionMark.Unknown && Assumptions.Affects(one, cell, name)
                )
            ),
    ];

    /// <summary>The smallest fraction of bad requests that the criterion must be able to detect.</summary>
    public double SmallestBudget =>
        _slos.Select(BudgetOf).Append(options.ErrorsMax?.Value ?? DefaultErrorsMax).Min();

    private double AbortsMax => options.AbortsMax?.Value ?? DefaultAbortsMax;

    /// <summary>Returns the conditions as a list that can follow the word "has".</summary>
    public string Describe()
    {
        IEnumerable<string> limits = cell
            .Workloads.Select(one => CapacityText.Percent(ErrorsMaxOf(one.Name)))
            .Distinct();
        return $"at most {string.Join(" or ", limits)} errors in each workload"
            + (options.P99Max is { } p99 ? $", a p99 latency of at most {p99}" : "")
            + string.Concat(_slos.Select(slo => $", {slo.Objective} good requests for the SLO {slo.Name}"))
            + " and no growing backlog";
    }

    /// <summary>Describes the errors that are accepted in addition to the limit, one sentence per workload.</summary>
    public IEnumerable<string> DescribeBaselines() =>
        _baselines.Select(one =>
            $"{CapacityText.Percent(one.Value)} of the requests of {one.Key} fail even at a light load. "
            + "The error limit is on top of that."
        );

    /// <summary>Returns whether a run has errors that may be unrelated to load, such as declined payments.</summary>
    public bool NeedsBaseline(LoadOutcome run) =>
        options.ErrorsMax is null && run.Workloads.Any(HasNotableErrors);

    /// <summary>Accepts the errors of a run at a light load in addition to the default limit.</summary>
    public void SetBaseline(LoadOutcome run)
    {
        bool isLight = run.Resources.All(resource => resource.Utilization < BottleneckFinder.Contended);
        foreach (
            WorkloadLoad one in run.Workloads.Where(one =>
                isLight && HasNotableErrors(one) && one.ErrorRate <= BaselineErrorsMax
            )
        )
        {
            _baselines[one.Name] = one.ErrorRate;
        }
    }

    /// <summary>Returns the first condition that a run violates, or null if the load was sustained.</summary>
    public string? ViolationOf(LoadOutcome run)
    {
        List<WorkloadLoad> workloads = [.. run.Workloads.Where(one => !Unchecked.Contains(one.Name))];
        IEnumerable<string> errors =
            from one in workloads
            where one.ErrorRate > ErrorsMaxOf(one.Name) + AllowanceOf(one)
            orderby one.ErrorRate descending
            select $"{CapacityText.Percent(one.ErrorRate)} of the requests of {one.Name} fail ({CauseOf(one)})";
        IEnumerable<string> slos =
            from counted in run.Slos
            join slo in _slos on counted.Name equals slo.Name
            where counted.Bad > BudgetOf(slo) * counted.Requests
            select $"{CapacityText.Percent((double)counted.Bad / counted.Requests)} of the requests miss "
                + $"the SLO {slo.Name}";
        IEnumerable<string> latencies =
            from one in workloads
            where one.P99 > options.P99Max
            select $"the p99 latency of {one.Name} is {Figures.Length(one.P99)}";
        IEnumerable<string> aborts =
            from one in workloads
            where AbortsTooOften(one)
            select $"{CapacityText.Percent((double)one.Aborted / one.Requests)} of the transactions of "
                + $"{one.Name} abort "
                + $"(--max-aborts is {CapacityText.Percent(AbortsMax)})";
        return errors
            .Concat(slos)
            .Concat(latencies)
            .Concat(QueueGrowth.Describe(run))
            .Concat(aborts)
            .FirstOrDefault();
    }

    /// <summary>Returns why some runs say nothing about one of the SLOs, or null.</summary>
    public string? WhyUntested(IEnumerable<LoadOutcome> runs) =>
        _slos
            .ExceptBy(
                runs.SelectMany(run => run.Slos).Select(one => one.Name),
                slo => slo.Name,
                StringComparer.Ordinal
            )
            .FirstOrDefault()
            is { } idle
            ? $"The SLO {idle.Name} counted no operation. Check its 'workload' and 'good', or use --max-errors."
            : null;

    /// <summary>Returns contention as the bottleneck if too many transactions abort, and null otherwise.</summary>
    public Bottleneck? ConflictsIn(LoadOutcome run) =>
        run.Workloads.FirstOrDefault(AbortsTooOften) is { } workload
            ? new Bottleneck($"conflicts on the keys of {workload.Name}", Component: null, Resource: null)
            : null;

    private bool AbortsTooOften(WorkloadLoad workload) => workload.Aborted > AbortsMax * workload.Requests;

    private static string? CauseOf(WorkloadLoad workload) =>
        workload.UndeliveredRate * workload.Requests > workload.Decided.Failed
            ? "acknowledged, but never delivered by "
                + workload.Losses.Where(loss => loss.IsUndelivered).MaxBy(loss => loss.Rate)!.Component
            : workload.TopError;

    private static bool HasNotableErrors(WorkloadLoad workload) => workload.ErrorRate > DefaultErrorsMax / 4;

    /// <summary>Returns a workload's baseline error rate plus two standard errors of its measurement.</summary>
    private double AllowanceOf(WorkloadLoad workload) =>
        _baselines.TryGetValue(workload.Name, out double baseline)
            ? baseline + (2 * Math.Sqrt(baseline / workload.Decided.All))
            : 0;

    /// <summary>An SLO that allows more errors than the default raises the limit for its workloads.</summary>
    private double ErrorsMaxOf(string workload) =>
        options.ErrorsMax?.Value
        ?? _slos
            .Where(slo => (slo.Workload ?? workload) == workload)
            .Select(BudgetOf)
            .Append(DefaultErrorsMax)
            .Max();

    private static double BudgetOf(SloOptions slo) =>
        new Ratio(Ratio.One.Millionths - slo.Objective.Millionths).Value;
}
