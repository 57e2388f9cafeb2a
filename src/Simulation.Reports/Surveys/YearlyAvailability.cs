using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Reports.Surveys;

/// <summary>The figures of one design for a year.</summary>
/// <param name="Target">The availability to reach.</param>
/// <param name="BudgetSeconds">The downtime per year that the target allows.</param>
/// <param name="Rates">The entries of <c>availability.failures</c>, in file order.</param>
internal sealed record YearlyAvailability(
    Ratio Target,
    double BudgetSeconds,
    IReadOnlyList<YearlyAssumption> Rates
)
{
    /// <summary>The figures of each workload. There is at least one entry.</summary>
    public IReadOnlyList<YearlyFigures> Workloads { get; init; } = [];

    /// <summary>The kinds and rows that are not counted, because they have no rate.</summary>
    public IReadOnlyList<string> Unrated { get; init; } = [];

    /// <summary>The entries that cannot occur in the design, such as a partition if it uses one cloud.</summary>
    public IReadOnlyList<string> Inapplicable { get; init; } = [];

    /// <summary>The number of simulated pairs of overlapping failures.</summary>
    public int PairCount { get; init; }

    /// <summary>The workload with the worst verdict, and then the most downtime.</summary>
    public YearlyFigures Worst =>
        Workloads.MaxBy(one =>
            (VerdictOf(one) == Judgement.Failed, VerdictOf(one) == Judgement.Unknown, one.Downtime.Least)
        )!;

    /// <summary>The verdict on the worst workload.</summary>
    public Judgement Verdict => VerdictOf(Worst);

    /// <summary>Returns whether the expected downtime is within the budget. That needs an upper bound.</summary>
    public Judgement VerdictOf(YearlyFigures figures) =>
        figures.Downtime.Least > BudgetSeconds ? Judgement.Failed
        : figures.Downtime.Most <= BudgetSeconds ? Judgement.Held
        : Judgement.Unknown;
}

/// <summary>The figures of one workload for a year.</summary>
/// <param name="Downtime">The expected downtime, in seconds.</param>
/// <param name="MissProbability">The probability that one year has more downtime than the target allows.</param>
/// <param name="Contributors">The parts of the lower bound, with the most downtime first.</param>
/// <param name="Gaps">The reasons why the figures have no upper bound.</param>
internal sealed record YearlyFigures(
    string Workload,
    Interval Downtime,
    Interval MissProbability,
    IReadOnlyList<YearlyContributor> Contributors,
    IReadOnlyList<YearlyGap> Gaps
)
{
    /// <summary>The expected number of writes that the simulated failures destroy.</summary>
    public double DestroyedWrites => Contributors.Sum(one => one.DestroyedWrites);

    /// <summary>Whether every failure was measured, and each run accounts for all writes.</summary>
    public bool AreWritesKnown { get; init; }

    /// <summary>Whether the upper bound includes pairs that were not simulated.</summary>
    public bool HasOpenPairs { get; init; }

    /// <summary>The failures whose outage outlasts their longest run, and may still end before the repair.</summary>
    public IReadOnlyList<string> Unsettled { get; init; } = [];
}

/// <summary>The bounds of a figure.</summary>
/// <param name="Most">The upper bound, or null if it is not known.</param>
internal readonly record struct Interval(double Least, double? Most);

/// <summary>A rate and a repair time that the user assumes.</summary>
/// <param name="Failure">The kind of failure, or the id of a row.</param>
/// <param name="Repair">The repair time. A rate of zero may have none.</param>
/// <param name="Count">The number of nodes, places or rows that each fail at this rate.</param>
internal sealed record YearlyAssumption(string Failure, double PerYear, SimDuration? Repair, int Count);

/// <summary>What one failure, or one pair of failures, costs in a year.</summary>
/// <param name="Fault">The id of the fault, or those of the pair.</param>
/// <param name="Kind">The entry that gives the rate, or those of the pair.</param>
/// <param name="PerYear">The expected number of occurrences.</param>
internal sealed record YearlyContributor(
    string Fault,
    string Kind,
    double PerYear,
    double DowntimeSeconds,
    double DestroyedWrites
)
{
    /// <summary>The name of the errors and losses that occur without any failure.</summary>
    public const string Baseline = "no fault";
}

/// <summary>A failure that has a rate, but whose cost is not known.</summary>
internal sealed record YearlyGap(string Failure, string Reason);
