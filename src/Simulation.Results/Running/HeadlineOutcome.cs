using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Results.Recovery;

namespace Simulation.Results.Running;

/// <summary>
/// A value that reports compare between designs: a client metric, a headline metric of a component, or a metric that
/// an expectation uses.
/// </summary>
/// <param name="Key">Identifies the value across runs, such as <c>max(billing.lag) during cut</c>.</param>
/// <param name="Label">The name in reports.</param>
/// <param name="Unit">The unit. Durations are in nanoseconds, and a ratio of 1 is 100%.</param>
public sealed record HeadlineOutcome(string Key, string Label, MetricUnit Unit)
{
    /// <summary>The <see cref="Text"/> of a list of anomalies that is empty.</summary>
    internal const string NoAnomalies = "none";

    /// <summary>The number, or null if nothing was measured or the value is <see cref="Text"/>.</summary>
    public double? Value { get; init; }

    /// <summary>A value that is not a number, such as <c>never</c> or <c>linearizable</c>. Otherwise null.</summary>
    public string? Text { get; init; }

    /// <summary>Whether the true value may be larger than <see cref="Value"/>.</summary>
    public bool IsLowerBound { get; init; }

    /// <summary>Whether the value is a total, which can be added up over seeds.</summary>
    public bool IsTotal { get; init; }

    /// <summary>Whether the value describes correctness, so that a number above zero is a problem.</summary>
    public bool IsAnomaly { get; init; }

    /// <summary>Whether the text is a workload's main result, which the first table always has.</summary>
    public bool IsVerdict { get; init; }

    /// <summary>Whether an expectation of any design uses the metric.</summary>
    public bool IsExpected { get; init; }

    /// <summary>The <see cref="SeriesOutcome.Key"/> of the metric over time, or null if there is no series.</summary>
    public string? SeriesKey { get; init; }

    /// <summary>What is measured.</summary>
    internal Claim Claim { get; init; } = new();

    /// <summary>Whether the real value may differ, or the run did not observe enough for a check of it.</summary>
    internal bool IsInDoubt { get; init; }

    /// <summary>What the number says about the real product, given the known gaps that the run met.</summary>
    internal RealValue Real { get; init; }

    /// <summary>
    /// Whether an expectation of the metric did not pass. In a report, whether it did not in some seed.
    /// </summary>
    internal bool HasFailed { get; init; }

    /// <summary>The lowest and the highest value of a report's seeds if they are far apart, or null.</summary>
    internal string? Range { get; init; }

    /// <summary>The value that failed an expectation, if a shorter period than that of the value decided.</summary>
    internal double? DecidingValue { get; init; }

    /// <summary>Whether the value is an RTO that did not end, with too many failures before any fault.</summary>
    internal bool CouldNotEnd { get; init; }

    /// <summary>Whether a number above zero shows wrong data that a design may allow, such as stale reads.</summary>
    internal bool IsWeakAnomaly { get; init; }

    /// <summary>The value above which the first table has the headline, or null if it does not lead.</summary>
    internal double? LeadsAbove { get; init; }

    /// <summary>The fault during which all requests of the claim's workload and region count, or null.</summary>
    internal string? Fault { get; init; }

    /// <summary>Whether the value counts a script's failed requests, which its availability hides.</summary>
    internal bool CountsRuns { get; init; }

    /// <summary>Whether it is the throughput of a closed loop, or of clients that a fault stopped.</summary>
    internal bool HasVariableLoad { get; init; }

    /// <summary>The component whose metric or events are measured, or null.</summary>
    internal string? Component { get; init; }

    /// <summary>The component that contains <see cref="Component"/>, such as its cluster, or null.</summary>
    internal string? Parent { get; init; }

    /// <summary>The alert whose delay is measured, or null.</summary>
    internal string? Alert { get; init; }

    /// <summary>The models that <see cref="Text"/> names, or null unless this is the observed consistency.</summary>
    internal ObservedModels? Observed { get; init; }

    /// <summary>The position and the label in <c>report.table</c>, or null if that does not list the metric.</summary>
    internal (int Index, string Label)? TableRow { get; init; }

    /// <summary>Whether the value is a script's metric over the whole run.</summary>
    internal bool IsOfScript { get; init; }

    /// <summary>The parts of a count of lost writes. Null for other values, and if they are unknown.</summary>
    internal LossSplit? LossSplit { get; init; }
}

/// <summary>A metric over time, for a chart.</summary>
/// <param name="Key">Identifies the series across runs.</param>
/// <param name="Title">The chart's title.</param>
/// <param name="Unit">The unit, as in <see cref="HeadlineOutcome.Unit"/>.</param>
/// <param name="Step">The duration that each value covers.</param>
/// <param name="Values">The values from the start of the run, with null for a step without data.</param>
public sealed record SeriesOutcome(
    string Key,
    string Title,
    MetricUnit Unit,
    SimDuration Step,
    IReadOnlyList<double?> Values
)
{
    /// <summary>The component that declares the chart, or an empty string.</summary>
    public string Component { get; init; } = "";

    /// <summary>The title without the name of <see cref="Component"/>, or an empty string.</summary>
    internal string Caption { get; init; } = "";

    /// <summary>The values that the metric should reach, such as desired pods. Empty if there is no target.</summary>
    public IReadOnlyList<double?> Target { get; init; } = [];

    /// <summary>Whether each value is the total since the start of the run.</summary>
    internal bool IsCumulative { get; init; }
}

/// <summary>The events of a component that reports list, such as scaling decisions and rollout outcomes.</summary>
/// <param name="Component">The component's name.</param>
/// <param name="Events">At least one event, in chronological order.</param>
public sealed record EventsOutcome(string Component, IReadOnlyList<Happening> Events);

/// <summary>How the real product's value relates to a simulated one.</summary>
[Flags]
internal enum RealValue
{
    Same = 0,
    MayBeHigher = 1,
    MayBeLower = 2,
    Unknown = MayBeHigher | MayBeLower,
}
