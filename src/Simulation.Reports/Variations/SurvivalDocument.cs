using Simulation.Kernel.Time;
using Simulation.Reports.Documents;
using Simulation.Results.Running;

namespace Simulation.Reports.Variations;

/// <summary>A passing layout as a report lists it.</summary>
/// <param name="Index">Its position in the report, which gives its letter and its colour.</param>
internal sealed record ListedLayout(int Index, string Design, PassingChange Change)
{
    public string Letter => Index < 26 ? $"{(char)('A' + Index)}" : $"{Index + 1}";

    /// <summary>The smallest layout of the design in which the tiers share their nodes, or null.</summary>
    public PassingChange? Shared { get; init; }

    public LayoutFigures Figures => Change.Figures!;

    public static string Format(double? nanoseconds) =>
        Reports.Figures.Length(nanoseconds is { } value ? new SimDuration((long)value) : null);
}

/// <summary>Describes the layouts that survive the loss of a place, for all formats.</summary>
internal sealed class SurvivalDocument(VariationReport report, SurvivalReport survival, bool showsAll)
{
    private const int AddedNodesMax = 3;

    /// <summary>Returns the document.</summary>
    /// <param name="showsAll">Whether to list each layout that was ruled out.</param>
    public static Document Of(VariationReport report, SurvivalReport survival, bool showsAll) =>
        new SurvivalDocument(report, survival, showsAll).ToDocument();

    /// <summary>Returns the layouts on shared nodes that a layout with separate servers mentions in one line.</summary>
    private static IEnumerable<PassingChange> SharedBeside(VariedDesign design, PassingChange separate) =>
        design.PassesWith.Where(one =>
            separate.Figures!.Tiers.Count > 1
            && one.Figures!.Tiers.Count == 1
            && (separate.IsAnswer || !one.IsAnswer)
        );

    private static Block[] ReasonOf(RuledOutLayout layout, string title, Formats repeatIn) =>
        VariationDocument.Titled(
            [title],
            [
                new Paragraph(
                    Prose.Sentence(layout.Reason)
                        + (
                            layout.Component is { } component
                                ? $" The requests fail or wait at {component}."
                                : ""
                        )
                ),
                new CodeLine("Repeat:", layout.Repeat) { In = repeatIn },
            ]
        );

    private static string DescribeRepeat(LayoutFigures figures) =>
        figures switch
        {
            { RepeatedCaveat: { } condition } => $"It fails {condition}.",
            { WorstRto: > 0 } =>
                $"It needs {ListedLayout.Format(figures.WorstRto)} to recover {figures.WorstFailure}.",
            _ => $"Its requests are slowest {figures.WorstFailure}.",
        };

    private static string DescribeShared(PassingChange shared) =>
        $"On shared nodes: {shared.Description}"
        + (shared.Figures!.Cost is { } cost ? $", for {Figures.Amount(cost.Month)} a month" : "")
        + (shared.Caveats is [var first, ..] ? $". {Prose.Sentence(first.Text)}" : ".");

    private static IEnumerable<Block> NotesOf(LayoutFigures figures)
    {
        if (figures.Yearly is { Verdict: Judgement.Failed } year)
        {
            yield return new Paragraph($"It misses the yearly target of {year.Target}.");
        }

        if (figures.UnbilledNodes.Count > 0)
        {
            yield return new Paragraph(
                $"It also uses {Prose.List(figures.UnbilledNodes, AddedNodesMax)}. "
                    + "Such nodes are not counted or billed, and fail only with their place.",
                Tone.Doubtful
            );
        }

        if (figures is { Cost: null, Traffic: not null })
        {
            yield return new Paragraph(
                "A managed product has no cost here, because its provider does not bill by the node.",
                Tone.Quiet
            );
        }

        foreach (string warning in figures.Warnings)
        {
            yield return new Paragraph($"Note: {warning.TrimEnd('.')}.", Tone.Quiet);
        }
    }

