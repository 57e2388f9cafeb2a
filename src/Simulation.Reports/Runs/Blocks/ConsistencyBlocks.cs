using Simulation.Reports.Designs;
using Simulation.Reports.Documents;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>
/// Describes the strongest consistency model that each design satisfied, and the violations that only the ground
/// truth reveals.
/// </summary>
internal static class ConsistencyBlocks
{
    /// <summary>Returns the section. Text formats show the observed models among the client metrics instead.</summary>
    public static Section Of(Report report, Figure modelMap) =>
        new(
            "Consistency",
            [
                .. ClientView
                    .Workloads(report)
                    .SelectMany<string, Block?>(workload =>
                        [
                            Observed(ClientView.Of(report, workload)),
                            Sessions(WhiteBoxView.Of(report, workload)),
                            Transactions(TrueOrderView.Of(report, workload)),
                        ]
                    ),
                modelMap,
            ]
        )
        {
            Id = "guarantees",
            TitleIn = Formats.Html,
        };

    /// <summary>Returns the number of keys that differ from their source database.</summary>
    public static Cell DivergentKeys(ClientView view) =>
        view.DivergentKeys is { } count ? Cell.BadIf(count > 0, Figures.Count(count)) : Figures.Nothing;

    /// <summary>Returns the fraction of reads that were stale.</summary>
    public static Cell StaleReads(ClientView view, Tone tone) =>
        RealBound.StaleReads.Qualify(
            new(view.StaleShare, tone),
            view is { IsKept: true, Whole: { Reads: > 0 } whole } ? whole.StaleReads : null,
            view.Design,
            view.Workload
        );

    private static BlockGroup? Observed(List<ClientView> views)
    {
        bool isChecked = views.Exists(view => view.IsJudged);
        if (!isChecked && !views.Exists(view => view.IsKept))
        {
            return null;
        }

        bool hasLevel = views.Exists(view => view.Called.Length > 0 && view.Called != view.Design.Label);
        ReportTable table = new([
            Design.NameColumn(views.Select(view => view.Design)),
            Column.Text("configured", views, view => view.Called).If(isChecked && hasLevel),
            Column
                .Text("observed", views, view => new Cell(
                    view.ObservedWithReads,
                    view.Observed == ClientView.Unknown ? Tone.Quiet : Tone.Strong
                ))
                .If(isChecked),
            Column
                .Text("violates next level", views, view => string.Join(", ", view.Anomalies))
                .If(isChecked),
            Column.Numbers("stale reads", views, view => StaleReads(view, Tone.Plain)),
            .. LossView.ColumnsOf(views).Select(loss => Column.Numbers(loss.Heading, views, loss.Cell)),
            Column
                .Numbers("divergent keys", views, DivergentKeys)
                .If(views.Exists(view => view.DivergentKeys is not null)),
            Column.Numbers("converged after", views, view =>
                Cell.BadIf(view is { IsConvergenceKnown: true, IsConverged: false }, view.Agreed)
            ),
        ]);
        string caption = isChecked
            ? $"Consistency of workload {views[0].Workload}, checked independently of the configured level"
            : $"Data of workload {views[0].Workload}; no consistency model was checked";
        return new BlockGroup([new Caption(caption), table]) { In = Formats.Html };
    }

    private static Section? Sessions(IReadOnlyList<WhiteBoxView> views) =>
        views.Count == 0
            ? null
            : GroundTruth(
                WhiteBoxView.Title,
                views.Any(view => view.HasHidden),
                [
                    Design.NameColumn(views.Select(view => view.Design)),
                    .. WhiteBoxView
                        .Guarantees(views)
                        .Select(name => Column.Text(name, views, view => view.Cell(name))),
                ]
            );

    private static Section? Transactions(IReadOnlyList<TrueOrderView> views) =>
        views.Count == 0
            ? null
            : GroundTruth(
                TrueOrderView.Title,
                views.Any(view => view.HasHidden),
                [
                    Design.NameColumn(views.Select(view => view.Design)),
                    .. TrueOrderView.Columns.Select(
                        (heading, index) => Column.Text(heading, views, view => view.Cells[index])
                    ),
                ]
            );

    private static Section GroundTruth(string subtitle, bool hasHidden, IReadOnlyList<Column> columns) =>
        new("Ground truth", [new ReportTable(columns), new Paragraph(TrueOrderView.Legend, Tone.Quiet)])
        {
            Subtitle = subtitle,
            In = hasHidden ? Formats.All : Formats.Files,
        };
}
