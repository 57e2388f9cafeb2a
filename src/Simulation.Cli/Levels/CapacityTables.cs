using Simulation.Reports;
using Simulation.Reports.Documents;

namespace Simulation.Cli.Levels;

/// <summary>Builds the tables of capacities, next to their bottlenecks and calculated values.</summary>
internal static class CapacityTables
{
    private const string ScalingMethod =
        "Transactions per second under snapshot isolation in one region. Each shard adds three nodes. A transaction "
        + "has one of 100,000 keys, and 95% only read. The hot key gets 20% of them, so no number of shards gives more "
        + "than five times the capacity of one. In the cross-shard workload, transactions that write two random keys "
        + "are mixed in until 10% of all cross shards: 20% on two shards, and 10.7% on 16. One shard gets 10%.";

    private static readonly string[] Formulas =
    [
        "Capacity is one second divided by the busiest node's CPU time per operation. Below, R and W are the costs "
            + "of a read and a write times their fractions of the mix, and n is the number of running replicas.",
        "Raft with local reads: R / n + W (1 + 0.1 (n - 1)) on the leader. With leader reads, R is not divided. A "
            + "transaction has two such steps on average.",
        "Without a leader: (R + W (1 + 0.4 (n - 1))) / n. In a quorum store, each replica runs the whole write, so "
            + "1.1 replaces 0.4. The other protocols were not measured, and may be too fast by that difference.",
        "A quorum read adds 0.4 R for each other replica that it reads. Across three regions it adds 0.7 R, because "
            + "one replica is the nearest for both others.",
        "Scaling: a leader has 1 / shards of the work, or 0.2 + 0.8 / shards with the hot key. A cross-shard "
            + "transaction also writes two prepare records.",
        "The other sharded setups and larger quorums across regions depend on the hash ring and on distances, and "
            + "have no formula.",
    ];

    /// <summary>Returns the tables of one family on one topology.</summary>
    public static Block?[] Of(LevelResult[] rows)
    {
        static Cell Down(LevelResult row, Func<LevelCapacity[], string> format) =>
            format(Select(row, setup => setup.HasReplicaDown));
        Column[] variants =
        [
            .. rows.SelectMany(row => row.Capacities)
                .Select(one => one.Setup)
                .Where(setup => setup is { IsUsual: false, IsHealthyLevel: true })
                .Select(HeadingOf)
                .Distinct(StringComparer.Ordinal)
                .Select(heading =>
                    Column.Numbers(heading, rows, row =>
                        Simulated(Select(row, setup => HeadingOf(setup) == heading))
                    )
                ),
        ];
        Column names = Column.Names("level", rows, row => row.Setup.Level.Name);
        Column usual = Column.Numbers("95% reads", rows, row => Simulated(Usual(row)));
        Caption caption = new(rows[0].Setup.Topology.Name + ":");
        return
        [
            caption,
            new ReportTable([
                names,
                usual,
                Column.Numbers("formula", rows, row => Calculated(Usual(row))),
                Column.Text("bottleneck", rows, row => Median(Usual(row)).Bottleneck),
                Column.Numbers("one replica down", rows, row => Down(row, Simulated)),
                Column.Numbers("its formula", rows, row => Down(row, Calculated)),
            ]),
            variants.Length == 0 ? null : new ReportTable([names, .. variants]),
        ];
    }

    /// <summary>Returns the median capacity of a level in its usual setup.</summary>
    public static double UsualRate(LevelResult row) => Median(Usual(row)).Rate;

