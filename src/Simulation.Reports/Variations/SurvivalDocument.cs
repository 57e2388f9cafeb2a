using Simulation.Kernel.Time;
using Simulation.Reports.Documents;
using Simulation.Reports.Surveys;
using Simulation.Reports.Terminal;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Variations;

/// <summary>A passing layout as a report lists it.</summary>
/// <param name="Index">Its position in the report, which gives its letter and its colour.</param>
internal sealed record ListedLayout(int Index, string Design, PassingChange Change)
{
    public string Letter => Index < 26 ? $"{(char)('A' + Index)}" : $"{Index + 1}";

    public LayoutFigures Figures => Change.Figures!;

    public static string Format(double? nanoseconds) =>
        Reports.Figures.Length(nanoseconds is { } value ? new SimDuration((long)value) : null);
}

/// <summary>Describes the layouts that survive the loss of a place, for all formats.</summary>
internal static class SurvivalDocument
{
    private const int NameWidthMin = 14;
    private const int AddedNodesMax = 3;

    /// <summary>Returns the document.</summary>
    /// <param name="showsAll">Whether to list each layout that was ruled out.</param>
    public static Document Of(VariationReport report, SurvivalReport survival, bool showsAll)
    {
        ListedLayout[] listed =
        [
            .. report
                .Designs.SelectMany(
                    design => design.PassesWith,
                    (design, change) => (design.Name, Change: change)
                )
                .OrderBy(one => (one.Change.Caveats.Count > 0, one.Change.Figures!.NodeCount))
                .Select((one, index) => new ListedLayout(index, one.Name, one.Change)),
        ];
        ListedLayout[] sound = Array.FindAll(listed, one => one.Change.IsAnswer);
        string Name(string design, string layout) =>
            report.Designs.Count > 1 ? $"{design}: {layout}" : layout;
        Block[] Describe(ListedLayout one) => DetailsOf(one, Name(one.Design, one.Change.Description!));
        return new(
            $"Layouts of {report.Scenario} that survive the loss of any one {survival.Level}",
            [
                new Paragraph(
                    report.StopReason is { } reason ? $"Incomplete: {reason}." : null,
                    Tone.Doubtful
                ),
                new LabelledLines([new("Expect", string.Join("; ", survival.Expectations))]),
                new Paragraph(
                    "System shows the best layout of each design, or the design as written if no layout passes.",
                    Tone.Quiet
                ),
                new Section(
                    "Passes with",
                    sound is []
                        ? NonePasses(report, Name)
                        : [.. Overview(sound, survival), .. sound.SelectMany(Describe)]
                ),
                new Section("Passes, but", [.. listed.Except(sound).SelectMany(Describe)]),
                WhyNot(showsAll ? AllRuledOut(report) : survival.WhyNot, Name),
                new Section("Tried", [new Paragraph(Tried(report, showsAll))]),
            ]
        )
        {
            Kind = "vary",
            Styles = ["report.css", "vary.css"],
        };
    }

    private static Block[] DetailsOf(ListedLayout layout, string name) =>
        VariationDocument.Titled(
            [$"{layout.Letter} {name}"],
            [
                .. layout.Change.Caveats.Select(caveat => new Paragraph(
                    Prose.Sentence(caveat.Text),
                    Tone.Doubtful
                )),
                new Paragraph(DescribeTrials(layout.Figures)),
                new Paragraph(DescribeAddedNodes(layout.Figures), Tone.Doubtful),
                new CodeLine("Repeat:", layout.Change.Repeat),
            ]
        );

    private static IEnumerable<RuledOutLayout> AllRuledOut(VariationReport report) =>
        from design in report.Designs
        from one in design.Dropped
        select new RuledOutLayout(design.Name, one.Description!, one.Changes, one.Reason);

    private static Section WhyNot(IEnumerable<RuledOutLayout> layouts, Func<string, string, string> name)
    {
        IEnumerable<Block> entries = layouts.SelectMany(one =>
            VariationDocument.Titled(
                [name(one.Design, one.Description)],
                [new Paragraph(Prose.Sentence(one.Reason))]
            )
        );
        return new("Why not these?", [.. entries]) { Id = "why-not" };
    }

    private static Block[] Overview(ListedLayout[] layouts, SurvivalReport survival)
    {
        bool hasLeaders = layouts.Any(one => one.Figures.Sites.Any(site => site.LeaderCount > 0));
        bool hasCost = Array.Exists(layouts, one => one.Figures.Cost is not null);
        return
        [
            new Figure(html => LayoutChart.Write(html, layouts, survival.LatencyLabel)),
            TableOf(layouts, survival.LatencyLabel),
            new Paragraph(hasLeaders ? "A site with * has a leader." : null, Tone.Quiet)
            {
                In = Formats.Terminal,
            },
            new Paragraph(hasLeaders ? "Each mark is a node, and \u2605 has a leader." : null, Tone.Quiet)
            {
                In = Formats.Files,
            },
            new Paragraph(
                hasCost && Array.Exists(layouts, one => one.Figures.Cost is null)
                    ? "A managed product has no cost here, because its provider does not bill by the node."
                    : null,
                Tone.Quiet
            ),
        ];
    }