    private Document ToDocument()
    {
        ListedLayout[] listed =
        [
            .. report
                .Designs.SelectMany(
                    design =>
                        design.PassesWith.Except(
                            design.PassesWith.SelectMany(one => SharedBeside(design, one))
                        ),
                    (design, change) => (Design: design, Change: change)
                )
                .OrderBy(one => (one.Change.Caveats.Count > 0, one.Change.Figures!.NodeCount))
                .Select(
                    (one, index) =>
                        new ListedLayout(index, one.Design.Name, one.Change)
                        {
                            Shared = SharedBeside(one.Design, one.Change).FirstOrDefault(),
                        }
                ),
        ];
        ListedLayout[] sound = Array.FindAll(listed, one => one.Change.IsAnswer);
        return new(
            $"Layouts of {report.Scenario} that survive the loss of any one {survival.Level}",
            [
                new Paragraph(
                    report.StopReason is { } reason ? $"Incomplete: {reason}." : null,
                    Tone.Doubtful
                ),
                RequirementsOf(survival),
                new Paragraph(
                    survival.LeftOut.Count == 0
                        ? null
                        : "Left out of the loss trials, and tested only with the file's own faults and times: "
                            + $"{string.Join("; ", survival.LeftOut)}.",
                    Tone.Doubtful
                ),
                new Section(
                    "Passes with",
                    sound is [] ? NonePasses() : [.. Overview(sound), .. sound.Select(DetailsOf)]
                ),
                new Section("Passes, but", [.. listed.Except(sound).Select(DetailsOf)]),
                WhyNotSmaller(listed),
                WhyNot(sound),
                new Section("Tried", [new Paragraph(Tried())]),
            ]
        )
        {
            Kind = "vary",
            Styles = ["report.css", "vary.css"],
        };
    }

    private string Name(string design, string layout) =>
        report.Designs.Count > 1 ? $"{design}: {layout}" : layout;

    /// <summary>The table of its tiers already shows a single layout with separate servers.</summary>
    private Block?[] Overview(ListedLayout[] layouts) =>
        layouts is [{ Figures: { Tiers.Count: > 1, Yearly: null } }]
            ? []
            :
            [
                layouts.Length > 1
                    ? new Figure(html => LayoutChart.Write(html, layouts, survival.LatencyLabel))
                    : null,
                LayoutTables.Overview(layouts, survival),
                LeaderNote(layouts.Select(one => one.Figures)),
            ];

    private static Paragraph LeaderNote(IEnumerable<LayoutFigures> layouts) =>
        new(
            layouts.Any(one => one.Sites.Any(site => site.LeaderCount > 0))
                ? "A place with * has a leader."
                : null,
            Tone.Quiet
        );

    private Section DetailsOf(ListedLayout layout)
    {
        LayoutFigures figures = layout.Figures;
        Block[] tiers = figures.Tiers.Count > 1 ? [LayoutTables.Tiers(figures), LeaderNote([figures])] : [];
        return new(
            $"{layout.Letter}{(report.Designs.Count > 1 ? $" {layout.Design}" : "")}: {layout.Change.Description}",
            [
                .. layout.Change.Caveats.Select(caveat => new Paragraph(
                    Prose.Sentence(caveat.Text),
                    Tone.Doubtful
                )),
                .. tiers,
                LayoutTables.Losses(figures.Losses),
                .. NotesOf(figures),
                new Paragraph(DescribeRepeat(figures)),
                new CodeLine("Repeat:", layout.Change.Repeat)
                {
                    In = layout.Change.IsAnswer ? Formats.Full : Formats.All,
                },
                .. YamlOf(figures),
                new Paragraph(layout.Shared is { } shared ? DescribeShared(shared) : null),
            ]
        );
    }

    private static Block[] YamlOf(LayoutFigures figures) =>
        figures switch
        {
            { Design: [] } => [new Paragraph("The file already has this layout.")],
            { DesignName: { } name } =>
            [
                new Paragraph($"Add these keys to the design '{name}':"),
                new Listing(figures.Design),
            ],
            _ =>
            [
                new Paragraph("Paste this at the end of the file:"),
                new Listing(["designs:", "  sized:", .. figures.Design.Select(line => $"    {line}")])
                {
                    IsFlush = true,
                },
            ],
        };

