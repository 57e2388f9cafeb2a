namespace Simulation.Reports.Documents;

/// <summary>A table whose first column names the rows. It is left out if it has no rows.</summary>
/// <param name="Columns">The columns, which all have the same number of cells.</param>
internal sealed record ReportTable(IReadOnlyList<Column> Columns) : Block
{
    /// <summary>The blocks that replace the table in a terminal that is too narrow. Null to split it.</summary>
    public IReadOnlyList<Block?>? IfTooWide { get; init; }

    /// <summary>
    /// Whether HTML uses little spacing, and a heading row for each line of the headings. It then shows neither the
    /// groups of columns nor the notes of cells.
    /// </summary>
    public bool IsCompact { get; init; }

    /// <summary>The name that screen readers announce, or null for the caption before the table.</summary>
    public string? Name { get; init; }

    /// <summary>Returns the columns that a format shows.</summary>
    public Column[] ColumnsIn(Formats format) => [.. Columns.Where(column => column.In.HasFlag(format))];

    /// <summary>Returns the cells that a format shows, row by row.</summary>
    public IEnumerable<Cell[]> RowsIn(Formats format)
    {
        Column[] columns = ColumnsIn(format);
        return columns[0].Cells.Select((_, row) => Array.ConvertAll(columns, column => column.Cells[row]));
    }

    /// <inheritdoc/>
    protected override bool HasContent(Formats format) => Columns is [{ Cells.Count: > 0 }, ..];
}

/// <summary>A column of a <see cref="ReportTable"/>.</summary>
/// <param name="Heading">The heading, with a line feed between its lines.</param>
/// <param name="Cells">One cell per row.</param>
internal sealed record Column(string Heading, IReadOnlyList<Cell> Cells)
{
    /// <summary>The heading that the terminal prints above adjacent columns, or an empty string.</summary>
    public string Group { get; init; } = "";

    /// <summary>The heading in formats that have one heading row. Default: the group and the heading.</summary>
    public string Label
    {
        get => field ?? $"{Group} {Heading.Replace('\n', ' ')}".Trim();
        init;
    }

    /// <summary>Whether the cells are aligned left. Numbers are aligned right.</summary>
    public bool IsText { get; init; }

    /// <summary>The formats that show the column.</summary>
    public Formats In { get; init; } = Formats.All;

    /// <summary>The width down to which the terminal wraps the cells of a table that is too wide, or null.</summary>
    public int? WrapWidth { get; init; }

    /// <summary>Returns the column, which no format shows unless a condition holds.</summary>
    public Column If(bool isShown) => isShown ? this : this with { In = Formats.None };

    /// <summary>Creates the column that names the rows.</summary>
    public static Column Names<T>(string heading, IEnumerable<T> rows, Func<T, string> name) =>
        Text(heading, rows, row => new Cell(name(row), Tone.Strong));

    /// <summary>Creates a column of text.</summary>
    public static Column Text<T>(string heading, IEnumerable<T> rows, Func<T, Cell> cell) =>
        new(heading, [.. rows.Select(cell)]) { IsText = true };

    /// <summary>Creates a column of numbers.</summary>
    public static Column Numbers<T>(string heading, IEnumerable<T> rows, Func<T, Cell> cell) =>
        new(heading, [.. rows.Select(cell)]);
}

/// <summary>A short text with a role, such as a table cell or a list item.</summary>
/// <param name="Text">The unescaped content.</param>
/// <param name="Tone">The role, which determines the colour.</param>
internal sealed record Cell(string Text, Tone Tone = Tone.Plain)
{
    /// <summary>Whether the text is code, such as an expectation or an id.</summary>
    public bool IsCode { get; init; }

    /// <summary>A remark on a table cell, or null. The terminal prints it below the table.</summary>
    public string? Note { get; init; }

    /// <summary>The fraction of a bar that the terminal draws after the text of a table cell, or null.</summary>
    public double? Bar { get; init; }

    /// <summary>Creates a plain cell.</summary>
    public static implicit operator Cell(string text) => new(text);

    /// <summary>Creates a cell of code.</summary>
    public static Cell Code(string text, Tone tone = Tone.Plain) => new(text, tone) { IsCode = true };

    /// <summary>Creates a cell that is highlighted if it shows a problem.</summary>
    public static Cell BadIf(bool isBad, string text) => new(text, isBad ? Tone.Bad : Tone.Plain);
}
