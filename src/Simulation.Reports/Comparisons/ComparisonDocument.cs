using System.Globalization;
using Simulation.Reports.Documents;
using Simulation.Results.Problems;

namespace Simulation.Reports.Comparisons;

/// <summary>Describes comparisons for all formats.</summary>
internal static class ComparisonDocument
{
    /// <summary>The longest metric name that shares a line with the column headings.</summary>
    private const int HeadingLengthMax = 22;

    private const int SettingsShown = 8;
    private const int SettingsInLine = 2;
    private const int CausesShown = 5;
    private const int ValueLengthMax = 60;

    private static readonly (string Term, string Meaning)[] Glossary =
    [
        ("baseline", "The design that the others are compared with."),
        ("mean", "The mean over seeds."),
        ("95% CI", "The Student's t confidence interval of the mean."),
        (
            "drawing",
            "Each small dot is the difference from the baseline under one seed, and the large dot is their mean. "
                + "The bar is its 95% confidence interval. The paired t-test is significant if the bar does not "
                + "cross the dashed line at zero."
        ),
        ("change", "The difference from the baseline's mean, as a percentage of that mean."),
        ("p", "The smaller two-sided p-value of a paired t-test and a Mann-Whitney test."),
        (
            "better, worse",
            "The difference is significant (p is at most 0.05, with at least four seeds), and faults "
                + "affected the better design at least as often."
        ),
        ("not significant", "The samples neither show nor rule out a difference."),
        ("inconclusive", "The designs cannot be compared, for the reason that the row gives."),
        ("higher, lower", "The difference is significant, but neither direction of the metric is better."),
        ("same", "Both designs have identical values for every seed."),
        (
            "fingerprint",
            "A hash of the generated load or of the fault plan. Equal fingerprints mean equal inputs."
        ),
    ];

    /// <summary>Returns the document.</summary>
    /// <param name="comparisons">At least one comparison.</param>
    /// <param name="command">The command that repeats the comparisons, or null.</param>
    /// <param name="verdict">The verdict of the regression gate, or null if there are no rules.</param>
    public static Document Of(
        IReadOnlyList<Comparison> comparisons,
        string? command = null,
        Block? verdict = null
    )
    {
        bool isAlone = comparisons.Count == 1;
        return new Document(
            isAlone ? comparisons[0].Title : comparisons[0].Subject,
            [
                verdict,
                .. comparisons.Select(
                    (comparison, index) =>
                        new Section(isAlone ? "Comparison" : comparison.Title, Content(comparison))
                        {
                            Id = $"compared-{index + 1}",
                            TitleIn = isAlone ? Formats.Html : Formats.All,
                        }
                ),
                new Section("Reproduce", [new CodeLine("Repeat with:", command)]) { In = Formats.Html },
                new Section(
                    "Glossary",
                    [
                        new ReportTable([
                            Column.Names("term", Glossary, entry => entry.Term),
                            Column.Text("meaning", Glossary, entry => entry.Meaning),
                        ]),
                    ]
                )
                {
                    Id = "words",
                    In = Formats.Html,
                },
            ]
        )
        {
            Kind = "comparison",
            TitleIn = isAlone ? Formats.All : Formats.Files,
            Styles = ["report.css", "comparison.css"],
        };
    }

    /// <summary>Returns all blocks of one comparison.</summary>
    public static IReadOnlyList<Block?> Content(Comparison comparison) =>
        [
            new Paragraph(
                $"{Figures.Some(comparison.Designs.Count, "design")}, {Figures.Some(comparison.Seeds.Count, "seed")}"
                    + $" ({string.Join(' ', comparison.Seeds)}), baseline {comparison.Baseline}",
                Tone.Quiet
            ),
            .. Overview(comparison),
            .. comparison.Differences.Select(Failures),
            BulletList.Of(ComparisonText.Warnings(comparison), Tone.Doubtful),
            .. Conditions(comparison),
            .. comparison
                .Measures.GroupBy(measure => measure.Workload)
                .Select(workload => new Section(
                    workload.Key.Length == 0 ? "Selected metrics" : workload.Key,
                    [Measures(workload, comparison.Baseline, comparison.HasSeveralWorkloads)]
                )
                {
                    TitleIn = Formats.Html,
                }),
            Cautions(comparison),
        ];

