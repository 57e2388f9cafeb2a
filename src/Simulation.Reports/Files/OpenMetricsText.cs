using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Simulation.Reports.Designs;
using Simulation.Results.Problems;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Files;

/// <summary>
/// Formats the metrics of runs as OpenMetrics text. Timestamps are seconds of simulated time since the Unix
/// epoch. Whole-run metrics carry the run's end time, because <c>promtool tsdb create-blocks-from</c>
/// requires timestamps.
/// </summary>
/// <remarks>Source: OpenMetrics 1.0, "Text format".</remarks>
internal static partial class OpenMetricsText
{
    /// <summary>Returns the metrics of every run, followed by the per-second client metrics.</summary>
    public static string Write(IReadOnlyList<RunResult> runs)
    {
        StringBuilder text = new();
        Dictionary<string, string> renamed = DistinctNames.Encode(
            runs.SelectMany(CollidingNames),
            Encode,
            StringComparer.Ordinal
        );
        string NameOf(MetricOutcome metric) =>
            (renamed.GetValueOrDefault(BareName(metric)) ?? Encode(BareName(metric))) + SuffixOf(metric.Unit);
        foreach (
            var family in runs.SelectMany(run => run.Metrics.Select(metric => (Run: run, Metric: metric)))
                .GroupBy(pair => $"simlab_{NameOf(pair.Metric)}", StringComparer.Ordinal)
                .OrderBy(group => group.Key, StringComparer.Ordinal)
        )
        {
            AppendMetadata(text, family.Key, "of the whole run after its warm-up");
            foreach ((RunResult run, MetricOutcome metric) in family)
            {
                string labels = RunLabels(run) + MetricLabels(metric);
                long end = (long)Math.Ceiling(run.Duration.TotalSeconds);
                text.Append(
                    CultureInfo.InvariantCulture,
                    $"{family.Key}{{{labels}}} {FormatValue(metric)} {end}\n"
                );
            }
        }

        AppendPerSecond(text, runs, "simlab_each_second_succeeded", second => second.Succeeded);
        AppendPerSecond(text, runs, "simlab_each_second_refused", second => second.Refused);
        AppendPerSecond(text, runs, "simlab_each_second_lost", second => second.Lost);
        AppendPerSecond(text, runs, "simlab_each_second_latency_p50_seconds", second =>
            second.LatencyP50?.TotalSeconds
        );
        AppendPerSecond(text, runs, "simlab_each_second_latency_p99_seconds", second =>
            second.LatencyP99?.TotalSeconds
        );
        return text.Append("# EOF\n").ToString();
    }

    /// <summary>
    /// Returns the stored text of one run with another design name, and optionally only one workload.
    /// </summary>
    internal static string Select(string text, string design, string? workload) =>
        string.Join(
            '\n',
            text.Split('\n')
                .Where(line =>
                    workload is null
                    || !line.StartsWith("simlab_each_second_", StringComparison.Ordinal)
                    || line.Contains($",workload=\"{Escape(workload)}\"}}", StringComparison.Ordinal)
                )
                .Select(line => DesignRegex().Replace(line, _ => Escape(design)))
        );

    [GeneratedRegex("""(?<=^\w+\{design=")(?:\\.|[^"\\])*""")]
    private static partial Regex DesignRegex();

    private static void AppendPerSecond(
        StringBuilder text,
        IReadOnlyList<RunResult> runs,
        string name,
        Func<SecondOutcome, double?> value
    )
    {
        AppendMetadata(text, name, "of the operations that clients began in each second");
        foreach (RunResult run in runs)
        {
            foreach (WorkloadOutcome workload in run.Workloads)
            {
                string labels = RunLabels(run) + $",workload=\"{Escape(workload.Name)}\"";
                foreach (SecondOutcome second in workload.Seconds.Where(one => IsAfterWarmup(run, one)))
                {
                    if (value(second) is { } number)
                    {
                        text.Append(
                            CultureInfo.InvariantCulture,
                            $"{name}{{{labels}}} {Figures.Number(number)} {second.Second}\n"
                        );
                    }
                }
            }
        }
    }

    private static bool IsAfterWarmup(RunResult run, SecondOutcome second) =>
        second.Second >= run.Warmup.TotalSeconds;

    private static void AppendMetadata(StringBuilder text, string name, string about) =>
        text.Append($"# HELP {name} {name["simlab_".Length..].Replace('_', ' ')}, {about}\n")
            .Append($"# TYPE {name} gauge\n");

    private static string Encode(string name) =>
        string.Concat(name.Select(letter => char.IsAsciiLetterOrDigit(letter) ? letter : '_'));

    /// <summary>Returns the names of a run's metrics that would be written as the same series.</summary>
    private static IEnumerable<string> CollidingNames(RunResult run) =>
        run
            .Metrics.GroupBy(
                metric => Encode(BareName(metric)) + SuffixOf(metric.Unit) + MetricLabels(metric),
                BareName,
                StringComparer.Ordinal
            )
            .Where(series => series.Skip(1).Any())
            .SelectMany(series => series);

    /// <summary>
    /// Returns a metric's name, without the labels embedded in a name such as
    /// <c>db.latency{shard=0}.p50</c>.
    /// </summary>
    private static string BareName(MetricOutcome metric)
    {
        (int start, int end) = LabelBraceRange(metric);
        return start < 0 ? metric.Name : metric.Name[..start] + metric.Name[(end + 1)..];
    }

    private static string SuffixOf(string unit) =>
        unit switch
        {
            "ns" => "_seconds",
            "bytes" => "_bytes",
            "ratio" => "_ratio",
            _ => "",
        };

    private static string MetricLabels(MetricOutcome metric)
    {
        (int start, int end) = LabelBraceRange(metric);
        return start < 0
            ? ""
            : string.Concat(
                metric
                    .Name[(start + 1)..end]
                    .Split(',')
                    .Select(label => label.Split('=', 2))
                    .Select(pair => $",{pair[0].Trim().Replace('-', '_')}=\"{Escape(pair[^1])}\"")
            );
    }

    private static (int Start, int End) LabelBraceRange(MetricOutcome metric) =>
        (
            metric.Name.IndexOf('{', StringComparison.Ordinal),
            metric.Name.IndexOf('}', StringComparison.Ordinal)
        );

    private static string FormatValue(MetricOutcome metric) =>
        metric.Unit == "ns"
            ? (metric.Value / 1e9).ToString("0.#########", CultureInfo.InvariantCulture)
            : Figures.Number(metric.Value);

    private static string RunLabels(RunResult run) =>
        $"design=\"{Escape(Design.Name(run))}\",run=\"{run.Id}\",seed=\"{run.Seed}\"";

    private static string Escape(string text) =>
        VisibleText
            .Of(text)
            .Replace("\\", "\\\\", StringComparison.Ordinal)
            .Replace("\"", "\\\"", StringComparison.Ordinal)
            .Replace("\n", "\\n", StringComparison.Ordinal);
}
