using Simulation.Reports.Documents;

namespace Simulation.Reports.Designs;

/// <summary>A row of a <see cref="MetricGrid"/>.</summary>
/// <param name="Label">The metric's name.</param>
/// <param name="Cells">One cell per design.</param>
internal sealed record MetricRow(string Label, IReadOnlyList<Cell> Cells)
{
    /// <summary>The range of the seeds in each design, or null where they are close. It may be empty.</summary>
    public IReadOnlyList<string?> Ranges { get; init; } = [];

    /// <summary>Whether a cell needs <see cref="Guarantee.StarNote"/>.</summary>
    public bool HasStar { get; init; }

    public bool HasRange => Ranges.Any(range => range is not null);
}

/// <summary>The values of several metrics in every design. Either of the two can form the rows of a table.</summary>
internal sealed record MetricGrid(IReadOnlyList<Design> Designs, IReadOnlyList<MetricRow> Rows)
{
    /// <summary>The maximum number of designs that are shown side by side.</summary>
    private const int ColumnsMax = 6;

    /// <summary>The maximum number of designs that are listed individually although their values are equal.</summary>
    private const int EqualRowsMax = 9;

    /// <summary>The narrowest column into which the terminal wraps the names of metrics.</summary>
    private const int LabelWidthMin = 18;

    /// <summary>The width to which the terminal wraps long values if the designs form the columns.</summary>
    private const int NarrowCellWidth = 12;

    /// <summary>The width to which the terminal wraps long values if the designs form the rows.</summary>
    private const int WideCellWidth = 32;

    /// <summary>Whether there are few enough designs to give each a column.</summary>
    public bool HasFewDesigns => Designs.Count <= ColumnsMax;

    /// <summary>The rows, each followed by one for its ranges if it has any.</summary>
    private MetricRow[] RowsWithRanges =>
        [
            .. Rows.SelectMany<MetricRow, MetricRow>(row =>
                row.HasRange
                    ? [row, new("range", [.. row.Ranges.Select(range => new Cell(range ?? "", Tone.Quiet))])]
                    : [row]
            ),
        ];

    /// <summary>Returns the table that suits the number of designs.</summary>
    /// <param name="subject">What the rows of the grid name, such as <c>metric</c>.</param>
    public ReportTable ToTable(string subject) =>
        HasFewDesigns ? WithDesignColumns(subject) with { IfTooWide = [WithDesignRows()] } : WithDesignRows();

    /// <summary>Returns a table with one column per design and one heading line per matrix key.</summary>
    /// <param name="subject">What the rows of the grid name, such as <c>metric</c>.</param>
    public ReportTable WithDesignColumns(string subject)
    {
        string[] keys =
            Designs.Count == 1
                ? []
                : [.. Designs.SelectMany(design => design.Cell).Select(one => one.Key).Distinct()];
        IReadOnlyList<MetricRow> rows = Designs.Count == 1 ? Rows : RowsWithRanges;
        Column ColumnOf(Design design, int index) =>
            Column.Numbers(
                string.Join(
                    '\n',
                    keys.Select(key => design.Cell.FirstOrDefault(one => one.Key == key)?.Value)
                ),
                rows,
                row => row.Cells[index]
            ) with
            {
                Label = Designs.Count == 1 ? "value" : design.Title,
                WrapWidth = NarrowCellWidth,
            };
        return new ReportTable([
            Column.Names(string.Join('\n', keys), rows, row => row.Label) with
            {
                Label = subject,
                WrapWidth = LabelWidthMin,
            },
            .. Designs.Select(ColumnOf),
            Column
                .Text("", rows, row => new Cell(row.Ranges is [{ } range] ? $"({range})" : "", Tone.Quiet))
                .If(Designs.Count == 1 && rows.Any(row => row.HasRange)) with
            {
                Label = "range",
            },
        ])
        {
            IsCompact = true,
        };
    }

    /// <summary>Returns a table with one row per design. In a large matrix, the most common row appears once.</summary>
    private ReportTable WithDesignRows()
    {
        MetricRow[] rows = RowsWithRanges;
        int[] common =
        [
            .. Enumerable
                .Range(0, Designs.Count)
                .GroupBy(
                    index => string.Join('\n', rows.Select(row => row.Cells[index].Text)),
                    StringComparer.Ordinal
                )
                .MaxBy(group => group.Count())!,
        ];
        int[] merged = common.Length > EqualRowsMax ? common : [];
        string others = merged.Length == Designs.Count ? "all designs" : $"{merged.Length} other designs";
        int[] shown = [.. Enumerable.Range(0, Designs.Count).Except(merged), .. merged.Take(1)];
        return new ReportTable([
            Column.Names(Designs[0].RowHeading, shown, index =>
                merged.Contains(index) ? others : Designs[index].RowLabel
            ),
            .. rows.Select(row =>
                Column.Numbers(row.Label, shown, index => row.Cells[index]) with
                {
                    WrapWidth = WideCellWidth,
                }
            ),
        ])
        {
            IsCompact = true,
        };
    }
}
