using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Results.Running;

namespace Simulation.Reports.Capacity;

/// <summary>Describes a sizing report for all formats.</summary>
internal static class SizingDocument
{
    private const string OutageNote =
        "Each outage is tried in turn until one fails, and is measured 2 minutes after it starts. The table has the "
        + "p99 and the bottleneck of the worst case. For the failover itself, use 'simlab survey'.";

    /// <summary>Returns the document.</summary>
    public static Document Of(SizingReport report) =>
        new(
            TitleOf(report),
            [
                new Conclusion(
                    report.Answer,
                    report.Verdict switch
                    {
                        Judgement.Held => Tone.Strong,
                        Judgement.Failed => Tone.Bad,
                        _ => Tone.Doubtful,
                    }
                ),
                new Section("Designs", [Table(report)]) { TitleIn = Formats.Files },
                new Section("Reasons", [BulletList.Of(Reasons(report))]),
                new Section(
                    "Method",
                    [
                        .. Notes(report).Select(note => new Paragraph(note, Tone.Quiet)),
                        new Paragraph(report.Survives.Count > 0 ? OutageNote : null, Tone.Quiet),
                        new CodeLine("Reproduce with:", report.Command) { In = Formats.Files },
                    ]
                )
                {
                    TitleIn = Formats.Files,
                },
                AssumptionView.Section(AssumptionView.Of(report.Assumptions)),
            ]
        )
        {
            Kind = "capacity",
            Styles = ["report.css", "capacity.css"],
        };

    /// <summary>Returns one test case, which passes if a design carries the load.</summary>
    public static TestReport Tests(SizingReport report)
    {
        TestCase test = new(
            "carries the load",
            report.Verdict,
            report.Answer,
            string.Join('\n', Reasons(report))
        )
        {
            Output = string.Join('\n', Notes(report).Prepend(report.Answer)),
        };
        return new("simlab capacity", [new TestSuite(TitleOf(report), [test])]);
    }

    private static string TitleOf(SizingReport report) => $"Sizing of {report.Scenario}";

    private static string LabelOf(SizingReport report, DesignSizing design) =>
        report.NameOf(design)
        + (report.Designs.Any(one => one.Seed != design.Seed) ? $" seed={design.Seed}" : "");

    private static ReportTable Table(SizingReport report)
    {
        IReadOnlyList<DesignSizing> rows = report.Designs;
        static Cell VerdictOf(DesignSizing row, string condition) =>
            row.WorstByCondition.FirstOrDefault(one => one.Condition == condition) is { } worst
                ? Cell.BadIf(worst.Verdict == Judgement.Failed, worst.Word)
                : Figures.Nothing;
        return new([
            Column.Names("design", rows, row => LabelOf(report, row)),
            .. rows.SelectMany(row => row.Cases)
                .Select(one => one.Condition)
                .Distinct(StringComparer.Ordinal)
                .Select(condition => Column.Text(condition, rows, row => VerdictOf(row, condition))),
            Column.Numbers("p99", rows, row =>
                Figures.Length(
                    row.Worst.Verdict == Judgement.Failed
                        ? row.Worst.Point?.P99
                        : row.Cases.Max(one => one.Point?.P99)
                )
            ),
            Column.Text("bottleneck", rows, row => Describe(row.Worst.Bottleneck)),
        ]);
    }

    private static string Describe(Bottleneck? bottleneck) =>
        bottleneck?.Resource is { Size: > 0 } resource
            ? bottleneck.Name
                + (resource.Component is null ? "" : $" on {resource.Location}")
                + $", {CapacityText.Percent(resource.Utilization)}"
            : bottleneck?.Name ?? Figures.Nothing;

    private static IEnumerable<string> Reasons(SizingReport report) =>
        from design in report.Designs
        from worst in design.WorstByCondition
        where worst.Reason is not null
        let condition = worst.Lost is { } lost ? $" without {lost}"
        : worst.Condition == SizingCase.Healthy ? ""
        : $" ({worst.Condition})"
        group LabelOf(report, design) + condition by worst.Reason into same
        select $"{string.Join(", ", same)}: {same.Key}";

    private static IEnumerable<string> Notes(SizingReport report) =>
        from design in report.Designs
        from note in design.Notes
        group LabelOf(report, design) by note into same
        select same.Count() == report.Designs.Count ? same.Key : $"{string.Join(", ", same)}: {same.Key}";
}
