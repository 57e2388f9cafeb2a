using System.Text.Json;
using Simulation.Reports.Json;
using Simulation.Reports.Surveys;

namespace Simulation.Reports.Variations;

/// <summary>Formats a variation report as JSON. Durations are in nanoseconds, and ratios are fractions.</summary>
internal static class VariationJson
{
    public static string Write(VariationReport report, ExitCode exit) =>
        JsonText.Write(
            new JsonMap()
                .With("designs", RunJson.ToJsonList(report.Designs, Of))
                .With("exit", (int)exit)
                .With("format", "simlab-vary-1")
                .With("left_out", report.Survival?.LeftOut ?? [])
                .With("scenario", report.Scenario)
                .With("stopped", report.StopReason)
                .With("survive", report.Survival?.Level)
                .With("why_not", RunJson.ToJsonList(report.Survival?.WhyNot ?? [], Of))
        );

    private static JsonMap Of(VariedDesign design) =>
        new JsonMap()
            .With("cell", design.Cell.Aggregate(new JsonMap(), (map, one) => map.With(one.Key, one.Value)))
            .With("defaults_complete", design.AreDefaultsComplete)
            .With("defaults_tried", design.DefaultsTried)
            .With("depends_on", RunJson.ToJsonList(design.DependsOn, Of))
            .With("design", design.Name)
            .With("dropped", RunJson.ToJsonList(design.Dropped, Of))
            .With("exit", (int)(design.Exit ?? ExitCode.Unknown))
            .With("layouts_tried", design.LayoutsTried)
            .With("limited_by", design.Limit is { } limit ? Of(limit) : null)
            .With("passes_with", RunJson.ToJsonList(design.PassesWith, Of))
            .With("passes_without", RunJson.ToJsonList(design.PassesWithout, Of))
            .With("reached_max_runs", design.ReachedRunLimit)
            .With("search_complete", design.IsSearchComplete)
            .With("seed", design.Seed)
            .With("seeds_with_other_verdict", design.DissentingSeeds.Cast<object?>().ToList())
            .With("tried", design.Tried)
            .With("undecided", RunJson.ToJsonList(design.Undecided, Of));

    private static JsonMap Of(LimitingComponent limit) =>
        new JsonMap().With("component", limit.Name).With("servers", limit.Servers);

    private static JsonMap Of(IReadOnlyList<NewValue> changes) =>
        changes.Aggregate(new JsonMap(), (map, one) => map.With(one.Path, one.Value));

    private static JsonMap Of(PassingChange change) =>
        new JsonMap()
            .With("caveats", change.Caveats.Select(one => (object?)one.Text).ToList())
            .With("changes", Of(change.Changes))
            .With("figures", change.Figures is { } figures ? Of(figures) : null)
            .With("layout", change.IsLayout)
            .With(
                "price",
                RunJson.ToJsonList(change.Prices, one =>
                    new JsonMap().With("after", one.After).With("before", one.Before).With("label", one.Label)
                )
            )
            .With("repeat", change.Repeat);

    private static JsonMap Of(LayoutFigures figures) =>
        new JsonMap()
            .With("added_nodes", figures.AddedNodes)
            .With("cost_month_usd", figures.Cost is { } cost ? RunJson.FormatDollars(cost.Month) : null)
            .With("downtime_max_ns", YearlyJson.Nanoseconds(figures.Downtime?.Most))
            .With("downtime_min_ns", YearlyJson.Nanoseconds(figures.Downtime?.Least))
            .With("home", figures.Sites[0].Region)
            .With("latency_ns", figures.Latency)
            .With("losses", RunJson.ToJsonList(figures.Losses, Of))
            .With("nodes", CountsOf(figures.Sites, one => one.Region))
            .With("tiers", RunJson.ToJsonList(figures.Tiers, Of))
            .With("trials", figures.TrialCount)
            .With("warnings", figures.Warnings)
            .With("worst_failure", figures.WorstFailure)
            .With("worst_rto_ns", NumberOf(figures.WorstRto));

    private static JsonMap Of(TierFigures tier) =>
        new JsonMap()
            .With("components", tier.Components)
            .With("cost_month_usd", tier.Cost is { } cost ? RunJson.FormatDollars(cost) : null)
            .With("nodes", CountsOf(tier.Zones, one => one.Region))
            .With("why_not_smaller", tier.Smaller?.Reason)
            .With(
                "zones",
                CountsOf(tier.Zones.Where(one => one.Zone.Length > 0), one => $"{one.Region}/{one.Zone}")
            );

    private static JsonMap Of(LossFigures loss) =>
        new JsonMap()
            .With("level", loss.Level)
            .With("lost_writes", loss.LostWrites)
            .With("p99_ns", loss.Latency)
            .With("place", loss.Place)
            .With("rpo_ns", NumberOf(loss.Rpo))
            .With("rto_ns", NumberOf(loss.Rto));

    private static JsonMap CountsOf(IEnumerable<SiteNodes> places, Func<SiteNodes, string> name) =>
        places
            .Where(one => one.Count > 0)
            .GroupBy(name, StringComparer.Ordinal)
            .Aggregate(new JsonMap(), (map, same) => map.With(same.Key, same.Sum(one => one.Count)));

    private static JsonMap Of(RuledOutLayout layout) =>
        new JsonMap()
            .With("changes", Of(layout.Changes))
            .With("component", layout.Component)
            .With("design", layout.Design)
            .With("reason", layout.Reason)
            .With("repeat", layout.Repeat);

    private static JsonMap Of(NearMiss miss) =>
        new JsonMap()
            .With("changes", Of(miss.Changes))
            .With("reason", miss.Reason)
            .With("was", miss.Failed.Was)
            .With("without", miss.Failed.Name);

    private static JsonMap Of(DroppedChange change) =>
        new JsonMap()
            .With("changes", Of(change.Changes))
            .With("kind", JsonNamingPolicy.KebabCaseLower.ConvertName(change.Kind.ToString()))
            .With("reason", change.Reason);

    private static JsonMap Of(Dependency dependency) =>
        new JsonMap()
            .With("alternative", dependency.HasAlternative)
            .With("changes_verdict", dependency.ChangesVerdict)
            .With("exits", dependency.Points.Select(one => (object?)(int?)one?.Exit).ToList())
            .With("metrics", RunJson.ToJsonList(dependency.Metrics, Of))
            .With("path", dependency.Path)
            .With("values", dependency.Points.Select(one => (object?)one?.Value).ToList());

    private static JsonMap Of(MovedMetric metric) =>
        new JsonMap()
            .With("name", metric.Name)
            .With("seed_range", new[] { NumberOf(metric.Low), NumberOf(metric.High) })
            .With("values", metric.Values.Select(NumberOf).ToList());

    private static object? NumberOf(double? value) => value is double.PositiveInfinity ? "never" : value;
}
