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

    private static readonly string[] Method =
    [
        "Replicas are assigned to the regions in turn, or to the zones of a single region. Across regions, "
            + "local-quorum has three in each. Quorum stores read from the nearest replicas, and the last writer wins.",
        $"For the costs, each location sends {LevelCost.RatePerSite} operations/s for {LevelCost.Seconds} s to "
            + $"{LevelCost.KeyCount} keys with 1 KiB values, half of them reads. A disk sync takes 1 ms. Raft has "
            + "etcd's timers and sends each write at once. Traffic includes heartbeats and repairs.",
        "For capacity, the store has the setting 'cpu'. A replica pays 30% of an operation's cost to receive it and "
            + "10% to send it. The costs are about 15 times PostgreSQL's, so compare the ratios. Raft batches, and "
            + "every node has four clients. A shard has 1,000 keys, and a transaction has one to three steps.",
        "Each further column differs from '95% reads' in one setting, and each shard adds its own nodes. With one "
            + "replica down, the last replica is lost before the load starts, and the others share the clients "
            + "evenly. Writes that need all replicas then fail at any load.",
        $"A rate is sustained if at most {ThroughputSearch.QueueMax} jobs wait at any node or link near the end of "
            + $"the run, 99% of the operations get a reply, and p99 latency is at most {ThroughputSearch.LatencyMax}. "
            + "The rates that are tried are 4.4% apart.",
        "A replica has one read index request in flight, as in etcd, so a linearizable read may first wait for the "
            + "previous request. That request costs no CPU time, which favors these reads: etcd publishes 76% of the "
            + "local read rate for them. 'simlab validate-real real-etcd-reads' measures that ratio.",
        "A quorum store's clients do not know where a key is, so with shards its coordinators forward more requests. "
            + "The clients of the other consistency levels go directly to the key's shard.",
        "Across shards, strict-serializable, serializable and repeatable-read also prepare the shards that a "
            + "transaction only read. A prepare record is assumed to cost a"
            + " write, so a second shard gains them nothing.",
        "Lost writes include concurrent overwrites, which need no fault ('simlab explain lost-writes').",
        "Costs are means over the seeds, and capacities are medians with the largest deviation of any seed. Values "
            + "within 5% count as tied. costs.csv and capacity.csv have each seed's values. points.csv has the first "
            + "seed's runs without shards, including one at half load in which three replicas fail in turn. "
            + "bottlenecks.csv adds the runs with a replica down, the scaling, the formulas and the bottlenecks.",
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
                CapacityTables.Scaling(results),
                CapacityTables.Check(results),
                new Section("Method", [BulletList.Of(Method), .. ByTopology(results).Select(Links)])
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
            Column.Numbers(
                column.Heading,
                rows,
                row => column.MeanOf(row) is { } mean ? column.Format(mean) : Figures.Nothing
            ) with
            {
                Group = column.Group,
            };
        IEnumerable<CostColumn> latencies = CostColumn.All.Where(column => column.Group is "read" or "write");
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
                BulletList.Of(
                    LevelTies.Explain(rows, "latency", row => latencies.Select(column => column.MeanOf(row)))
                ),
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
                        + $"{CapacityFormula.ReadMilliseconds} ms of it "
                        + $"and a write {CapacityFormula.WriteMilliseconds} ms."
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