    /// <summary>States whether the load and faults were the same, and gives the evidence.</summary>
    public static IReadOnlyList<Block?> Conditions(Comparison comparison)
    {
        Tone tone = comparison.Conditions.IsSame ? Tone.Good : Tone.Bad;
        FaultTouch[] uneven = [.. comparison.Faults.Where(fault => fault.IsUneven)];
        return
        [
            .. comparison.Conditions.Messages.Select(sentence => new Paragraph(sentence, tone)),
            FaultEffects(uneven) with
            {
                In = Formats.Terminal,
            },
            new Details("Fault effects", [FaultEffects(comparison.Faults)])
            {
                In = Formats.Files,
                IsOpen = uneven.Length > 0,
            },
            new Details("Fingerprints", [Fingerprints(comparison)]) { In = Formats.Html },
        ];
    }

    /// <summary>Returns each design's verdict, the settings that it changes, and the metrics that differ.</summary>
    public static IReadOnlyList<Block?> Overview(Comparison comparison) =>
        [ComparisonVerdicts.Of(comparison), .. comparison.Differences.Select(Changes), Summary(comparison)];

    /// <summary>Lists the metrics of each design by their result.</summary>
    private static Block Summary(Comparison comparison)
    {
        string[] designs =
        [
            .. comparison.Designs.Select(one => one.Label).Where(one => one != comparison.Baseline),
        ];
        Told[] kinds = comparison.Measures.All(one => one.Measure.HasDirection)
            ? [Told.Worse, Told.Better, Told.CannotTell, Told.Same]
            : [Told.Worse, Told.Better, Told.Higher, Told.Lower, Told.CannotTell, Told.Same];
        List<(string Label, Told Kind)> results =
        [
            .. kinds.Select(kind => (ComparisonText.Label(kind), kind)),
        ];
        string MeasuresOf(string design, string label) =>
            comparison.MeasuresWhere(design, contrast => ComparisonText.Label(contrast) == label);
        if (designs.Any(design => MeasuresOf(design, ComparisonText.Inconclusive).Length > 0))
        {
            results.Insert(results.Count - 2, (ComparisonText.Inconclusive, Told.CannotTell));
        }

        string Sentence(string design) =>
            string.Join(
                "; ",
                (
                    from result in results
                    let measures = MeasuresOf(design, result.Label)
                    where result.Kind != Told.Same && measures.Length > 0
                    select $"{result.Label}: {measures}"
                ).DefaultIfEmpty(
                    comparison.MeasuresTold(design, Told.Same).Length > 0
                        ? "no differences"
                        : "nothing was measured"
                )
            );
        return new BlockGroup([
            BulletList.Of(designs.Select(design => $"{design}   {Sentence(design)}")) with
            {
                In = Formats.Text,
            },
            new ReportTable([
                Column.Names("design", designs, design => design),
                .. results.Select(result =>
                    Column.Text(result.Label, designs, design => new Cell(
                        MeasuresOf(design, result.Label),
                        ComparisonText.ToneOf(result.Kind)
                    ))
                ),
            ])
            {
                In = Formats.Html,
            },
        ]);
    }

    /// <summary>Shows a plot and a table of the confidence intervals of each metric.</summary>
    public static Block Measures(
        IEnumerable<ComparedMeasure> measures,
        string baseline,
        bool namesWorkloads
    ) =>
        new BlockGroup(
            [.. measures.Select(measure => Measure(measure, baseline, namesWorkloads))],
            "measures"
        );

    /// <summary>Explains the statistical method, and warns of a small sample.</summary>
    public static Block Cautions(Comparison comparison) =>
        new Section(
            "Method",
            [
                new Paragraph(ComparisonText.Statistics(comparison), Tone.Quiet),
                new Paragraph(ComparisonText.Caution(comparison), Tone.Doubtful),
            ]
        )
        {
            TitleIn = Formats.None,
        };

    /// <summary>Returns one line with a design's name and the first settings that it changes.</summary>
    public static string DescribeChanges(DesignDifference difference) =>
        $"{difference.Design}: {Prose.List(LinesOf(difference), SettingsInLine)}";

    private static IEnumerable<string> LinesOf(DesignDifference difference)
    {
        static string Show(string? value) => Redaction.Shorten(value ?? "not set", ValueLengthMax);

        // Equal files can still resolve differently, if a stored result has older defaults.
        var settings = difference.WrittenSettings is [_, ..] written ? written : difference.Settings;
        return settings
            ?.Select(one => $"{one.Path}: {Show(one.Before)} -> {Show(one.After)}")
            .DefaultIfEmpty("The settings are the same.")
            ?? ["The settings were not compared, which needs the scenarios of both sides."];
    }

