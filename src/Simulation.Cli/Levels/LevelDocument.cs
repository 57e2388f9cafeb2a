using Simulation.Reports;
using Simulation.Reports.Documents;

namespace Simulation.Cli.Levels;

/// <summary>Builds the report of <c>bench models</c>.</summary>
internal static class LevelDocument
{
    private static readonly string[] Legend =
    [
        "Near is the median latency of the clients in the leader's location, and far that of the slowest "
            + "other location.",
        $"Minority is the availability in a location that a partition cuts off for {LevelCost.Seconds} s.",
        "Stale reads and lost writes are percentages of the successful ones in all locations, without faults "
            + "(healthy) and during the partition (cut). Lost writes are destroyed or concurrently overwritten.",
    ];

    /// <summary>Returns the report.</summary>
    /// <param name="results">The results, in table order.</param>
    /// <param name="seedCount">The number of seeds.</param>
    public static Document Of(IReadOnlyList<LevelResult> results, int seedCount)
    {
        LevelResult[] costs = [.. results.Where(result => result.Costs.Count > 0)];
        return new Document(
            "The cost of each consistency level",
            [
                new Paragraph(
                    $"Simulated with {Figures.Some(seedCount, "seed")}. A dash means that there is no value."
                ),
                BulletList.Of(costs.Length > 0 ? Legend : []),
                .. ByTopology(costs).Select(Costs),
                new Section("Levels", [Levels([.. costs.Select(result => result.Setup.Level).Distinct()])])
                {
                    In = Formats.Files,
                },
                .. results
                    .GroupBy(result => result.Setup.Level.Family, StringComparer.Ordinal)
                    .Select(Capacity),
                LevelTies.Explain(results) is [_, ..] ties
                    ? new Section("Ties", [BulletList.Of(ties)])
                    : null,
                CapacityTables.Scaling(results),
                CapacityTables.Check(results),
                new Section(
                    "Method",
                    [BulletList.Of(LevelMethod.Describe()), .. ByTopology(results).Select(Links)]
                )
                {
                    In = Formats.Files,
                },
            ]
        );
    }

    private static IEnumerable<LevelResult[]> ByTopology(IEnumerable<LevelResult> results) =>
        results.GroupBy(result => result.Setup.Topology).Select(same => same.ToArray());

    private static Column Names(LevelResult[] rows) =>
        Column.Names("level", rows, row => row.Setup.Level.Name);

    private static Section Costs(LevelResult[] rows)
    {
        LevelTopology topology = rows[0].Setup.Topology;
        Column ColumnOf(CostColumn column) =>
            Column.Numbers(column.Heading, rows, row =>
                column.MeanOf(row) is { } mean ? column.Format(mean) : Figures.Nothing
            ) with
            {
                Group = column.Group,
            };
        return new Section(
            topology.Name,
            [
                new Paragraph(
                    $"{topology.Replicas} replicas run in "
                        + $"{string.Join(", ", topology.Hosts.Select(site => site.Name))}. "
                        + $"The leader is in {topology.Near.Name}, "
                        + $"and the partition cuts off {topology.Minority.Name}. "
                        + $"Traffic is the cross-{topology.Boundary} bytes per operation."
                ),
                new ReportTable([Names(rows), .. CostColumn.All.Select(ColumnOf)]),
            ]
        );
    }

    private static ReportTable Levels(Level[] levels) =>
        new([
            Column.Names("level", levels, level => level.Name),
            Column.Text("a read waits for", levels, level => level.ReadWaitsFor),
            Column.Text("a write waits for", levels, level => level.WriteWaitsFor),
            Column.Text("kv-store", levels, level => Cell.Code(level.Store)),
            Column.Text("workload", levels, level => Cell.Code(level.Requests ?? "")),
        ]);

    private static Section Capacity(IGrouping<string, LevelResult> family) =>
        new(
            $"Capacity of each {family.Key} level",
            [
                new Paragraph(
                    "Sustained operations per second, if each node has one core, a read takes "
                        + $"{CapacityFormula.ReadMilliseconds} ms of it and a write "
                        + $"{CapacityFormula.WriteMilliseconds} ms."
                ),
                .. ByTopology(family).SelectMany(CapacityTables.Of),
                LevelFiles.ChartedCurves(family).Length == 0
                    ? null
                    : new ImageFile(
                        family.Key + ".svg",
                        $"Latency against throughput for each {family.Key} level"
                    ),
            ]
        );

    private static Details Links(LevelResult[] rows) =>
        new(
            rows[0].Setup.Topology.Name + ", with one-way latencies",
            [new Listing(rows[0].Setup.Topology.Text.TrimEnd().Split('\n'))]
        );
}
