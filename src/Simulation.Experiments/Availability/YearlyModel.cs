using Simulation.Language.Format;
using Simulation.Reports.Surveys;

namespace Simulation.Experiments.Availability;

/// <summary>Something that fails and is repaired, independently of everything else.</summary>
/// <param name="Id">The id of its fault.</param>
/// <param name="Kind">The entry of <c>availability.failures</c> that gives its rate.</param>
/// <param name="Impact">The cost of a failure while nothing else has failed.</param>
internal sealed record FailureSource(
    string Id,
    string Kind,
    double PerYear,
    double RepairSeconds,
    Impact Impact
)
{
    /// <summary>Whether it recurs evenly, and never overlaps another planned failure.</summary>
    public bool IsPlanned { get; init; }

    /// <summary>The fraction of the year in which it is down.</summary>
    public double Fraction => PerYear * RepairSeconds / YearlyRate.YearSeconds;
}

/// <summary>Combines the rates and the impacts of failures into the figures of a year.</summary>
/// <remarks>
/// It assumes that a further failure never helps. The lower bound gives each moment the impact of the worst single
/// failure or known pair. The upper bound also counts each unknown pair, and any three failures, as a total outage.
/// That of an unknown pair lasts until the later failure is repaired.
/// </remarks>
internal sealed class YearlyModel
{
    private const double Year = YearlyRate.YearSeconds;

    /// <summary>The number of values that represent the duration of an overlap.</summary>
    private const int OverlapSteps = 16;

    private readonly IReadOnlyList<FailureSource> _sources;
    private readonly Impact _baseline;
    private readonly List<YearlyContributor> _contributors = [];
    private readonly List<(int First, int Second, double Seconds)> _openPairs = [];
    private readonly Dictionary<Overlap, double> _knownOverlaps = [];
    private readonly Dictionary<Overlap, double> _openOverlaps = [];

    /// <summary>The probability that no failure with a total outage is active.</summary>
    private readonly double _withoutTotal;

    /// <summary>The longest failover of any single failure. The upper bound assumes it for unknown overlaps.</summary>
    private readonly double _longestFailover;

    /// <summary>The fraction of the year in which any planned failure is active.</summary>
    private readonly double _planned;

    private readonly double _triplesPerYear;
    private readonly double _tripleSeconds;

    /// <summary>Evaluates the model.</summary>
    /// <param name="baseline">The failed requests and destroyed writes without any failure.</param>
    /// <param name="pairOf">
    /// Returns the impact of the second source failing while the first is down, or null if it is not known.
    /// </param>
    public YearlyModel(IReadOnlyList<FailureSource> sources, Impact baseline, Func<int, int, Impact?> pairOf)
    {
        (_sources, _baseline) = (sources, baseline);
        _withoutTotal = NoneDown(sources.Where(one => one.Impact.IsTotal));
        _longestFailover = sources.Select(one => one.Impact.Seconds).Append(0).Max();
        _planned = sources.Where(one => one.IsPlanned).Sum(one => one.Fraction);
        AddSingles();

        int[] survivable =
        [
            .. Enumerable.Range(0, sources.Count).Where(index => !sources[index].Impact.IsTotal),
        ];
        double healthy = NoneDown(sources);
        foreach (int first in survivable)
        {
            foreach (int second in survivable)
            {
                if (first != second && !(sources[first].IsPlanned && sources[second].IsPlanned))
                {
                    AddPair(first, second, pairOf(first, second), healthy);
                }
            }
        }

        FailureSource[] parts = [.. Independent(survivable.Select(index => sources[index]))];
        _triplesPerYear =
            _withoutTotal
            * parts
                .Index()
                .Sum(third =>
                    third.Item.PerYear * AtLeastDown(2, parts.Where((_, index) => index != third.Index))
                );

        // A node that returns first may be stale, so the outage can last until the last repair.
        double longestRepair = survivable
            .Select(index => sources[index].RepairSeconds)
            .DefaultIfEmpty()
            .Max();
        _tripleSeconds = _triplesPerYear * (longestRepair + _longestFailover);
    }

