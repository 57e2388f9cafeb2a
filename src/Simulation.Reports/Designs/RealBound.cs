using Simulation.Kernel.Metrics;
using Simulation.Reports.Documents;
using Simulation.Results.Running;

namespace Simulation.Reports.Designs;

/// <summary>Writes a metric of a detailed table as the bound that it is for the real product.</summary>
internal sealed record RealBound(string Metric, Subjects Subjects, MetricUnit Unit)
{
    public static RealBound Availability { get; } = new("availability", Subjects.Service, MetricUnit.Ratio);

    public static RealBound Latency { get; } = new("latency", Subjects.Service, MetricUnit.Duration);

    public static RealBound Rto { get; } = new("rto", Subjects.Service, MetricUnit.Duration);

    public static RealBound Rpo { get; } = new("rpo", Subjects.Durability, MetricUnit.Duration);

    public static RealBound LostWrites { get; } = new("lost_writes", Subjects.Durability, MetricUnit.Count);

    public static RealBound StaleReads { get; } = new("stale_reads", Subjects.Freshness, MetricUnit.Count);

    /// <summary>Returns a cell as a bound or as unknown if a gap of a model can move its value.</summary>
    /// <param name="value">The value that the cell shows, or null if it shows none.</param>
    /// <param name="window">The period of the value, or null for the whole run.</param>
    public Cell Qualify(
        Cell cell,
        double? value,
        Design design,
        string workload,
        WindowOutcome? window = null
    )
    {
        RealValue real = Find(
            workload,
            window is null ? Evidence.WholeRun : new(window.Start, window.End),
            design.Runs.SelectMany(run => run.Gaps)
        );
        return value is { } number && real != RealValue.Same
            ? new(HeadlineRow.Qualify(cell.Text, number, Unit, real), Tone.Doubtful)
            : cell;
    }

    /// <summary>Returns the directions in which some gaps can move the metric of a workload, or of all.</summary>
    public RealValue Find(string? workload, Evidence evidence, IEnumerable<MetricDoubt> doubts) =>
        ClaimJudge.FindRealValue(
            new(Metric)
            {
                Subjects = Subjects,
                Better = Unit is MetricUnit.Ratio or MetricUnit.Rate ? Better.Higher : Better.Lower,
                IsDuration = Unit == MetricUnit.Duration,
                Workload = workload,
            },
            evidence,
            doubts.Where(one => one.IsModelGap)
        );
}
