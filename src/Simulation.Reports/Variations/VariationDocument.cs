using Simulation.Reports.Documents;
using Simulation.Results.Running;

namespace Simulation.Reports.Variations;

/// <summary>Describes a variation report for all formats.</summary>
internal static class VariationDocument
{
    /// <summary>The number of changes or settings that the first screen shows.</summary>
    private const int BriefCount = 5;
    private const int BriefLayoutCount = 4;
    private const int BriefPriceCount = 3;
    private const int KeyWidthMin = 24;

    /// <summary>Returns the document.</summary>
    /// <param name="showsAll">Whether to show all results, and each dropped change with its reason.</param>
    public static Document Of(VariationReport report, bool showsAll) =>
        report.Survival is { } survival
            ? SurvivalDocument.Of(report, survival, showsAll)
            : OfSettings(report, showsAll);

    /// <summary>Returns blocks under a title. The terminal prints each part of the title on a separate line.</summary>
    public static Block[] Titled(string[] parts, Block[] details)
    {
        string title = string.Join(" and ", parts);
        return
        [
            .. parts.Select(
                (part, index) =>
                    new Paragraph(index == 0 ? part : $"and {part}", Tone.Strong) { In = Formats.Terminal }
            ),
            new Details(title, details) { In = Formats.Terminal },
            new Section(title, details) { In = Formats.Files },
        ];
    }

    private static Document OfSettings(VariationReport report, bool showsAll) =>
        new(
            $"Settings that decide {report.Scenario}",
            [
                new Paragraph(
                    report.StopReason is { } reason ? $"Incomplete: {reason}." : null,
                    Tone.Doubtful
                ),
                .. report.Designs is [var only]
                    ? SectionsOf(only, showsAll)
                    : report.Designs.Select(
                        (one, index) =>
                            new Section(one.Name, SectionsOf(one, showsAll)) { Id = $"design-{index + 1}" }
                    ),
            ]
        )
        {
            Kind = "vary",
            Styles = ["report.css", "vary.css"],
        };

    private static Section[] SectionsOf(VariedDesign design, bool showsAll)
    {
        if (design.Exit is not { } exit)
        {
            return [new("As written", [new Paragraph("The design did not run.", Tone.Doubtful)])];
        }

        PassingChange[][] merged =
        [
            .. design.PassesWith.GroupBy(OutcomeOf, (_, same) => same.ToArray(), StringComparer.Ordinal),
        ];

        // Layouts have a separate limit, so that they push no setting off the screen.
        IEnumerable<PassingChange[]> brief = merged
            .Where(one => !one[0].IsLayout)
            .Take(BriefCount)
            .Concat(merged.Where(one => one[0].IsLayout).Take(BriefLayoutCount));
        PassingChange[][] shown = showsAll ? merged : [.. merged.Intersect(brief)];
        Block?[] Changes(bool hasCaveats) =>
            [
                .. shown
                    .Where(one => (one[0].Caveats.Count > 0) == hasCaveats)
                    .SelectMany(one => Describe(one, showsAll)),
            ];

        return
        [
            new("As written", [.. AsWritten(design, exit)]),
            new(
                "Passes this scenario with",
                exit != ExitCode.Held && !design.PassesWith.Any(one => one.IsAnswer)
                    ? NonePasses(design)
                    : Changes(hasCaveats: false)
            ),
            new("Passes, but", Changes(hasCaveats: true)),
            new("Depends on", [.. DependsOn(design, showsAll)])
            {
                Subtitle = "one default or rate at a time, halved and doubled",
            },
            new(
                "Tried",
                [
                    new Paragraph(Tried(design, merged.Length - shown.Length)),
                    BulletList.Of(
                        from one in design.Dropped
                        where showsAll || one.Kind == DropKind.NotJudged
                        orderby one.Kind == DropKind.Invalid
                        select $"{string.Join(" and ", one.Changes)} ({one.Reason})",
                        Tone.Quiet
                    ) with
                    {
                        TerminalItemsMax = showsAll ? int.MaxValue : BriefCount,
                    },
                ]
            ),
        ];
    }