    /// <summary>The failures and pairs that cause downtime or destroy writes, with the most downtime first.</summary>
    public IReadOnlyList<YearlyContributor> Contributors =>
        [.. _contributors.OrderByDescending(one => one.DowntimeSeconds)];

    /// <summary>The pairs whose impact is not known, each with the most downtime per year that it can add.</summary>
    public IReadOnlyList<(int First, int Second, double Seconds)> OpenPairs => _openPairs;

    /// <summary>The bounds of the expected downtime per year, in seconds.</summary>
    public Interval Downtime
    {
        get
        {
            double least = _contributors.Sum(one => one.DowntimeSeconds);
            double most = least + _openPairs.Sum(pair => pair.Seconds) + _tripleSeconds;
            return new(Math.Min(Year, least), Math.Min(Year, most));
        }
    }

    /// <summary>Returns the bounds of the probability that a year has more downtime than a budget.</summary>
    public Interval MissProbabilityFor(double budgetSeconds)
    {
        static double Certain(FailureSource one) => one.IsPlanned ? Math.Floor(one.PerYear) : 0;
        static double Cost(FailureSource one) => one.Impact.DowntimeIn(one.RepairSeconds);

        double left =
            budgetSeconds - (_baseline.Share * Year) - _sources.Sum(one => Certain(one) * Cost(one));
        (double, double)[] known =
        [
            .. _sources.Select(one => (one.PerYear - Certain(one), Cost(one))),
            .. _knownOverlaps.SelectMany(OutagesOf),
        ];
        return new(
            MissProbability.Of(known, left),
            MissProbability.Of(
                [
                    .. known,
                    .. _openOverlaps.SelectMany(OutagesOf),
                    (_triplesPerYear, double.PositiveInfinity),
                ],
                left
            )
        );
    }

    /// <summary>Merges the planned sources into one, because at most one of them is down at a time.</summary>
    private static IEnumerable<FailureSource> Independent(IEnumerable<FailureSource> sources)
    {
        ILookup<bool, FailureSource> byPlan = sources.ToLookup(one => one.IsPlanned);
        double perYear = byPlan[true].Sum(one => one.PerYear);
        return byPlan[false]
            .Concat(
                byPlan[true]
                    .Take(1)
                    .Select(first =>
                        first with
                        {
                            PerYear = perYear,
                            RepairSeconds = byPlan[true].Sum(one => one.Fraction) * Year / perYear,
                        }
                    )
            );
    }

    private static double NoneDown(IEnumerable<FailureSource> sources) =>
        Independent(sources).Aggregate(1.0, (product, one) => product * (1 - one.Fraction));

    /// <summary>Returns the probability that at least two, or at least three, independent sources are down.</summary>
    private static double AtLeastDown(int count, IEnumerable<FailureSource> sources)
    {
        (double none, double one, double two, double more) = (1, 0, 0, 0);
        foreach (double down in sources.Select(source => source.Fraction))
        {
            more += two * down;
            two += (one - two) * down;
            one += (none - one) * down;
            none *= 1 - down;
        }

        return count == 2 ? two + more : more;
    }

    /// <summary>Spreads the start of the second failure evenly over the repair of the first.</summary>
    private static IEnumerable<(double PerYear, double Seconds)> OutagesOf(
        KeyValuePair<Overlap, double> entry
    ) =>
        from step in Enumerable.Range(0, OverlapSteps)
        let remaining = entry.Key.FirstRepair * (step + 0.5) / OverlapSteps
        select (
            entry.Value / OverlapSteps,
            entry.Key.DowntimeIn(Math.Min(remaining, entry.Key.SecondRepair))
        );

    /// <summary>Returns the fraction of the year in which a source can fail, as it is up and not held back.</summary>
    private double ReadyFractionOf(FailureSource one) => 1 - (one.IsPlanned ? _planned : one.Fraction);

