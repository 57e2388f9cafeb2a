using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Traces;
using Simulation.Results.Running;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Describes what the clients measured, why their requests failed, and their slowest traces.</summary>
internal static class RequestBlocks
{
    private const int TerminalReasonsMax = 6;
    private const int ReasonsMax = 20;

    /// <summary>Returns the client metrics, the most harmed workload first, and the failed requests.</summary>
    public static Section Of(Report report, Formats format) =>
        new(
            "Requests",
            [
                .. (format == Formats.Html ? [] : WorkloadHarm.Of(report)).Select(harm =>
                    Clients(report, harm.Workload)
                ),
                new Section(
                    "Failed requests",
                    [
                        FailuresView
                            .Of(report, format == Formats.Verbose ? TerminalReasonsMax : ReasonsMax)
                            ?.ToTable("reason"),
                    ]
                )
                {
                    Subtitle = FailuresView.Caption,
                },
            ]
        )
        {
            TitleIn = Formats.Html,
        };

    /// <summary>Returns the span tree of each design's slowest traced request.</summary>
    public static Section Slowest(Report report) =>
        new("Slowest requests", [.. report.Designs.Select(Slowest)]) { Id = "traces" };

    private static Section? Slowest(Design design) =>
        design.Runs[0] is var run && RequestTrace.Slowest(run) is { } trace
            ? new Section(
                design.Title,
                [
                    new Paragraph(
                        $"The slowest of {Figures.Some(RequestTrace.Of(run).Count, "traced request")} for seed "
                            + $"{run.Seed}, invoked at {trace.Operation.Invoked}. traces.jsonl has all traces.",
                        Tone.Quiet
                    ),
                    new Listing(trace.ToLines()),
                ]
            )
            : null;

    private static Section Clients(Report report, string workload)
    {
        List<ClientView> views = ClientView.Of(report, workload);
        return new Section(
            "Client metrics: " + workload,
            [
                new ReportTable([
                    Design.NameColumn(views.Select(view => view.Design)),
                    .. views[0]
                        .Windows.OrderBy(window => window.Name == ClientView.WholeRun)
                        .SelectMany(window => Availability(views, window.Name)),
                    .. Metrics(views),
                ]),
                new Paragraph(ClientView.Silence(views), Tone.Doubtful),
                .. WorkloadNotes.Of(report, workload).Select(note => new Paragraph(note, Tone.Quiet)),
            ]
        );
    }

    /// <summary>Returns the columns after availability. A column is left out if it applies to no design.</summary>
    private static IEnumerable<Column> Metrics(List<ClientView> views)
    {
        Column Number(string heading, Predicate<ClientView> applies, Func<ClientView, Cell> cell) =>
            Column.Numbers(heading, views, cell).If(views.Exists(applies)) with
            {
                Group = ClientView.WholeRun,
                Label = heading.Replace('\n', ' '),
            };
        Column Words(string heading, Predicate<ClientView> applies, Func<ClientView, Cell> cell) =>
            Number(heading, applies, cell) with
            {
                Group = "consistency",
                IsText = true,
            };
        return
        [
            Number("p50", _ => true, view => LatencyOf(view, view.Whole?.LatencyP50)),
            Number("p99", _ => true, view => LatencyOf(view, view.Whole?.LatencyP99)),
            Number(
                "stale\nreads",
                view => view.StaleShare != Figures.Nothing,
                view =>
                    ConsistencyBlocks.StaleReads(
                        view,
                        view.Whole is { StaleReads: > 0 } ? Tone.Doubtful : Tone.Plain
                    )
            ),
            .. LossView
                .ColumnsOf(views)
                .Select(loss => Number(loss.Heading, view => view.CanLoseWrites, loss.Cell)),
            Number(
                "divergent\nkeys",
                view => view.DivergentKeys is not null,
                ConsistencyBlocks.DivergentKeys
            ),
            Column.Numbers("converged after", views, view => view.Agreed) with
            {
                In = views.Exists(view => view.IsKept) ? Formats.Files : Formats.None,
            },
            Number("aborted", view => view.Aborted > 0, view => Figures.Count(view.Aborted)),
            Words("observed", view => view.IsJudged, view => view.ObservedWithReads),
            Words("anomalies", view => view.Anomalies.Count > 0, view => view.AnomaliesInShort),
        ];
    }

    /// <summary>Returns one column per client region. The terminal does not name a single region.</summary>
    private static IEnumerable<Column> Availability(List<ClientView> views, string window)
    {
        string[] regions =
        [
            .. views
                .SelectMany(view => view.Window(window)?.Regions ?? [])
                .Select(region => region.Region)
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal),
        ];
        bool isWhole = window == ClientView.WholeRun;
        return regions.Select(region =>
            Column.Numbers(
                regions.Length > 1 ? $"clients\nin {region}"
                    : isWhole ? window
                    : $"during\n{window}",
                views,
                view => AvailabilityIn(view, view.Window(window), region)
            ) with
            {
                Group = regions.Length == 1 || isWhole ? "availability" : $"availability during {window}",
                Label = $"availability in {region}, {window}",
                In = isWhole && views[0].Windows.Count > 1 ? Formats.Files : Formats.All,
            }
        );
    }

    private static Cell LatencyOf(ClientView view, SimDuration? latency) =>
        RealBound.Latency.Qualify(Figures.Length(latency), latency?.Nanoseconds, view.Design, view.Workload);

    private static Cell AvailabilityIn(ClientView view, WindowOutcome? window, string region) =>
        window?.Regions.FirstOrDefault(each => each.Region == region) is { Invoked: > 0 } share
            ? RealBound.Availability.Qualify(
                new Cell(
                    Figures.Share(share.Succeeded, share.Invoked),
                    share.Succeeded * 100L >= share.Invoked * 99L ? Tone.Good
                        : share.Succeeded * 2L >= share.Invoked ? Tone.Doubtful
                        : Tone.Bad
                ),
                (double)share.Succeeded / share.Invoked,
                view.Design,
                view.Workload,
                window
            )
            : new Cell(Figures.Nothing, Tone.Quiet);
}