    /// <summary>Lists the settings that a design changes.</summary>
    private static BlockGroup? Changes(DesignDifference difference) =>
        difference is { Settings: null, Failures: [], Command: null }
            ? null
            : new BlockGroup([
                new Paragraph($"Changes in {difference.Design}", Tone.Strong),
                BulletList.Of(LinesOf(difference)) with
                {
                    TerminalItemsMax = SettingsShown,
                },
            ]);

    /// <summary>Lists the failures in which a design differs, and the command that repeats it.</summary>
    private static BlockGroup Failures(DesignDifference difference)
    {
        static Cell Mean(double count) => count.ToString("#,0.#", CultureInfo.InvariantCulture);
        var failures = difference.Failures.Take(CausesShown).ToList();
        return new BlockGroup([
            new ReportTable([
                Column.Text("failed requests per run", failures, one => one.Cause) with
                {
                    WrapWidth = HeadingLengthMax,
                },
                Column.Numbers("baseline", failures, one => Mean(one.Before)),
                Column.Numbers(difference.Design, failures, one => Mean(one.After)),
            ]),
            new CodeLine("Replay:", difference.Command),
        ]);
    }

    private static BlockGroup Measure(ComparedMeasure measure, string baseline, bool namesWorkload)
    {
        IReadOnlyList<ComparedValue> rows = measure.Values;
        string name =
            measure.Measure.Title
            + (namesWorkload && measure.Workload.Length > 0 ? $" ({measure.Workload})" : "");
        bool isLong = name.Length > HeadingLengthMax;
        Column OfContrast(string heading, Func<Contrast, string> text) =>
            Column.Numbers(heading, rows, row =>
                row.Contrast is { } contrast ? text(contrast) : Figures.Nothing
            );
        Cell Result(ComparedValue row) =>
            new(
                ComparisonText.Label(row, baseline),
                row.Contrast is { } contrast ? ComparisonText.ToneOf(contrast.Told)
                    : row.Design == baseline ? Tone.Quiet
                    : Tone.Doubtful
            )
            {
                Note = row.Reason,
            };
        return new BlockGroup(
            [
                new Figure(html =>
                    IntervalDrawing.Write(
                        html.Element("h4", ComparisonText.Caption(measure.Measure)),
                        measure,
                        baseline
                    )
                ),
                isLong ? new Caption(name) { In = Formats.Text } : null,
                new ReportTable([
                    Column.Text(isLong ? "" : name, rows, row => new Cell(
                        row.Design,
                        row.Design == baseline ? Tone.Strong : Tone.Plain
                    )),
                    Column.Numbers("mean", rows, row =>
                        row.Mean is { } mean ? measure.Measure.Show(mean) : Figures.Nothing
                    ),
                    Column.Numbers("95% CI", rows, row => measure.Between(row)),
                    OfContrast("change", contrast => ComparisonText.Change(contrast.Change)),
                    OfContrast("p", ComparisonText.Probability),
                    Column.Text("result", rows, Result),
                ]),
            ],
            "measure"
        );
    }

    private static ReportTable FaultEffects(IEnumerable<FaultTouch> faults)
    {
        (string Fault, DesignTouch Touch)[] rows =
        [
            .. faults.SelectMany(fault => fault.Designs.Select(touch => (fault.Fault, touch))),
        ];
        return new ReportTable([
            Column.Names("fault", rows, row => row.Fault),
            Column.Text("design", rows, row => row.Touch.Design),
            Column.Text("effect", rows, row => new Cell(
                row.Touch.Words,
                row.Touch.Touched < row.Touch.Runs ? Tone.Doubtful : Tone.Plain
            )),
        ]);
    }

    private static ReportTable Fingerprints(Comparison comparison)
    {
        (string Design, MeasuredRun Run)[] rows =
        [
            .. from seed in comparison.Seeds
            from design in comparison.Designs
            from run in design.Runs
            where run.Seed == seed
            select (design.Label, run),
        ];
        Column Hashes(string heading, Func<MeasuredRun, string> hash) =>
            Column.Text(heading, rows, row =>
                Cell.Code(
                    hash(row.Run),
                    comparison
                        .Designs[0]
                        .Runs.Any(one => one.Seed == row.Run.Seed && hash(one) != hash(row.Run))
                        ? Tone.Bad
                        : Tone.Plain
                )
            );
        return new ReportTable([
            Column.Names("seed", rows, row => row.Run.Seed.ToString()),
            Column.Text("design", rows, row => row.Design),
            Column.Text("run", rows, row => Cell.Code(row.Run.Id)),
            Hashes("load", run => run.LoadFingerprint),
            Hashes("faults", run => run.FaultFingerprint),
        ]);
    }
}
