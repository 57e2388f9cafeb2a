using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Simulation.Kernel.Time;
using Simulation.Platform.Monitoring;
using Simulation.Platform.Monitoring.Series;

namespace Simulation.KnownAnswers.Monitoring;

/// <summary>Writes a trial as the input of <c>promtool test rules</c>, and reads the results from its output.</summary>
/// <remarks>
/// promtool compares values exactly and prints only the results that it did not expect. So every test expects a
/// series that does not exist, and promtool prints them all.
/// </remarks>
internal static class PromtoolFiles
{
    public const string TestFile = "test.yml";

    private const string RuleFile = "rules.yml";
    private const RegexOptions Options = RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture;

    private static readonly JsonSerializerOptions Json = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };
    private static readonly Regex ResultPattern = new(@"got: (?<got>.*)|, time: \w+, err: ", Options);
    private static readonly Regex SamplePattern = new(@" \{(?<labels>[^}]*)\} (?<value>[^,]+)", Options);

    /// <summary>Writes the files to a folder. JSON is a subset of the YAML that promtool reads.</summary>
    public static void Write(PromqlTrial trial, string folder)
    {
        IEnumerable<(string Text, int Seconds)> queries = trial.Queries.Concat(
            Enumerable
                .Range(0, PromqlTrial.SampleCount)
                .Select(index => ("ALERTS{alertstate=\"firing\"}", index * PromqlTrial.IntervalSeconds))
        );
        string interval = FormatDuration(PromqlTrial.IntervalSeconds.Seconds);
        var test = new JsonObject
        {
            ["interval"] = interval,
            ["input_series"] = new JsonArray([
                .. trial.Series.Select(one => FormatSeries(one.Name, one.Values)),
            ]),
            ["promql_expr_test"] = new JsonArray([
                .. queries.Select(query => new JsonObject
                {
                    ["expr"] = query.Text,
                    ["eval_time"] = FormatDuration(query.Seconds.Seconds),
                    ["exp_samples"] = new JsonArray(new JsonObject { ["labels"] = "none" }),
                }),
            ]),
        };
        var tests = new JsonObject
        {
            ["rule_files"] = new JsonArray(RuleFile),
            ["evaluation_interval"] = interval,
            ["tests"] = new JsonArray(test),
        };
        File.WriteAllText(Path.Combine(folder, TestFile), tests.ToJsonString(Json));
        File.WriteAllText(Path.Combine(folder, RuleFile), FormatRules(trial.Options).ToJsonString(Json));
    }

    /// <summary>Returns the result of each query, followed by the firing alerts after each evaluation.</summary>
    public static PromqlResult[] ParseOutput(string output) =>
        [
            .. ResultPattern
                .Matches(output)
                .Select(result => new PromqlResult(
                    result.Groups["got"] is { Success: true } got
                        ? SamplePattern
                            .Matches(" " + got.Value)
                            .ToDictionary(
                                sample => ParseLabels(sample.Groups["labels"].Value),
                                sample => ParseValue(sample.Groups["value"].Value)
                            )
                        : null
                )),
        ];

    private static string ParseLabels(string text) =>
        string.Join(
            ',',
            text.Replace("\"", "")
                .Split(", ")
                .Where(pair => !pair.StartsWith("__name__", StringComparison.Ordinal))
        );

    private static double ParseValue(string text) =>
        double.Parse(text.Replace("Inf", "Infinity"), CultureInfo.InvariantCulture);

    private static string FormatDuration(SimDuration duration) =>
        FormattableString.Invariant($"{MonitoringQueries.ToMilliseconds(duration)}ms");

    private static JsonObject FormatSeries(SeriesName name, double?[] values) =>
        new()
        {
            ["series"] =
                $"{name.Name}{{{string.Join(',', name.Labels.Pairs.Select(pair => $"{pair.Key}=\"{pair.Value}\""))}}}",
            ["values"] = string.Join(
                ' ',
                values.Select(value =>
                    value is double.NaN ? "stale" : value?.ToString("R", CultureInfo.InvariantCulture) ?? "_"
                )
            ),
        };

    private static JsonObject FormatRules(MonitoringOptions options)
    {
        var rules = new JsonArray([
            .. options.Rules.Select(rule => new JsonObject
            {
                ["record"] = rule.Record,
                ["expr"] = rule.Expr,
            }),
            .. options.Alerts.Select(alert => new JsonObject
            {
                ["alert"] = alert.Name,
                ["expr"] = alert.Expr,
                ["for"] = FormatDuration(alert.For),
                ["keep_firing_for"] = FormatDuration(alert.Keep),
                ["labels"] = new JsonObject(
                    alert.Labels.Select(label =>
                        KeyValuePair.Create<string, JsonNode?>(label.Key, label.Value)
                    )
                ),
            }),
        ]);
        return new() { ["groups"] = new JsonArray(new JsonObject { ["name"] = "trial", ["rules"] = rules }) };
    }
}
