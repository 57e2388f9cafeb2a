using Simulation.Kernel.Time;

namespace Simulation.Kernel.Metrics;

/// <summary>A component's results in one run, shown as one row of a report table that compares designs.</summary>
/// <param name="Title">The report section that contains the table, such as <c>Caches</c>.</param>
/// <param name="Note">A note that explains how to read the bar.</param>
public sealed record ComponentTable(string Title, string Note)
{
    /// <summary>The component's name, which the runner fills in.</summary>
    public string Component { get; init; } = "";

    /// <summary>The segments of a stacked bar. All are fractions of the same total.</summary>
    public required IReadOnlyList<TablePiece> Bar { get; init; }

    /// <summary>The cells of the row.</summary>
    public required IReadOnlyList<TableCell> Cells { get; init; }

    /// <summary>
    /// The heading above <see cref="Parts"/>, such as <c>Every shard</c>. Empty if there are no parts.
    /// </summary>
    public string PartsTitle { get; init; } = "";

    /// <summary>One row for each part of the component, such as a shard. All rows have the same headings.</summary>
    public IReadOnlyList<IReadOnlyList<TableCell>> Parts { get; init; } = [];
}

/// <summary>A segment of a stacked bar.</summary>
/// <param name="Name">The segment's label. Empty if the table's note explains it.</param>
/// <param name="Part">The segment's value.</param>
/// <param name="Whole">The total that the value is a fraction of.</param>
/// <param name="IsMost">Whether the segment is highlighted.</param>
public sealed record TablePiece(string Name, long Part, long Whole, bool IsMost);

/// <summary>A table cell.</summary>
/// <param name="Heading">The column heading.</param>
/// <param name="Value">The cell's value.</param>
/// <param name="IsBad">Whether the value indicates a problem.</param>
public sealed record TableCell(string Heading, TableValue Value, bool IsBad = false);

/// <summary>The typed value of a table cell. The report decides how to format it.</summary>
public closed record TableValue
{
    private TableValue() { }

    /// <summary>A count.</summary>
    public sealed record Count(long Value) : TableValue;

    /// <summary>A fraction of a total.</summary>
    public sealed record Share(long Part, long Whole) : TableValue;

    /// <summary>A duration in simulated time, or null if nothing was measured.</summary>
    public sealed record Length(SimDuration? Value) : TableValue;

    /// <summary>A name.</summary>
    public sealed record Name(string Value) : TableValue;
}
