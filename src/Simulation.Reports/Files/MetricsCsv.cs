using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Results.Recovery;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Files;

/// <summary>Formats the metrics of runs as CSV, with one row per run, metric and window.</summary>
internal static partial class MetricsCsv
{
    /// <summary>
    /// Returns the table with its header, following RFC 4180 except that lines end in a line feed.
    /// </summary>
    public static string Write(IReadOnlyList<RunResult> runs)
    {
        StringBuilder text = new("run,design,seed,workload,window,region,metric,value,unit,samples\n");
        foreach (RunResult run in runs)
        {
            foreach (MetricOutcome metric in run.Metrics)
            {
                AppendRow(
                    text,
                    run,
                    "",
                    "",
                    "",
                    metric.Name,
                    Figures.Number(metric.Value),
                    metric.Unit,
                    metric.Samples
                );
            }

            foreach (WorkloadOutcome workload in run.Workloads)
            {
                AppendRows(text, run, workload);
            }
        }

        return text.ToString();
    }

    /// <summary>Returns a stored table of one run with another design name, and optionally only one workload.</summary>
    internal static string Select(string table, string design, string? workload) =>
        RowRegex()
            .Replace(table, row => row.Index == 0 ? row.Value
                : workload is null
                || row.Groups["workload"].Value is ""
                || row.Groups["workload"].Value == CsvText.Cell(workload)
                    ? $"{row.Groups["run"].Value},{CsvText.Cell(design)},{row.Groups["rest"].Value}"
                : "");

    [GeneratedRegex(
        """\G(?<run>\w+),(?:"[^"]*"|[^",])*,(?<rest>\w+,(?<workload>(?:"[^"]*"|[^",])*),(?:"[^"]*"|[^"\n])*\n)"""
    )]
    private static partial Regex RowRegex();

    private static void AppendRows(StringBuilder text, RunResult run, WorkloadOutcome workload)
    {
        foreach (WindowOutcome window in workload.Windows)
        {
            int all = window.Succeeded + window.Refused + window.Lost;
            void Add(string region, string metric, long? value, string unit, long samples) =>
                AppendRow(
                    text,
                    run,
                    workload.Name,
                    window.Name,
                    region,
                    metric,
                    FormatInteger(value),
                    unit,
                    samples
                );
            Add("", "succeeded", window.Succeeded, "count", all);
            Add("", "refused", window.Refused, "count", all);
            Add("", "lost", window.Lost, "count", all);
            Add("", "latency.p50", window.LatencyP50?.Nanoseconds, "ns", window.Succeeded);
            Add("", "latency.p99", window.LatencyP99?.Nanoseconds, "ns", window.Succeeded);
            Add("", "stale_reads", workload.AreReadsJudged ? window.StaleReads : null, "count", window.Reads);
            foreach (RegionAvailability region in window.Regions)
            {
                Add(region.Region, "succeeded", region.Succeeded, "count", region.Invoked);
            }
        }

        AppendLosses(text, run, workload);
        AppendRow(
            text,
            run,
            workload.Name,
            ClientView.WholeRun,
            "",
            "converged_after",
            FormatInteger(workload.ConvergedAfter?.Nanoseconds),
            "ns",
            workload.ConvergedAfter is null ? 0 : 1
        );
    }

    private static void AppendLosses(StringBuilder text, RunResult run, WorkloadOutcome workload)
    {
        int samples =
            workload.History.Operations.Count - workload.History.CountBefore(SimTime.Zero + run.Warmup);
        void Add(string metric, int? count) =>
            AppendRow(
                text,
                run,
                workload.Name,
                ClientView.WholeRun,
                "",
                metric,
                FormatInteger(workload.AreAllLossesKnown ? count : null),
                "count",
                samples
            );
        Add("lost_writes", workload.LostWrites.Count);
        Add(LossSplit.DestroyedMetric, workload.LossSplit?.Destroyed);
        Add(LossSplit.OverwrittenMetric, workload.LossSplit?.Overwritten);
    }

    private static string FormatInteger(long? value) => value?.ToString(CultureInfo.InvariantCulture) ?? "";

    private static void AppendRow(
        StringBuilder text,
        RunResult run,
        string workload,
        string window,
        string region,
        string metric,
        string value,
        string unit,
        long samples
    )
    {
        string seed = run.Seed.ToString(CultureInfo.InvariantCulture);
        string[] cells =
        [
            run.Id,
            Design.Name(run),
            seed,
            workload,
            window,
            region,
            metric,
            value,
            unit,
            FormatInteger(samples),
        ];
        text.AppendJoin(',', cells.Select(CsvText.Cell)).Append('\n');
    }
}
