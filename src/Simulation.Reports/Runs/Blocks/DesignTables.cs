using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Results.Recovery;
using Simulation.Results.Slo;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Describes recovery, SLOs and cost, in tables that have one row per design.</summary>
internal static class DesignTables
{
    /// <summary>Returns a table of the RPO, the RTO and the recovery phases for each fault and workload.</summary>
    public static Section Recovery(Report report) =>
        new(
            "Recovery",
            [
                .. RecoveryView
                    .Of(report)
                    .GroupBy(view => (view.Worst.Fault, view.Workload))
                    .SelectMany(views => RecoveryTable([.. views])),
            ]
        );

    /// <summary>
    /// Returns a table of the error budget and the fired alerts for each SLO. Designs that define an SLO differently
    /// get separate tables.
    /// </summary>
    public static Section Slos(Report report) =>
        new(
            "SLOs",
            [
                .. SloView
                    .ByPromise(report)
                    .SelectMany(views =>
                        views.GroupBy(view => SloView.Promise(view.Worst), StringComparer.Ordinal)
                    )
                    .SelectMany(views => SloTable([.. views])),
            ]
        )
        {
            Id = "slo",
        };

    /// <summary>Returns the table of monthly costs, or null if the scenario has no prices.</summary>
    public static Section? Cost(Report report) =>
        CostView.Of(report) is { Count: > 0 } views
            ? new Section("Cost", [CostTable(views), Unbilled(report)]) { Subtitle = CostView.Title }
            : null;

    /// <summary>Returns the sentence that names the nodes that the cost leaves out, which may be empty.</summary>
    public static Paragraph Unbilled(Report report) =>
        new(
            CostView.DescribeUnbilled(CostView.Of(report).SelectMany(view => view.Cost.UnbilledNodes)),
            Tone.Doubtful
        );

    private static Block[] RecoveryTable(IReadOnlyList<RecoveryView> views)
    {
        RecoveryOutcome first = views[0].Worst;
        Column Grouped(string group, string heading, Func<RecoveryView, Cell> cell) =>
            Column.Numbers(heading, views, cell) with
            {
                Group = group,
                Label = heading.Replace('\n', ' '),
            };
        return
        [
            new Caption($"After {first.Fault} at {first.Struck}: workload {first.Workload}, worst seed"),
            new ReportTable([
                Design.NameColumn(views.Select(view => view.Design)),
                Grouped("data", "RPO", view =>
                    RealBound.Rpo.Qualify(
                        Verdict(view.Worst.LostWrites == 0, Figures.Length(view.Worst.Point)),
                        view.Worst.Point?.Nanoseconds,
                        view.Design,
                        view.Workload
                    )
                ),
                .. LossView.ColumnsOf(views).Select(loss => Grouped("data", loss.Heading, loss.Cell)),
                Grouped("time", "RTO", view =>
                    RealBound.Rto.Qualify(
                        Cell.BadIf(view.IsNever, view.TimeText),
                        view.Worst.Time?.Nanoseconds,
                        view.Design,
                        view.Workload
                    )
                ),
                .. RecoveryView
                    .Phases(views)
                    .Select(name =>
                        Grouped("time", name.Replace('_', ' '), view => Figures.Length(view.Phase(name)))
                    ),
            ]),
        ];
    }

    private static Block[] SloTable(IReadOnlyList<SloView> views)
    {
        SloOutcome first = views[0].Worst;
        Column Alert(AlertOutcome alert, int index) =>
            Column.Numbers($"{alert.Name} {alert.Burn}", views, view =>
                SloView.Fired(view.Worst.Alerts[index])
            ) with
            {
                Group = "alerts fired",
                Label = $"{alert.Name} {alert.Burn} fired",
            };
        return
        [
            new Caption($"{first.Name}: {SloView.Promise(first)}; worst seed"),
            new ReportTable([
                Design.NameColumn(views.Select(view => view.Design)),
                Column.Numbers("bad requests", views, view => Figures.Count(view.Worst.BadCount)),
                Column.Numbers("all requests", views, view => Figures.Count(view.Worst.Count)) with
                {
                    In = Formats.Files,
                },
                Column.Numbers("budget used", views, view => Verdict(!view.IsBroken, view.BudgetUsed)),
                .. first.Alerts.Select(Alert),
            ]),
        ];
    }

    private static ReportTable CostTable(IReadOnlyList<CostView> views) =>
        new([
            Design.NameColumn(views.Select(view => view.Design)),
            Column.Numbers("nodes", views, view => Figures.Amount(view.Cost.Nodes)),
            Column.Numbers("traffic", views, view => Figures.Amount(view.Cost.Traffic)),
            Column.Numbers("total", views, view => Figures.Amount(view.Cost.Month)),
            .. CostView
                .Links(views)
                .Select(name =>
                    Column.Numbers(name, views, view => view.Cell(name)) with
                    {
                        Group = "traffic by link",
                        Label = $"traffic {name}",
                    }
                ),
        ]);

    private static Cell Verdict(bool isGood, string text) => new(text, isGood ? Tone.Good : Tone.Bad);
}
