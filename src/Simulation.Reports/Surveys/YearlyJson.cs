using Simulation.Reports.Json;

namespace Simulation.Reports.Surveys;

/// <summary>Converts the yearly figures to JSON. An upper bound is null if it is not known.</summary>
internal static class YearlyJson
{
    /// <summary>Returns the figures of one design.</summary>
    public static JsonMap Of(YearlyAvailability year) =>
        new JsonMap()
            .With("assumed_rates", RunJson.ToJsonList(year.Rates, RateJson))
            .With("assumes_independence", true)
            .With("budget_ns", Nanoseconds(year.BudgetSeconds))
            .With("cannot_occur", year.Inapplicable)
            .With("judgement", RunJson.Word(year.Verdict))
            .With("simulated_pairs", year.PairCount)
            .With("target", year.Target.Millionths / 1e6)
            .With("without_rate", year.Unrated)
            .With("workloads", RunJson.ToJsonList(year.Workloads, one => FiguresJson(year, one)));

    private static JsonMap RateJson(YearlyAssumption rate) =>
        new JsonMap()
            .With("count", rate.Count)
            .With("failure", rate.Failure)
            .With("per_year", rate.PerYear)
            .With("repair_ns", rate.Repair?.Nanoseconds);

    private static JsonMap FiguresJson(YearlyAvailability year, YearlyFigures figures) =>
        new JsonMap()
            .With("are_all_losses_known", figures.AreWritesKnown)
            .With("contributors", RunJson.ToJsonList(figures.Contributors, ContributorJson))
            .With("destroyed_writes", figures.DestroyedWrites)
            .With("downtime_max_ns", Nanoseconds(figures.Downtime.Most))
            .With("downtime_min_ns", Nanoseconds(figures.Downtime.Least))
            .With("judgement", RunJson.Word(year.VerdictOf(figures)))
            .With("miss_probability_max", figures.MissProbability.Most)
            .With("miss_probability_min", figures.MissProbability.Least)
            .With("name", figures.Workload)
            .With(
                "unmeasured",
                RunJson.ToJsonList(figures.Gaps, gap =>
                    new JsonMap().With("because", gap.Reason).With("failure", gap.Failure)
                )
            );

    private static JsonMap ContributorJson(YearlyContributor one) =>
        new JsonMap()
            .With("destroyed_writes", one.DestroyedWrites)
            .With("downtime_ns", Nanoseconds(one.DowntimeSeconds))
            .With("fault", one.Fault)
            .With("kind", one.Kind)
            .With("per_year", one.PerYear);

    /// <summary>Rounds to milliseconds, because further digits mean nothing.</summary>
    public static long? Nanoseconds(double? seconds) => (long?)((seconds * 1e3) + 0.5) * 1_000_000;
}