    private static ReportTable TableOf(ListedLayout[] layouts, string latencyLabel)
    {
        Column Known(string heading, Func<LayoutFigures, Cell?> cell) =>
            Column
                .Numbers(heading, layouts, one => cell(one.Figures) ?? Figures.Nothing)
                .If(Array.Exists(layouts, one => cell(one.Figures) is not null));
        static Cell? Duration(double? value) => value is null ? null : new(ListedLayout.Format(value));
        static Cell? Downtime(LayoutFigures figures) =>
            figures.Yearly is { } year
                ? Cell.BadIf(year.Verdict == Judgement.Failed, YearlyText.Time(year.Worst.Downtime))
                : null;

        IEnumerable<SiteNodes> sites = layouts
            .SelectMany(one => one.Figures.Sites)
            .DistinctBy(site => site.Region, StringComparer.Ordinal);
        return new([
            Column.Names("design", layouts, one => $"{one.Letter} {one.Design}") with
            {
                WrapWidth = NameWidthMin,
            },
            Column.Text("setting", layouts, one => Cell.Code(one.Figures.Setting ?? "")) with
            {
                In = Array.Exists(layouts, one => one.Figures.Setting is not null)
                    ? Formats.Files
                    : Formats.None,
            },
            .. sites.SelectMany(site => ColumnsOf(site, layouts)),
            Known("cost per\nmonth", one => one.Cost is { } cost ? new(Figures.Amount(cost.Month)) : null),
            Known(latencyLabel.Replace(' ', '\n'), one => Duration(one.Latency)),
            Known("worst\nRTO", one => Duration(one.WorstRto)),
            Known("downtime\nper year", Downtime),
        ]);
    }

    /// <summary>Returns a site's nodes as a number for the terminal, and as one mark each for a page.</summary>
    private static Column[] ColumnsOf(SiteNodes site, ListedLayout[] layouts)
    {
        Column Of(Formats formats, Func<SiteNodes, string> format) =>
            Column.Text(
                $"{site.Region}\n{site.Cloud}".TrimEnd(),
                layouts,
                one =>
                    one.Figures.Sites.Where(own => own.Region == site.Region)
                        .Select(format)
                        .FirstOrDefault(Figures.Nothing)
            ) with
            {
                In = formats,
                Label = site.Cloud.Length == 0 ? site.Region : $"{site.Region} ({site.Cloud})",
            };
        return
        [
            Of(Formats.Terminal, nodes => $"{nodes.Count}{(nodes.LeaderCount > 0 ? "*" : "")}"),
            Of(
                Formats.Files,
                nodes =>
                    new string('\u2605', nodes.LeaderCount)
                    + new string('\u25cf', nodes.Count - nodes.LeaderCount)
            ),
        ];
    }

    private static string DescribeTrials(LayoutFigures figures) =>
        $"Passed {Figures.Some(figures.TrialCount, "trial")}."
        + (
            figures.WorstRto > 0
                ? $" It needs {ListedLayout.Format(figures.WorstRto)} to recover {figures.WorstFailure}."
                : ""
        )
        + (
            figures.Yearly is { Verdict: Judgement.Failed } year
                ? $" It misses the yearly target of {year.Target}."
                : ""
        );

    private static string? DescribeAddedNodes(LayoutFigures figures) =>
        figures.AddedNodes is []
            ? null
            : $"It also uses {Prose.List(figures.AddedNodes, AddedNodesMax)}. "
                + "Such nodes are not counted or billed, and fail only with their place.";

    private static Block[] NonePasses(VariationReport report, Func<string, string, string> name)
    {
        (string Design, NearMiss Miss)[] misses =
        [
            .. report.Designs.SelectMany(one => one.PassesWithout, (design, miss) => (design.Name, miss)),
        ];
        int runCount = report.Designs.Sum(one => one.LayoutsTried);
        string none =
            report.Designs.Any(one => one.PassesWith.Count > 0) ? "None without a caveat."
            : report.StopReason is not null ? "None so far."
            : runCount == 0 ? "None. No layout is valid."
            : $"None of the {Figures.Some(runCount, "layout")} that ran.";
        string why = misses.Length switch
        {
            0 => "",
            1 => " One passes without this expectation:",
            _ => $" {misses.Length} expectations conflict:",
        };
        return
        [
            new Paragraph(none + why),
            .. misses.SelectMany(one =>
                VariationDocument.Titled(
                    [$"without {one.Miss.Failed.Name}"],
                    [
                        new Paragraph(name(one.Design, one.Miss.Description!)),
                        new Paragraph(Prose.Sentence(one.Miss.Reason!), Tone.Doubtful),
                    ]
                )
            ),
        ];
    }

    private static string Tried(VariationReport report, bool showsAll)
    {
        int invalid = report.Designs.Sum(design => design.Dropped.Count(one => one.Kind == DropKind.Invalid));
        int undecided = report.Designs.Sum(design =>
            design.Dropped.Count(one => one.Kind is DropKind.Unknown or DropKind.NotJudged)
        );
        return $"Layouts that ran: {report.Designs.Sum(one => one.LayoutsTried)}. "
            + (undecided > 0 ? $"Without a verdict: {undecided}. " : "")
            + (invalid > 0 ? $"Invalid: {invalid}. " : "")
            + (showsAll || report.Designs.All(one => one.Dropped is []) ? "" : "Add -v to list them. ")
            + "Not tried: "
            + (report.Designs.Any(one => one.ReachedRunLimit) ? "further layouts (see --max-runs), " : "")
            + "other homes, cheaper sites, more than three sites or three nodes in one, separate nodes for components, "
            + "witnesses, timeouts and pairs of settings.";
    }
}
