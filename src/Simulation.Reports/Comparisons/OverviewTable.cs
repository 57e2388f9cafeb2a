using Simulation.Reports.Capacity;
using Simulation.Reports.Documents;
using Simulation.Reports.Json;
using Simulation.Results.Running;

namespace Simulation.Reports.Comparisons;

/// <summary>The table of <c>simlab compare</c>, which has a column for each design and names no winner.</summary>
/// <param name="Designs">The headings of the columns.</param>
internal sealed record OverviewTable(string Title, IReadOnlyList<string> Designs)
{
    public IReadOnlyList<OverviewSection> Sections { get; init; } = [];

    /// <summary>The call graph of each design, or null if it cannot be drawn without a run.</summary>
    public IReadOnlyList<TopologyOutcome?> Topologies { get; init; } = [];

    /// <summary>The entries of <c>assumptions:</c>.</summary>
    public IReadOnlyList<AssumptionOutcome> Assumptions { get; init; } = [];

    /// <summary>A sentence on what the file lacks for more rows or columns, or null.</summary>
    public string? Advice { get; init; }

    /// <summary>Why some cells are unknown although they could be measured, or null if nothing was stopped.</summary>
    public string? StopReason { get; init; }

    /// <summary>The commands that show more, each with its label.</summary>
    public IReadOnlyList<(string Label, string Command)> Commands { get; init; } = [];

    public JsonMap ToJson() =>
        new JsonMap()
            .With("designs", Designs)
            .With("notes", Sections.SelectMany(section => section.Notes))
            .With("rows", RunJson.ToJsonList(Sections.SelectMany(section => section.Rows), JsonOf))
            .With("stopped_because", StopReason);

    private static JsonMap JsonOf(OverviewRow row) =>
        new JsonMap()
            .With("cells", RunJson.ToJsonList(row.Cells, JsonOf))
            .With("key", row.Key)
            .With("label", row.Label)
            .WithOnly(row.Workload is not null, "workload", row.Workload);

    private static JsonMap JsonOf(OverviewCell cell) =>
        new JsonMap()
            .WithOnly(cell.Command is not null, "command", cell.Command)
            .WithOnly(cell.IsPromised is not null, "promised", cell.IsPromised)
            .With("state", cell.State)
            .With("text", cell.Shown.Text)
            .With("value", cell.Value);
}

/// <summary>The rows that one experiment gives. A section without rows is left out, but its notes are not.</summary>
/// <param name="Method">The conditions of the rows, in a few words.</param>
internal sealed record OverviewSection(string Title, string Method, IReadOnlyList<OverviewRow> Rows)
{
    /// <summary>The sentences that a reader needs in order to understand the cells.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>The sentences on how the rows were measured, which only the page shows.</summary>
    public IReadOnlyList<string> Assumptions { get; init; } = [];

    /// <summary>The measured loads of the designs that have a limit, each with its heading.</summary>
    public IReadOnlyList<(string Design, DesignCapacity Capacity)> Curves { get; init; } = [];
}

/// <summary>A row of an <see cref="OverviewTable"/>.</summary>
/// <param name="Key">The row's name in JSON.</param>
internal sealed record OverviewRow(string Key, string Label, IReadOnlyList<OverviewCell> Cells)
{
    /// <summary>The workload if several have such a row, and otherwise null.</summary>
    public string? Workload { get; init; }

    /// <summary>Whether only the JSON and <c>--verbose</c> show the row.</summary>
    public bool IsDetail { get; init; }
}

/// <summary>A cell of an <see cref="OverviewTable"/>.</summary>
/// <param name="State">The kind of answer, as a word for programs.</param>
/// <param name="Value">The answer for programs, or null.</param>
internal sealed record OverviewCell(string State, object? Value, Cell Shown)
{
    public const string Measured = "measured";

    public static OverviewCell Unknown { get; } = new("unknown", null, new("unknown", Tone.Doubtful));

    /// <summary>The cell of a design to which a row does not apply.</summary>
    public static OverviewCell Absent { get; } = new("not-applicable", null, Figures.Nothing);

    /// <summary>Whether the design promises a good result, or null if that does not matter.</summary>
    public bool? IsPromised { get; init; }

    /// <summary>The command that repeats a failure or a violation, or null.</summary>
    public string? Command { get; init; }
}