    private Section WhyNotSmaller(ListedLayout[] listed)
    {
        ListedLayout[] sized = Array.FindAll(listed, one =>
            one.Figures.Tiers.Any(tier => tier.Smaller is not null)
        );
        IEnumerable<Block> entries =
            from layout in sized
            from tier in layout.Figures.Tiers.OrderByDescending(one => one.NodeCount)
            where tier.Smaller is not null
            group tier by (
                layout.Letter,
                tier.Smaller!.Description,
                tier.Smaller.Reason,
                tier.Smaller.Repeat
            ) into alike
            let names = Prose.List(alike.Select(one => one.Name))
            let title = $"{(listed.Length > 1 ? alike.Key.Letter : "")} {names}: {alike.Key.Description}"
            from block in ReasonOf(alike.First().Smaller!, title.TrimStart(), Formats.Full)
            select block;
        Paragraph limit = new(
            sized.Any(one => one.Figures.Tiers.Count > 1)
                ? "Each tier is minimal, given the others. That does not prove that the total is."
                : null,
            Tone.Quiet
        );
        return new("Why not smaller?", [.. entries, limit]) { Id = "why-not-smaller" };
    }

    /// <summary>The reasons against shared nodes do not matter to a design whose tiers were sized.</summary>
    private Section WhyNot(ListedLayout[] sound)
    {
        IEnumerable<RuledOutLayout> layouts = showsAll
            ? from design in report.Designs
            from one in design.Dropped
            select survival.WhyNot.FirstOrDefault(shown =>
                shown.Design == design.Name && shown.Changes.SequenceEqual(one.Changes)
            ) ?? new RuledOutLayout(design.Name, one.Description!, one.Changes, one.Reason)
            : survival.WhyNot.Where(one =>
                !sound.Any(listed =>
                    listed.Design == one.Design && listed.Figures.Tiers.Any(tier => tier.Smaller is not null)
                )
            );
        Formats repeatIn = report.Designs.Any(one => one.PassesWith.Count > 0) ? Formats.Full : Formats.All;
        return new(
            "Why not these?",
            [.. layouts.SelectMany(one => ReasonOf(one, Name(one.Design, one.Description), repeatIn))]
        )
        {
            Id = "why-not",
        };
    }

    private Block?[] NonePasses()
    {
        (string Design, NearMiss Miss)[] misses =
        [
            .. report.Designs.SelectMany(
                one => one.Undecided.Concat(one.PassesWithout),
                (design, miss) => (design.Name, miss)
            ),
        ];
        bool isUndecided = report.Designs.Any(one => one.Undecided.Count > 0);
        int runCount = report.Designs.Sum(one => one.LayoutsTried);
        string none =
            report.Designs.Any(one => one.PassesWith.Count > 0) ? "None without a caveat."
            : report.StopReason is not null ? "None so far."
            : runCount == 0 ? "None. No layout is valid."
            : $"None of the {Figures.Some(runCount, "layout")} that ran.";
        string why = misses.Length switch
        {
            0 => "",
            _ when isUndecided => " One lacks only a verdict:",
            1 => " One passes without this expectation:",
            _ => $" {misses.Length} expectations conflict:",
        };
        return
        [
            new Paragraph(none + why),
            .. misses.SelectMany(one =>
                VariationDocument.Titled(
                    [$"{(isUndecided ? "no verdict on" : "without")} {one.Miss.Failed.Name}"],
                    [
                        new Paragraph(Name(one.Design, one.Miss.Description!)),
                        new Paragraph(Prose.Sentence(one.Miss.Reason!), Tone.Doubtful),
                    ]
                )
            ),
            .. report.Designs.Select(one => one.Limit).OfType<LimitingComponent>().SelectMany(DescribeLimit),
        ];
    }

    private Block[] DescribeLimit(LimitingComponent limit) =>
        ReasonOf(
            limit.Layout with
            {
                Component = null,
            },
            Name(limit.Layout.Design, $"{limit.Name} cannot carry the load")
                + (
                    limit.Servers is { } count
                        ? $" on {Figures.Some(count, "server")}, the largest size that was tried"
                        : ""
                ),
            Formats.Full
        );

    private string Tried()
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
            + "other homes, cheaper sites, more than three sites, larger servers, witnesses, timeouts "
            + "and pairs of settings.";
    }

    private static LabelledLines RequirementsOf(SurvivalReport survival) =>
        new([
            new("Expect", string.Join("; ", survival.Expectations)),
            .. LabelledLine.Under(
                "Assumed",
                survival.AssumedOutageMax is { } limit
                    ?
                    [
                        $"an outage ends within about {Figures.Length(limit)}; expect 'rto' to set another limit",
                    ]
                    : []
            ),
        ]);
}
