using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Html.Parts;
using Simulation.Reports.Statistics;
using Simulation.Results.Running;

namespace Simulation.Reports.Html.Sections;

/// <summary>Shows latency percentiles for the whole run and for each fault window.</summary>
internal static class LatencySection
{
    private static readonly (string Head, int Permille)[] Quantiles =
    [
        ("p50", 500),
        ("p90", 900),
        ("p99", 990),
        ("p99.9", 999),
    ];

    public static void Write(HtmlText html, Report report)
    {
        IReadOnlyList<string> workloads = ClientView.Workloads(report);
        if (workloads.Count == 0)
        {
            return;
        }

        html.Element(
            "p",
            "Latency of the n answered operations. The small figures are 95% confidence intervals, "
                + "which assume independent samples.",
            "quiet"
        );
        foreach (string workload in workloads)
        {
            List<ClientView> views = ClientView.Of(report, workload);
            if (workloads.Count > 1)
            {
                html.Element("h3", workload);
            }

            foreach (string note in WorkloadNotes.Of(report, workload))
            {
                html.Element("p", note, "quiet");
            }

            if (ClientView.Silence(views) is { } silence)
            {
                html.Element("p", silence, "doubtful");
            }

            foreach (WindowOutcome window in views[0].Windows)
            {
                bool isWhole = window.Name == ClientView.WholeRun;
                string title = ClientView.Heading(views, window.Name);
                html.Raw(isWhole || views.Count <= 4 ? "<details open>" : "<details>")
                    .Element("summary", char.ToUpperInvariant(title[0]) + title[1..]);
                WriteTable(html, views, window.Name);
                html.Raw("</details>\n");
            }
        }
    }

    private static void WriteTable(HtmlText html, List<ClientView> views, string window) =>
        html.Table(
            "",
            [
                views[0].Design.RowHeading,
                "n",
                .. Quantiles.Select(quantile => quantile.Head),
                "max",
                "refused",
                "no response",
            ],
            views
                .Where(view => view.Window(window) is not null)
                .Select(view => Row(view, view.Window(window)!))
        );

    private static IReadOnlyList<HtmlCell> Row(ClientView view, WindowOutcome window)
    {
        IReadOnlyList<long> latencies = WindowPool.Latencies(
            window.Name,
            ClientView.OutcomesOf(view.Design, view.Workload)
        );
        return
        [
            view.Design.RowLabel,
            Figures.Count(latencies.Count),
            .. Quantiles.Select(quantile => QuantileCell(latencies, quantile.Permille)),
            FormatDuration(latencies.Count == 0 ? null : latencies[^1]),
            Figures.Count(window.Refused),
            Figures.Count(window.Lost),
        ];
    }

    private static HtmlCell QuantileCell(IReadOnlyList<long> latencies, int permille)
    {
        if (latencies.Count == 0)
        {
            return Figures.Nothing;
        }

        QuantileInterval quantile = QuantileInterval.Of(latencies, permille);
        return new HtmlCell(FormatDuration(quantile.Value))
        {
            Note = FormatRange(quantile.Low, quantile.High),
        };
    }

    /// <summary>
    /// Formats a confidence interval. It is one-sided if there are too few samples for one of its bounds.
    /// </summary>
    private static string FormatRange(long? low, long? high)
    {
        if (low is null || high is null)
        {
            return (low, high) switch
            {
                (null, null) => "",
                (_, null) => "over " + FormatDuration(low),
                _ => "under " + FormatDuration(high),
            };
        }

        string[] first = FormatDuration(low).Split(' ');
        string[] last = FormatDuration(high).Split(' ');
        return first[1] == last[1]
            ? $"{first[0]}–{last[0]} {last[1]}"
            : $"{FormatDuration(low)}–{FormatDuration(high)}";
    }

    private static string FormatDuration(long? nanoseconds) =>
        Figures.Length(nanoseconds is { } known ? new SimDuration(known) : null);
}