    private static IEnumerable<Block> AsWritten(VariedDesign design, ExitCode exit)
    {
        foreach (CheckResult check in design.Checks.Where(one => one.Judgement != Judgement.Held))
        {
            yield return new Notice(
                VerdictOf(check.Judgement == Judgement.Failed ? ExitCode.Failed : ExitCode.Unknown),
                [check.ToString()],
                []
            );
        }

        if (exit is not (ExitCode.Failed or ExitCode.Unknown))
        {
            yield return new Paragraph(Prose.Sentence(Verdicts.Meaning(exit, design.Checks.Count > 0)));
        }

        if (design.DissentingSeeds is { Count: > 0 } seeds)
        {
            string others = Prose.List(seeds.Select(one => $"{one}"));
            yield return new Paragraph(
                $"That is the result of seed {design.Seed}. "
                    + (
                        exit == ExitCode.Held
                            ? $"It does not pass with seed {others}. To search, add --seed {seeds[0]}."
                            : $"The verdict differs with seed {others}."
                    ),
                Tone.Doubtful
            );
        }
    }

    private static Block?[] NonePasses(VariedDesign design)
    {
        int unchallenged = design.Dropped.Count(one => one.Kind == DropKind.NotChallenged);
        string why =
            design.PassesWith.Count > 0 ? "None without a caveat."
            : unchallenged > 0
                ? $"None so far. {Figures.Some(unchallenged, "change")} passed once, but the search "
                    + "ended before its trials."
            : "None of the changes that were tried.";
        if (design.PassesWithout.Count == 0)
        {
            return [new Paragraph(why)];
        }

        return
        [
            new Paragraph($"{why} {design.PassesWithout.Count} expectations conflict:"),
            BulletList.Of(design.PassesWithout.Select(one => one.Sentence)),
        ];
    }

    private static Cell VerdictOf(ExitCode exit) =>
        exit switch
        {
            ExitCode.Held => new("PASS", Tone.Good),
            ExitCode.Failed => new("FAIL", Tone.Bad),
            _ => new("UNKNOWN", Tone.Doubtful),
        };

    /// <summary>Returns a string that is equal for the values of one setting that would be printed alike.</summary>
    private static string OutcomeOf(PassingChange change) =>
        string.Join(
            '\n',
            [
                .. change.Changes.SkipLast(1).Select(one => one.ToString()),
                change.Description ?? change.Changes[^1].Path,
                .. change.Caveats.Select(one => one.Text),
                .. change.Prices.Select(one => one.ToString()),
            ]
        );

    private static Block[] Describe(PassingChange[] alike, bool showsAll)
    {
        PassingChange first = alike[0];
        string others =
            alike.Length == 1
                ? ""
                : $" (or {string.Join(", ", alike.Skip(1).Select(one => one.Changes[^1].Value))})";
        int hidden = showsAll ? 0 : Math.Max(0, first.Prices.Count - BriefPriceCount);
        string price =
            first.Prices.Count == 0
                ? "none that was measured"
                : string.Join("; ", first.Prices.SkipLast(hidden))
                    + (hidden > 0 ? $"; {hidden} more with -v" : "");
        string[] title = first.Description is { } words
            ? [words]
            : [.. first.Changes.Select(one => $"{one}")];
        title[^1] += others;
        Block[] details =
        [
            .. first.Caveats.Select(one => new Paragraph(Prose.Sentence(one.Text), Tone.Doubtful)),
            new Paragraph(first is { Caveats.Count: > 0, Prices.Count: 0 } ? null : $"Price: {price}"),
            new CodeLine("Repeat:", first.Repeat),
        ];
        return Titled(title, details);
    }

