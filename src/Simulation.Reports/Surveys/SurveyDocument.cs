using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Results.Running;

namespace Simulation.Reports.Surveys;

/// <summary>Describes a survey for all formats.</summary>
internal static class SurveyDocument
{
    /// <summary>The number of notes below the summary.</summary>
    private const int NotesShown = 8;

    /// <summary>Returns the document.</summary>
    /// <param name="showsAll">Whether the terminal shows every row and workload instead of the summary.</param>
    public static Document Of(SurveyReport survey, bool showsAll = false)
    {
        Tone tone = survey.Exit == ExitCode.Held ? Tone.Good : Tone.Bad;
        Block?[] verdict = [new Paragraph(survey.StopSummary, tone), new Paragraph(survey.GateSummary, tone)];
        IEnumerable<string> notes = SurveyScreen
            .LegendOf(survey.Rows)
            .Concat(survey.Variants.SelectMany(variant => variant.Notes));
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
        bool hasSummary = !variant.IsSkeleton && variant.Workloads.Count > 0;
        bool isBrief = hasSummary && !showsAll;
        SurveyRow[] rows = SurveyScreen.InOrder(variant);
        SurveyRow[] listed = isBrief
            ? Array.FindAll(rows, row => row.Verdict is { Judgement: not Judgement.Held })
            : rows;
        return new Section(
            hasLabel ? variant.Label : "Single failures",
            [
                new Paragraph(variant.Method, Tone.Quiet),
                new BlockGroup(hasSummary ? [.. SurveyScreen.Of(variant)] : [])
                {
                    In = isBrief ? Formats.All : Formats.Files,
                },
                new Figure(html => SurveyHeatMap.Write(html, variant)),
                new ReportTable([
                    .. SurveyGrid.Columns(variant, rows),
                    Column.Text("notes", rows, row => string.Join("; ", SurveyGrid.NotesOf(row))),
                    Column.Text("command", rows, row => Cell.Code(row.Command)),
                ])
                {
                    In = Formats.Markdown,
                },
                isBrief && listed is not []
                    ? new Caption("Faults that do not pass --fail-on") { In = Formats.Terminal }
                    : null,
                new ReportTable(SurveyGrid.Columns(variant, listed))
                {
                    In = Formats.Terminal,
                    IfTooWide = NarrowSurveyTable.Of(variant, listed),
                },
                RowNotes(variant, rows, isBrief),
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

    private static Section RowNotes(SurveyVariant variant, SurveyRow[] inOrder, bool isBrief)
    {
        // The summary has no column for what follows a repair.
        IEnumerable<string> NotesOf(SurveyRow row) =>
            SurveyGrid
                .NotesOf(row)
                .Concat(
                    from cell in row.Cells
                    where
                        isBrief
                        && cell.AfterRepair.Length > 0
                        && cell.Effects.Any(one => one.ClientRecovery is { IsComplete: false })
                    select $"{cell.Workload} has not recovered after the repair; raise --recover-for to wait longer"
                );

        IEnumerable<string> notes =
            from row in variant.Rows.OrderBy(row => row.Verdict is not { Judgement: not Judgement.Held })
            from note in NotesOf(row)
            group row.Fault by note into faults
            select $"{Prose.List(faults, isBrief ? 3 : int.MaxValue)}: {faults.Key}";
        return new Section(
            "Notes",
            [
                BulletList.Of(notes, Tone.Doubtful) with
                {
                    TerminalItemsMax = isBrief ? NotesShown : int.MaxValue,
                },
                new Paragraph(isBrief ? "--all lists every fault and workload." : null, Tone.Quiet),
                new CodeLine(
                    "Repeat a row:",
                    variant.IsSkeleton ? null : inOrder[Math.Min(1, inOrder.Length - 1)].Command
                ),
            ]
        )
        {
            In = Formats.Terminal,
            TitleIn = Formats.None,
        };
    }
}