    private void AddSingles()
    {
        Add(
            new(
                YearlyContributor.Baseline,
                YearlyContributor.Baseline,
                0,
                _baseline.Share * Year,
                _baseline.WritesIn(Year)
            )
        );
        FailureSource[] sorted = [.. _sources.OrderByDescending(one => one.Impact.Share)];
        foreach ((int rank, FailureSource one) in sorted.Index())
        {
            FailureSource[] OthersOf(IEnumerable<FailureSource> all) =>
                [.. all.Where((other, index) => index != rank && !(one.IsPlanned && other.IsPlanned))];

            double noWorse = (1 - _baseline.Share) * NoneDown(OthersOf(sorted.Take(rank)));
            double noticed =
                one.PerYear * NoneDown(OthersOf(sorted.TakeWhile(other => other.Impact.IsTotal)));
            double seconds = Math.Max(
                0,
                (noWorse * one.Fraction * one.Impact.Share * Year) + (noticed * one.Impact.Seconds)
            );
            Add(
                new(one.Id, one.Kind, one.PerYear, seconds, noticed * one.Impact.WritesIn(one.RepairSeconds))
            );
        }
    }

    /// <summary>Adds what the second failure costs during the first, beyond what the two cost alone.</summary>
    /// <param name="healthy">The probability that nothing is down.</param>
    private void AddPair(int firstIndex, int secondIndex, Impact? both, double healthy)
    {
        (FailureSource first, FailureSource second) = (_sources[firstIndex], _sources[secondIndex]);
        double perYear =
            second.PerYear * healthy * first.Fraction / ReadyFractionOf(first) / ReadyFractionOf(second);
        double shorter = Math.Min(first.RepairSeconds, second.RepairSeconds);
        double meanOverlap = shorter * (1 - (shorter / 2 / first.RepairSeconds));
        Impact impact = both ?? new Impact(1, _longestFailover) { Remainder = new(1, 0) };
        Impact extra = new(
            Math.Max(0, impact.Share - Math.Max(first.Impact.Share, second.Impact.Share)),
            Math.Max(0, impact.Seconds - Math.Max(0, second.Impact.Seconds))
        );
        Impact remainder = impact.Remainder ?? Impact.None;
        Overlap overlap = new(
            first.RepairSeconds,
            second.RepairSeconds,
            extra,
            Math.Max(0, remainder.Share - second.Impact.Share)
        );
        double seconds = perYear * overlap.DowntimeIn(meanOverlap);
        Dictionary<Overlap, double> overlaps = both is null ? _openOverlaps : _knownOverlaps;
        overlaps[overlap] = overlaps.GetValueOrDefault(overlap) + perYear;
        if (both is null)
        {
            _openPairs.Add((firstIndex, secondIndex, seconds));
            return;
        }

        // A stale replica takes over only if it returns first.
        double writes =
            (
                both.WritesIn(meanOverlap)
                - second.Impact.WritesIn(meanOverlap)
                - (first.Impact.WritesPerSecond * meanOverlap)
            ) * (both.DestroysOldWrites ? shorter / first.RepairSeconds : 1);
        writes +=
            Math.Max(0, remainder.WritesPerSecond - second.Impact.WritesPerSecond)
            * (second.RepairSeconds - meanOverlap);
        string kind =
            first.Kind == second.Kind
                ? $"two {first.Kind} failures at once"
                : $"{string.Join(" and ", new[] { first.Kind, second.Kind }.Order(StringComparer.Ordinal))} at once";
        Add(new($"{second.Id} during {first.Id}", kind, perYear, seconds, perYear * Math.Max(0, writes)));
    }

    private void Add(YearlyContributor contributor)
    {
        if (contributor.DowntimeSeconds > 0 || contributor.DestroyedWrites > 0)
        {
            _contributors.Add(contributor);
        }
    }

    /// <summary>What determines the downtime that a pair adds.</summary>
    /// <param name="RemainingShare">The further share that fails from the first repair until the second.</param>
    private readonly record struct Overlap(
        double FirstRepair,
        double SecondRepair,
        Impact Extra,
        double RemainingShare
    )
    {
        /// <summary>Returns the added downtime if both failures are active for the given number of seconds.</summary>
        public double DowntimeIn(double seconds) =>
            Extra.DowntimeIn(seconds) + (RemainingShare * (SecondRepair - seconds));
    }
}
