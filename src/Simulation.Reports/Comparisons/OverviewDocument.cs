using Simulation.Reports.Capacity;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Topologies;

namespace Simulation.Reports.Comparisons;

/// <summary>Describes an <see cref="OverviewTable"/> for all formats.</summary>
/// <param name="isVerbose">Whether the terminal also shows the details and the commands.</param>
internal sealed class OverviewDocument(OverviewTable overview, bool isVerbose)
{
    /// <summary>The widths of the terminal's columns. Each section is printed before the next is known.</summary>
    private const int LabelWidth = 27;
    private const int CellWidth = 15;
    private const int Gap = 2;

    private const int CommandsMax = 24;

    /// <summary>Returns the page.</summary>
    /// <param name="introduction">The blocks above the table.</param>
    /// <param name="more">The sections that follow it.</param>
    public Document Of(IEnumerable<Block?> introduction, IEnumerable<Block?> more) =>
        new(
            overview.Title,
            [
                new Section(
                    "System",
                    [new Figure(html => DesignTopology.Write(html, Diagrams())), .. introduction]
                ),
                new Section(
                    "Designs",
                    [
                        .. overview.Sections.Select(section => TableOf(section, isFirst: true, width: null)),
                        .. Footnotes(),
                    ]
                ),
                new Section(
                    "Latency against load",
                    [
                        new Figure(html =>
                            CapacityCharts.WriteLatency(
                                html,
                                [.. overview.Sections.SelectMany(one => one.Curves)]
                            )
                        ),
                    ]
                ),
                new Section(
                    "Assumptions",
                    [
                        BulletList.Of(
                            overview
                                .Sections.SelectMany(one => one.Assumptions)
                                .Distinct(StringComparer.Ordinal)
                        ),
                        .. AssumptionView.Section(AssumptionView.Of(overview.Assumptions)).Blocks,
                    ]
                ),
                Repeats(),
                .. more,
            ]
        )
        {
            Kind = "comparison",
            Styles = ["report.css", "topology.css", "capacity.css", "comparison.css", "overview.css"],
        };

    /// <summary>Returns the table of one section.</summary>
    /// <param name="isFirst">Whether the designs must be named, even if the columns line up with earlier ones.</param>
    /// <param name="width">The terminal's width, or null for a file.</param>
    public Section TableOf(OverviewSection section, bool isFirst, int? width)
    {
        OverviewRow[] rows = [.. section.Rows.Where(row => isVerbose || !row.IsDetail)];
        int room = ((width - LabelWidth - Gap) / overview.Designs.Count) - Gap ?? 0;
        int[] widths = [.. overview.Designs.Select(name => Math.Max(name.Length, Math.Min(room, CellWidth)))];

        // A long label takes the room that the first design's cells do not need.
        int labels = rows.Select(row => row.Label.Length).Append(LabelWidth).Max();
        bool fits = widths.Max() <= room;
        widths[0] -= labels - LabelWidth;
        bool linesUp =
            fits
            && widths[0] >= overview.Designs[0].Length
            && rows.All(row => row.Cells.Zip(widths).All(one => one.First.Shown.Text.Length <= one.Second));
        Cell Padded(Cell cell, int column) =>
            linesUp ? cell with { Text = cell.Text.PadLeft(widths[column]) } : cell;
        return new(
            section.Title,
            [
                new ReportTable([
                    Column.Text("", rows, row => row.Label.PadRight(linesUp ? LabelWidth : 0)),
                    .. overview.Designs.Select(
                        (name, index) =>
                            Column.Numbers(isFirst || !linesUp ? name : "", rows, row =>
                                Padded(row.Cells[index].Shown, index)
                            )
                    ),
                ])
                {
                    IsCompact = true,
                    Name = section.Title,
                },
            ]
        )
        {
            Subtitle = section.Method,
            In = rows is [] ? Formats.None : Formats.All,
        };
    }

    /// <summary>Returns what the terminal prints after the last section.</summary>
    public IEnumerable<Block?> Ending() =>
        [
            new BlockGroup([.. Footnotes()]),
            isVerbose ? Repeats() : null,
            new BlockGroup([.. overview.Commands.Select(one => new CodeLine(one.Label, one.Command))]),
        ];

    private IEnumerable<Block?> Footnotes()
    {
        IEnumerable<OverviewCell> cells = overview
            .Sections.SelectMany(one => one.Rows)
            .SelectMany(row => row.Cells);
        return
        [
            new Paragraph(
                cells.Any(one => one.IsPromised == false && one.Command is null) ? Guarantee.StarNote : null
            ),
            .. overview
                .Sections.SelectMany(one => one.Notes)
                .Distinct(StringComparer.Ordinal)
                .Select(note => new Paragraph(note)),
            new Paragraph(overview.StopReason is { } reason ? $"Incomplete: {reason}." : null, Tone.Doubtful),
            new Paragraph(overview.Advice, Tone.Quiet),
        ];
    }

    private IReadOnlyList<DesignTopology> Diagrams() =>
        DesignTopology.Of([.. overview.Designs.Zip(overview.Topologies)]);

    /// <summary>Lists each command once, with the first cell that it explains.</summary>
    private Section Repeats()
    {
        CodeLine[] lines =
        [
            .. from design in overview.Designs.Index()
            from row in overview.Sections.SelectMany(one => one.Rows)
            let command = row.Cells[design.Index].Command
            where command is not null
            group row.Label by (design.Item, command) into labels
            let others = labels.Count() - 1
            select new CodeLine(
                $"{labels.Key.Item}, {labels.First()}{(others > 0 ? $" and {others} more" : "")}:",
                labels.Key.command
            ),
        ];
        return new(
            "Repeat a result",
            [
                new Details(Figures.Some(lines.Length, "command"), lines)
                {
                    IsOpen = lines.Length <= CommandsMax,
                },
            ]
        )
        {
            Id = "repeat",
        };
    }
}
