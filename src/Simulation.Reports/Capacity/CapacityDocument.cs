using Simulation.Reports.Charts;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Results.Running;

namespace Simulation.Reports.Capacity;

/// <summary>Describes a capacity report for all formats.</summary>
internal static class CapacityDocument
{
    /// <summary>Returns the document.</summary>
    /// <param name="showsPoints">Whether the terminal lists every measured load.</param>
    public static Document Of(CapacityReport report, bool showsPoints = true) =>
        new(
            report.Title,
            [
                report.Designs.Count > 1 ? Summary(report) : null,
                // Designs whose capacity is unknown for the same reason share a section.
                .. report
                    .Designs.GroupBy(design => design.Points.Count == 0 ? design.Reason : design.Label)
                    .Select((alike, index) => DesignSection([.. alike], index, showsPoints)),
                new Section(
                    "Method",
                    [
                        .. CapacityText.Notes(report).Select(note => new Paragraph(note, Tone.Quiet)),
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

    /// <summary>Returns one test case per design, which passes if the search found its capacity.</summary>
    public static TestReport Tests(CapacityReport report) =>
        new("simlab capacity", [new TestSuite(report.Title, [.. report.Designs.Select(TestOf)])]);

    private static TestCase TestOf(DesignCapacity design) =>
        new(
            design.Label.Length == 0 ? "capacity" : design.Label,
            design.HasNumber ? Judgement.Held
                : design.Verdict == CapacityVerdict.None ? Judgement.Failed
                : Judgement.Unknown,
            CapacityText.Answer(design),
            string.Join('\n', CapacityText.Explanation(design).Prepend(CapacityText.Headline(design)))
        )
        {
            Output = design.HasNumber ? CapacityText.Headline(design) : null,
        };

    /// <summary>Lists each design with its capacity relative to the highest.</summary>
    private static Section? Summary(CapacityReport report)
    {
        IReadOnlyList<DesignCapacity> designs = report.Designs;
        IReadOnlyList<DesignCapacity> tied = report.Tied;
        DesignCapacity[] measured = [.. designs.Where(design => design.Points.Count > 0)];
        Cell OfBest(DesignCapacity design) =>
            tied.Contains(design) ? "tie"
            : design.HasNumber ? CapacityText.Percent(design.Sustained!.Rate / report.BestRate)
            : Figures.Nothing;
        ReportTable table = new([
            Column.Names("design", designs, design => design.Label),
            Column.Numbers("sustains", designs, design => CapacityText.Answer(design)),
            Column.Numbers("of best", designs, OfBest),
            Column
                .Numbers("recovers", designs, design => design.Recovery?.Answer ?? Figures.Nothing)
                .If(designs.Any(design => design.Recovery is not null)),
            Column.Numbers("p99", designs, design => Figures.Length(design.Sustained?.P99)),
            Column.Text("bottleneck", designs, design => design.Bottleneck?.Name ?? Figures.Nothing),
        ]);
        return measured.Length == 0
            ? null
            : new Section(
                "Summary",
                [table, new Figure(html => CapacityCharts.WriteOverview(html, measured))]
            )
            {
                TitleIn = Formats.Html,
            };
    }

    private static Section DesignSection(DesignCapacity[] alike, int index, bool showsPoints)
    {
        DesignCapacity design = alike[0];
        bool hasLabel = design.Label.Length > 0;
        Tone tone =
            design.HasNumber ? Tone.Strong
            : design.Verdict == CapacityVerdict.None ? Tone.Bad
            : Tone.Doubtful;
        BlockGroup content = new([
            new Conclusion(CapacityText.Headline(design), tone),
            .. CapacityText.Explanation(design).Select(sentence => new Paragraph(sentence)),
            design.Points.Count == 0 ? null : new Figure(html => CapacityCharts.WriteDesign(html, design)),
            Workloads(design),
            new Details(Figures.Some(design.Points.Count, "measured load"), [Points(design)])
            {
                In = showsPoints ? Formats.All : Formats.Files,
            },
            new Paragraph(DescribeBusiest(design.Points), Tone.Quiet)
            {
                In = showsPoints ? Formats.Terminal : Formats.None,
            },
        ]);
        return new Section(hasLabel ? string.Join(", ", alike.Select(one => one.Label)) : "Result", [content])
        {
            Id = $"design-{index + 1}",
            TitleIn = hasLabel ? Formats.All : Formats.Html,
        };
    }

    /// <summary>Lists each workload or endpoint at the highest sustained load, unless there is only one.</summary>
    private static ReportTable? Workloads(DesignCapacity design)
    {
        if (design.Sustained is not { } point || point.Outcome.Workloads is [] or [{ Endpoint: null }])
        {
            return null;
        }

        IReadOnlyList<WorkloadLoad> rows = point.Outcome.Workloads;
        return new ReportTable([
            Column.Names($"at {CapacityText.Rate(point.Rate)}", rows, CapacityText.LabelOf),
            Column.Numbers("load", rows, row => CapacityText.Rate(CapacityText.RateOf(point, row))),
            Column.Numbers("errors", rows, row => CapacityText.Percent(row.ErrorRate)),
            Column.Numbers("p50", rows, row => Figures.Length(row.P50)),
            Column.Numbers("p99", rows, row => Figures.Length(row.P99)),
        ]);
    }

    private static ReportTable Points(DesignCapacity design)
    {
        IReadOnlyList<LoadPoint> points = design.Points;
        Scale latency = CapacityCharts.LatencyScale(points.Select(point => point.P99?.TotalMilliseconds));
        double worstErrors = points
            .Select(point => point.ErrorRate)
            .Append(CapacityCharts.ErrorAxisMin)
            .Max();
        Column Create(string heading, Func<LoadPoint, string> text, Func<LoadPoint, double?>? bar = null) =>
            Column.Numbers(heading, points, point =>
                Cell.BadIf(!point.IsSustained, text(point)) with
                {
                    Bar = bar?.Invoke(point),
                }
            );
        Column Words(string heading, Formats formats, Func<LoadPoint, string> text) =>
            Create(heading, text) with
            {
                IsText = true,
                In = formats,
            };
        Formats withResources = points.Any(point => point.Busiest.Any()) ? Formats.All : Formats.None;
        return new ReportTable([
            Create("load", point => CapacityText.Rate(point.Rate)),
            Create("multiple", point => CapacityText.Multiple(design, point)) with
            {
                In = Formats.Files,
            },
            Words("ok", Formats.Terminal, point => point.IsSustained ? "yes" : "no"),
            Create(
                "p99 (log scale)",
                point => Figures.Length(point.P99),
                point => point.P99 is { } p99 ? latency.Place(p99.TotalMilliseconds) : 0
            ) with
            {
                Label = "p99",
            },
            Create(
                "errors",
                point => CapacityText.Percent(point.ErrorRate),
                point => point.ErrorRate / worstErrors
            ),
            Create(
                "utilization",
                point =>
                    point.Busiest.Select(one => CapacityText.Percent(one.Utilization)).FirstOrDefault(""),
                point => point.Busiest.FirstOrDefault()?.Utilization
            ) with
            {
                In = withResources,
            },
            Words("busiest resource", withResources & Formats.Files, point =>
                point.Busiest.Select(CapacityText.NameOf).FirstOrDefault("")
            ),
            Words("sustained", Formats.Files, point => point.IsSustained ? "yes" : $"no: {point.Violation}"),
        ]);
    }

    /// <summary>Names the resource that the utilization column shows, and each load at which that changes.</summary>
    private static string? DescribeBusiest(IReadOnlyList<LoadPoint> points)
    {
        List<string> parts = [];
        string? previous = null;
        foreach (LoadPoint point in points.Where(point => point.Busiest.Any()))
        {
            string name = CapacityText.NameOf(point.Busiest.First());
            if (name != previous)
            {
                parts.Add(previous is null ? name : $"{name} from {CapacityText.Rate(point.Rate)}");
                previous = name;
            }
        }

        return parts.Count == 0
            ? null
            : $"Utilization of the busiest resource: {string.Join(", then ", parts)}.";
    }
}
