using Simulation.Reports;
using Simulation.Reports.Files;
using Simulation.Reports.Throughput;

namespace Simulation.Cli.Levels;

/// <summary>Writes the page, the data and the charts of <c>bench models</c>.</summary>
internal static class LevelFiles
{
    /// <summary>Writes all files to a folder.</summary>
    public static void Write(string folder, string page, IReadOnlyList<LevelResult> results)
    {
        LevelCapacity[] all = [.. results.SelectMany(result => result.Capacities)];
        LevelCapacity[] capacities = [.. all.Where(one => one.Setup.IsHealthyLevel)];
        IEnumerable<LevelCapacity> firstSeed = capacities.DistinctBy(one => one.Setup);
        AtomicFiles.WriteInto(
            folder,
            [
                .. Charts(ChartedCurves(results)),
                (
                    "points.csv",
                    ThroughputTable.Csv([
                        .. firstSeed.Where(one => one.Setup.Shards == 1).Select(one => one.Curve),
                    ])
                ),
                ("capacity.csv", CapacityCsv(capacities)),
                ("bottlenecks.csv", BottleneckCsv(all)),
                ("costs.csv", CostCsv(results.SelectMany(result => result.Costs))),
                ThroughputPage.WithLevels(folder, page),
            ]
        );
    }

    /// <summary>Writes the files of a measurement that has only curves.</summary>
    public static void Write(string folder, string page, IReadOnlyList<ThroughputCurve> curves) =>
        AtomicFiles.WriteInto(
            folder,
            [
                .. Charts(curves.Where(ThroughputTable.IsUsual)),
                ("points.csv", ThroughputTable.Csv(curves)),
                ThroughputPage.WithLevels(folder, page),
            ]
        );

    /// <summary>Returns the curve of each level's usual setup, unless it sustains no load.</summary>
    public static ThroughputCurve[] ChartedCurves(IEnumerable<LevelResult> results) =>
        [.. results.Select(result => result.Capacities[0].Curve).Where(curve => curve.Best is not null)];

    private static IEnumerable<(string Name, string Text)> Charts(IEnumerable<ThroughputCurve> curves) =>
        from family in curves.GroupBy(curve => curve.Setup.Family, StringComparer.Ordinal)
        let svg = ThroughputChart.Draw($"What each level of {family.Key} sustains at 95% reads", [.. family])
        select (family.Key + ".svg", $"<!-- Made by simlab bench models; see README.md. -->\n{svg}");

    private static string CapacityCsv(IEnumerable<LevelCapacity> capacities) =>
        "family,model,regions,replicas,read_percent,shards,seed,sustained_per_second\n"
        + string.Concat(
            capacities.Select(one =>
                $"{KeyOf(one.Setup)},{one.Setup.ReadPercent},{one.Setup.Shards},{one.Seed},{one.Rate}\n"
            )
        );

    private static string BottleneckCsv(IEnumerable<LevelCapacity> capacities) =>
        "family,model,regions,replicas,read_percent,shards,replicas_down,scaling_workload,seed,sustained_per_second,"
        + "formula_per_second,bottleneck\n"
        + string.Concat(
            capacities.Select(one =>
                $"{KeyOf(one.Setup)},{one.Setup.ReadPercent},{one.Setup.Shards},{(one.Setup.HasReplicaDown ? 1 : 0)},"
                + $"{ShardScaling.NameOf(one.Setup.Pattern)},{one.Seed},{one.Rate},{one.Calculated},{one.Bottleneck}\n"
            )
        );

    private static string CostCsv(IEnumerable<LevelCost> costs) =>
        $"family,model,regions,replicas,seed,{string.Join(',', CostColumn.All.Select(column => column.Field))}\n"
        + string.Concat(
            from cost in costs
            let values = CostColumn.All.Select(column =>
                column.Of(cost) is { } value ? Figures.Number(value) : ""
            )
            select $"{KeyOf(cost.Setup)},{cost.Seed},{string.Join(',', values)}\n"
        );

    private static string KeyOf(LevelSetup setup) =>
        $"{setup.Level.Family},{setup.Level.Name},{setup.Topology.RegionCount},{setup.Replicas}";
}