    private static IEnumerable<Block> DependsOn(VariedDesign design, bool showsAll)
    {
        if (design.DependsOn.Count == 0)
        {
            yield return new Paragraph(
                design.DefaultsTried == 0 ? "No default was tried." : "None of the defaults that were tried."
            );
        }

        yield return new Figure(html => TornadoChart.Write(html, design.DependsOn));
        foreach (ReportTable table in TablesOf(design.DependsOn))
        {
            yield return table with
            {
                In = Formats.Files,
            };
        }

        Dependency[] scaled = [.. design.DependsOn.Where(one => !one.HasAlternative)];
        int hidden = showsAll ? 0 : Math.Max(0, scaled.Length - BriefCount);
        foreach (ReportTable table in TablesOf(design.DependsOn.Except(scaled.TakeLast(hidden))))
        {
            yield return table with
            {
                In = Formats.Terminal,
            };
        }

        yield return new Paragraph(hidden == 0 ? null : $"Add -v for {hidden} more.", Tone.Quiet)
        {
            In = Formats.Terminal,
        };
    }

    /// <summary>Returns a table of the scaled settings, and one of those with an alternative.</summary>
    private static IEnumerable<ReportTable> TablesOf(IEnumerable<Dependency> dependencies) =>
        dependencies
            .GroupBy(one => one.HasAlternative)
            .OrderBy(kind => kind.Key)
            .Select(kind =>
                TableOf(
                    kind,
                    kind.Key ? [null, "as written", "alternative"] : ["half", "as written", "double"]
                )
            );

    /// <summary>Returns a table with a column for each point.</summary>
    /// <param name="headings">The heading of each point, or null to leave it out.</param>
    private static ReportTable TableOf(IEnumerable<Dependency> dependencies, string?[] headings)
    {
        Cell[][] rows = [.. dependencies.SelectMany(RowsOf)];
        return new([
            Column.Text("setting", rows, row => row[0]) with
            {
                WrapWidth = KeyWidthMin,
            },
            .. headings
                .Append("over the seeds")
                .Index()
                .Where(one => one.Item is not null)
                .Select(one => Column.Numbers(one.Item!, rows, row => row[one.Index + 1])),
        ]);
    }

    private static IEnumerable<Cell[]> RowsOf(Dependency dependency)
    {
        yield return
        [
            new(dependency.Path, Tone.Strong),
            .. dependency.Points.Select(one => new Cell(one?.Value ?? Figures.Nothing, Tone.Strong)),
            "",
        ];
        if (dependency.ChangesVerdict)
        {
            yield return
            [
                "  verdict",
                .. dependency.Points.Select(one => one is null ? Figures.Nothing : VerdictOf(one.Exit)),
                "",
            ];
        }

        foreach (MovedMetric metric in dependency.Metrics)
        {
            yield return
            [
                "  " + metric.Name,
                .. metric.Values.Select(metric.Format),
                new(metric.SeedRange, Tone.Quiet),
            ];
        }
    }

    private static string Tried(VariedDesign design, int hidden)
    {
        string layouts = design.LayoutsTried == 0 ? "" : $", {Figures.Some(design.LayoutsTried, "layout")}";
        bool needsSite = design.LayoutsTried > 0 && !design.PassesWith.Any(one => one.IsAnswer);
        return (design.Exit == ExitCode.Held ? "" : $"{Figures.Some(design.Tried, "change")}{layouts} and ")
            + $"{Figures.Some(design.DefaultsTried, "default")}. Not tried: "
            + (
                design.ReachedRunLimit
                    ? $"further {(design.IsSearchComplete ? "pairs" : "changes")} (see --max-runs), "
                    : ""
            )
            + (design.AreDefaultsComplete ? "" : "further defaults, ")
            + (design.LayoutsTried == 0 ? "more nodes, placement, " : "further layouts, ")
            + "other products and scripts."
            + (
                needsSite
                    ? " To offer another site, add a region with 'nodes: 0'. "
                        + "--survive also combines layouts with settings."
                    : ""
            )
            + (hidden > 0 ? $" Add -v for {Figures.Some(hidden, "more passing change")}." : "");
    }
}
