using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Results.Running;

namespace Simulation.Reports.Surveys;

/// <summary>Describes a survey for all formats.</summary>
internal static class SurveyDocument
{
    /// <summary>The number of faults that are shown by default, apart from those that do not pass the gate.</summary>
    private const int RowsShown = 12;

    /// <summary>The same number if yearly figures follow the rows.</summary>
    private const int RowsShownWithYearly = 4;

    /// <summary>Returns the document.</summary>
    /// <param name="showsAll">Whether the terminal shows every row instead of the worst ones.</param>
    public static Document Of(SurveyReport survey, bool showsAll = false)
    {
        Tone tone = survey.Exit == ExitCode.Held ? Tone.Good : Tone.Bad;
        Block?[] verdict = [new Paragraph(survey.StopSummary, tone), new Paragraph(survey.GateSummary, tone)];
        IEnumerable<string> notes = survey.Variants.SelectMany(variant => variant.Notes);
        return new Document(
            $"Survey of {survey.Scenario}",
            [
                new BlockGroup(verdict) { In = Formats.Files },
                YearlySection.Of(survey.Variants, Formats.Files),
                .. survey.Variants.Select((variant, index) => VariantSection(variant, index, showsAll)),
                new Section("Notes", [.. notes.Distinct().Select(note => new Paragraph(note, Tone.Quiet))])
                {
                    TitleIn = Formats.Files,
                },
                AssumptionView.Section(survey.AssumptionViews, valuesIn: Formats.Files),
                // A terminal shows the end of the output, and a file its start.
                YearlySection.Of(survey.Variants, Formats.Terminal),
                new Section("Verdict", verdict) { In = Formats.Terminal, TitleIn = Formats.None },
            ]
        )
        {
            Kind = "survey",
            Styles = ["report.css", "survey.css"],
        };
    }

    /// <summary>Returns the gate's verdicts, with one suite per variant and one test case per row.</summary>
    public static TestReport Tests(SurveyReport survey) =>
        new(
            survey.Scenario,
            [
                .. survey.Variants.Select(variant => new TestSuite(
                    $"{survey.Scenario} {variant.Label}".TrimEnd(),
                    [
                        .. variant
                            .Rows.Where(_ => survey.Rules.Count > 0 || !survey.ChecksTarget)
                            .Select(TestOf),
                        .. survey.ChecksTarget ? [TestOf(variant.Yearly!)] : Array.Empty<TestCase>(),
                    ]
                )),
            ]
        );

    private static TestCase TestOf(SurveyRow row) =>
        new(
            row.Fault,
            row.Verdict?.Judgement ?? Judgement.Held,
            row.Verdict?.Reason ?? "",
            string.Join('\n', [row.Description, .. row.Notes, row.Command])
        );

    private static TestCase TestOf(YearlyAvailability year) =>
        new(
            SurveyReport.TargetRule,
            year.Verdict,
            $"{year.Worst.Workload}: the downtime per year is {YearlyText.Time(year.Worst.Downtime)}, "
                + $"and {year.Target} allows {YearlyText.Time(year.BudgetSeconds)}",
            string.Join('\n', year.Worst.Gaps.Select(gap => $"{gap.Failure}: {gap.Reason}"))
        );

    private static Section VariantSection(SurveyVariant variant, int index, bool showsAll)
    {
        bool hasLabel = variant.Label.Length > 0;
        int limit = variant.Yearly is null ? RowsShown : RowsShownWithYearly;
        SurveyRow[] shown = [.. variant.Rows.Where((row, rank) => showsAll || IsShown(row, rank, limit))];
        IEnumerable<string> notes =
            from row in shown
            from note in SurveyGrid.NotesOf(row)
            group row.Fault by note into faults
            select $"{string.Join(", ", faults)}: {faults.Key}";
        string? command = variant.IsSkeleton
            ? null
            : variant.Rows[Math.Min(1, variant.Rows.Count - 1)].Command;
        return new Section(
            hasLabel ? variant.Label : "Single failures, worst first",
            [
                new Paragraph(variant.Method, Tone.Quiet),
                new Figure(html => SurveyHeatMap.Write(html, variant)),
                new ReportTable([
                    .. SurveyGrid.Columns(variant, variant.Rows),
                    Column.Text("notes", variant.Rows, row => string.Join("; ", SurveyGrid.NotesOf(row))),
                    Column.Text("command", variant.Rows, row => Cell.Code(row.Command)),
                ])
                {
                    In = Formats.Markdown,
                },
                new ReportTable(SurveyGrid.Columns(variant, shown))
                {
                    In = Formats.Terminal,
                    IfTooWide = NarrowSurveyTable.Of(variant, shown),
                },
                new Section(
                    "Notes",
                    [
                        BulletList.Of(notes, Tone.Doubtful),
                        new Paragraph(DescribeHidden([.. variant.Rows.Except(shown)])),
                        new CodeLine("Repeat a row:", command),
                    ]
                )
                {
                    In = Formats.Terminal,
                    TitleIn = Formats.None,
                },
            ]
        )
        {
            Id = $"variant-{index + 1}",
            TitleIn =
                hasLabel ? Formats.All
                : variant.Yearly is null ? Formats.Html
                : Formats.Files,
        };
    }

    private static bool IsShown(SurveyRow row, int index, int limit) =>
        index == 0
        || row.Status is RowStatus.Invalid or RowStatus.Skeleton
        || (
            row.Status != RowStatus.NotRun
            && (index <= limit || row.Verdict is { Judgement: not Judgement.Held })
        );

    private static string? DescribeHidden(SurveyRow[] hidden)
    {
        int unknown = hidden.Count(row =>
            row is { Status: RowStatus.Measured, IsHarmful: false }
            && row.Cells.Any(cell => cell.Certainty == Certainty.Unknown)
        );
        (int Count, string What)[] groups =
        [
            (
                hidden.Count(row => row is { Status: RowStatus.Measured, IsHarmful: true }),
                "with a smaller effect"
            ),
            (
                hidden.Count(row => row is { Status: RowStatus.Measured, IsHarmful: false }) - unknown,
                "without a visible effect"
            ),
            (unknown, "with an unknown effect"),
            (
                hidden.Count(row => row.Status == RowStatus.NoEffect),
                "not tested because they touched nothing"
            ),
            (hidden.Count(row => row.Status == RowStatus.NotExercised), "not exercised by any request"),
            (hidden.Count(row => row.Status == RowStatus.NotRun), "not run"),
        ];
        IEnumerable<string> parts = groups
            .Where(one => one.Count > 0)
            .Select(one => $"{one.Count} {one.What}");
        return hidden.Length == 0 ? null : $"{hidden.Length} more with --all: {string.Join(", ", parts)}.";
    }
}