    /// <summary>Returns the capacity against the number of shards, or null if it was not measured.</summary>
    public static Section? Scaling(IReadOnlyList<LevelResult> results)
    {
        LevelCapacity[][] rows = [.. BySetup(results).Where(seeds => seeds[0].Setup.Pattern is not null)];
        double Speedup(LevelCapacity[] row) =>
            (double)Median(row).Rate
            / Math.Max(1, Median(rows.First(one => one[0].Setup.Pattern == row[0].Setup.Pattern)).Rate);
        return rows.Length == 0
            ? null
            : new Section(
                "Scaling from 1 to 16 shards",
                [
                    new Paragraph(ScalingMethod),
                    new ReportTable([
                        Column.Names("workload", rows, row => ShardScaling.NameOf(row[0].Setup.Pattern)),
                        Column.Numbers("shards", rows, row => Figures.Count(row[0].Setup.Shards)),
                        Column.Numbers("capacity", rows, row => Simulated(row)),
                        Column.Numbers("formula", rows, row => Calculated(row)),
                        Column.Numbers("speedup", rows, row =>
                            Figures.Number(Math.Round(Speedup(row), 1)) + "x"
                        ),
                        Column.Text("bottleneck", rows, row => Median(row).Bottleneck),
                    ]),
                ]
            );
    }

    /// <summary>Returns the formulas, and each capacity that is outside the tolerance.</summary>
    public static Section Check(IReadOnlyList<LevelResult> results)
    {
        LevelCapacity[] medians =
        [
            .. BySetup(results).Select(Median).Where(one => one.Calculated is not null),
        ];
        string[] misses =
        [
            .. from one in medians
            where Math.Abs(one.Rate - one.Calculated!.Value) > CapacityFormula.Tolerance * one.Calculated
            select $"Outside the tolerance: {one.Setup.Level.Name} ({one.Setup.Topology.Name}, {HeadingOf(one.Setup)}) "
                + $"sustains {Simulated([one])} instead of {Calculated([one])}. The bottleneck is {one.Bottleneck}.",
        ];
        return new Section(
            "Check against arithmetic",
            [
                new Paragraph(
                    $"{medians.Length - misses.Length} of {medians.Length} capacities are within "
                        + $"{(int)(100 * CapacityFormula.Tolerance)}% of their formula."
                ),
                BulletList.Of(misses),
                BulletList.Of(Formulas) with
                {
                    In = Formats.Files,
                },
            ]
        );
    }

    private static IEnumerable<LevelCapacity[]> BySetup(IReadOnlyList<LevelResult> results) =>
        results
            .SelectMany(result => result.Capacities)
            .GroupBy(one => one.Setup)
            .Select(seeds => seeds.ToArray());

    private static LevelCapacity[] Select(LevelResult row, Func<LevelSetup, bool> matches) =>
        [.. row.Capacities.Where(one => matches(one.Setup))];

    private static LevelCapacity[] Usual(LevelResult row) => Select(row, setup => setup.IsUsual);

    private static string HeadingOf(LevelSetup setup) =>
        setup switch
        {
            { HasReplicaDown: true } => "one replica down",
            { Pattern: { } pattern } =>
                $"{Figures.Some(setup.Shards, "shard")}, {ShardScaling.NameOf(pattern)}",
            { Shards: > 1 } => $"{setup.Shards} shards",
            _ when setup.Replicas != new LevelSetup(setup.Topology, setup.Level).Replicas =>
                $"{setup.Replicas} replicas",
            _ => $"{setup.ReadPercent}% reads",
        };

    private static LevelCapacity Median(LevelCapacity[] seeds) =>
        seeds.OrderBy(one => one.Rate).ElementAt((seeds.Length - 1) / 2);

    private static string Calculated(LevelCapacity[] seeds) =>
        seeds[0].Calculated is { } rate ? Figures.Count(rate) : Figures.Nothing;

    private static string Simulated(LevelCapacity[] seeds)
    {
        if (seeds.Length == 0)
        {
            return Figures.Nothing;
        }

        int median = Median(seeds).Rate;
        int deviation = seeds.Max(one => Math.Abs(one.Rate - median));
        return median == 0
            ? "none"
            : Figures.Count(median) + (deviation == 0 ? "" : $" ±{100 * deviation / median}%");
    }
}
