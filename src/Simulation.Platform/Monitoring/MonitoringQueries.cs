using System.Globalization;
using System.Runtime.CompilerServices;
using Simulation.Components;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;
using Simulation.Platform.Monitoring.Alerts;
using Simulation.Platform.Monitoring.Queries;
using Simulation.Services;

namespace Simulation.Platform.Monitoring;

/// <summary>The parsed queries of a monitoring server, cached per options instance.</summary>
internal sealed class MonitoringQueries
{
    /// <summary>The series that is 1 after a successful scrape and 0 after a failed one.</summary>
    public const string UpMetric = "up";

    private static readonly ConditionalWeakTable<MonitoringOptions, MonitoringQueries> Cache = [];

    /// <summary>The labels that the server adds to every scraped series.</summary>
    private static readonly string[] TargetLabels = ["job", "instance"];

    private readonly LabelPatterns _patterns = new();
    private readonly List<TextMistake> _mistakes = [];
    private readonly List<(string Key, string Name, Query Query)> _parsedQueries = [];

    private MonitoringQueries(MonitoringOptions options)
    {
        AvailableSeries = ListKnownSeries(options);
        DefaultStepMs = ToMilliseconds(options.Evaluate);
        foreach (
            (string key, int count) in new[]
            {
                ("rules", options.Rules.Count),
                ("alerts", options.Alerts.Count),
            }
        )
        {
            if (count > QueryLimits.RulesMax)
            {
                string message = $"'{key}' has {count} entries, and the limit is {QueryLimits.RulesMax}";
                _mistakes.Add(
                    new TextMistake(0, 1, message, "use several monitoring components") { Path = [key] }
                );
                return;
            }
        }

        Rules =
        [
            .. options.Rules.Select(
                (rule, index) => (rule.Record, Parse(rule.Expr, "rules", index, rule.Record)!)
            ),
        ];
        Alerts =
        [
            .. options.Alerts.Select(
                (alert, index) =>
                    Parse(alert.Expr ?? BurnRateExpression(alert.Burn), "alerts", index, alert.Name)!
            ),
        ];
    }

    /// <summary>The series that queries may use.</summary>
    public IReadOnlyList<KnownSeries> AvailableSeries { get; }

    /// <summary>The recording rules, in order. Invalid if there are errors.</summary>
    public IReadOnlyList<(string Record, Query Query)> Rules { get; } = [];

    /// <summary>The alert conditions, in order. Invalid if there are errors.</summary>
    public IReadOnlyList<Query> Alerts { get; } = [];

    /// <summary>The errors in the queries.</summary>
    public IReadOnlyList<TextMistake> Mistakes => _mistakes;

    /// <summary>The step of a subquery that has none, which is the evaluation interval.</summary>
    public long DefaultStepMs { get; }

    /// <summary>The valid queries, each with the key of its list and the name of its rule.</summary>
    public IReadOnlyList<(string Key, string Name, Query Query)> All => _parsedQueries;

    public static long ToMilliseconds(SimDuration duration) =>
        duration.Nanoseconds / 1.Milliseconds.Nanoseconds;

    public static MonitoringQueries GetOrCreate(MonitoringOptions options) =>
        Cache.GetValue(options, static one => new MonitoringQueries(one));

    /// <summary>Returns whether a series is scraped, as opposed to recorded by a rule.</summary>
    public static bool IsScraped(string name) =>
        name == UpMetric || ScrapeMetrics.Unversioned.Series.Any(series => series.Name == name);

    /// <summary>Returns the label matchers in a server's rules and alerts that can never match.</summary>
    public static IEnumerable<TextMistake> FindLabelMistakes(
        MonitoringOptions options,
        ScenarioOutline scenario
    )
    {
        LabelValueCheck check = ScrapedSeries.CreateLabelCheck(options, scenario);
        MonitoringQueries queries = GetOrCreate(options);
        return
        [
            .. queries.Rules.SelectMany(
                (rule, index) => WithLocation(check.Check(rule.Query), "rules", index)
            ),
            .. queries.Alerts.SelectMany((alert, index) => WithLocation(check.Check(alert), "alerts", index)),
            .. queries.FindUnknownGroupLabels(options),
        ];
    }

    /// <summary>Returns a warning for each label in <c>group-by</c> that no series, rule or alert mentions.</summary>
    private IEnumerable<TextMistake> FindUnknownGroupLabels(MonitoringOptions options)
    {
        string[] known =
        [
            AlertGroups.NameLabel,
            .. AvailableSeries
                .SelectMany(series => series.Labels ?? [])
                .Union(
                    options
                        .Rules.SelectMany(rule => rule.Labels)
                        .Concat(options.Alerts.SelectMany(alert => alert.Labels))
                        .Select(label => label.Key),
                    StringComparer.Ordinal
                ),
        ];

        // A query can create a label, as with label_replace.
        string queries = string.Join(
            ' ',
            options.Rules.Select(rule => rule.Expr).Concat(options.Alerts.Select(alert => alert.Expr ?? ""))
        );
        return from label in options.Notify.GroupBy.Except([.. known, "..."], StringComparer.Ordinal)
            where !queries.Contains(label, StringComparison.Ordinal)
            select new TextMistake(
                0,
                1,
                $"no alert has the label '{label}'",
                "use one of " + string.Join(", ", known)
            )
            {
                Path = ["notify", "group-by"],
                IsWarning = true,
            };
    }

    private static IEnumerable<TextMistake> WithLocation(
        IEnumerable<TextMistake> mistakes,
        string key,
        int index
    ) =>
        mistakes.Select(mistake =>
            mistake with
            {
                Path = [key, index.ToString(CultureInfo.InvariantCulture), "expr"],
            }
        );

    private static IReadOnlyList<KnownSeries> ListKnownSeries(MonitoringOptions options) =>
        [
            .. ScrapeMetrics
                .Unversioned.Series.DistinctBy(series => series.Name)
                .Select(series => new KnownSeries(
                    series.Name,
                    series.IsCounter,
                    [.. TargetLabels, ScrapeMetrics.VersionLabel, .. series.Labels.Select(label => label.Key)]
                )),
            new KnownSeries(UpMetric, IsCounter: false, TargetLabels),
            .. options.Rules.Select(rule => new KnownSeries(rule.Record, IsCounter: false, Labels: null)),
        ];

    private Query? Parse(string text, string key, int index, string name)
    {
        Query? query = QueryParser.Parse(
            text,
            AvailableSeries,
            out IReadOnlyList<TextMistake> mistakes,
            _patterns,
            DefaultStepMs
        );
        _mistakes.AddRange(WithLocation(mistakes, key, index));
        if (query is not null)
        {
            _parsedQueries.Add((key, name, query));
        }

        return query;
    }

    /// <summary>Returns the multiwindow burn-rate expression from the SRE Workbook.</summary>
    private static string BurnRateExpression(BurnOptions? burn)
    {
        if (burn is not { RateMultiplier: { } times, Over.Count: 2 })
        {
            return "0";
        }

        decimal errorRatio = times * (1_000_000 - burn.Slo.Millionths) / 1_000_000;
        return string.Join(" and ", burn.Over.Select(duration => BurnRateCondition(duration, errorRatio)));
    }

    private static string BurnRateCondition(SimDuration duration, decimal errorRatio)
    {
        long window = ToMilliseconds(duration);
        return string.Create(
            CultureInfo.InvariantCulture,
            $"sum(rate(requests{{code=5xx}}[{window}ms])) / sum(rate(requests[{window}ms])) > {errorRatio}"
        );
    }
}
