using System.Globalization;
using Simulation.Cli.Lab;
using Simulation.Cli.Levels;
using Simulation.Experiments.Lab;
using Simulation.Stores;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

public sealed class BenchModelsTests
{
    /// <summary>The round trips are 1 ms within a region, 10 ms for a-b, 24 ms for a-c and 30 ms for b-c.</summary>
    private const string Triangle = """
        topology:
          regions: {a: {cloud: x}, b: {cloud: x}, c: {cloud: y}}
          links:
            - {within: [a, b, c], latency: 500us}
            - {between: [a, b], latency: 5ms}
            - {between: [a, c], latency: 12ms}
            - {between: [b, c], latency: 15ms}
        """;

    [Fact]
    public void Every_consistency_level_is_measured() =>
        Assert.All(ConsistencyLevel.All, level => Assert.Contains(Level.All, one => one.Name == level.Name));

    // The terms are the client's round trip, those between replicas, and 1 ms for a write's sync.
    [SlowTheory]
    [InlineData("linearizable", 1 + 10, 1 + 24 + 10, 1 + 10 + 1, 24 + 10 + 1, 0, 0)]
    [InlineData("leader-reads", 1 + 10, 24 + 10, 1 + 10 + 1, 24 + 10 + 1, 0, 0)]
    [InlineData("sequential", 1, 1, 1 + 10 + 1, 24 + 10 + 1, 1, 0)]
    [InlineData("bounded-staleness", 1, 1, 1 + 10 + 1, 24 + 10 + 1, 1.0 / 20, 0)]
    [InlineData("causal", 1, 1, 1 + 1, 1 + 1, 1, 1)]
    [InlineData("quorum", 1 + 10, 1 + 24, 1 + 10 + 1, 1 + 24 + 1, 0, 0)]
    [InlineData("local-quorum", 1 + 1, 1 + 1, 1 + 1 + 1, 1 + 1 + 1, 1, 1)]
    [InlineData("read-one-write-all", 1, 1, 1 + 24 + 1, 1 + 30 + 1, 1, 0)]
    public void Latency_and_minority_availability_follow_from_the_round_trips(
        string level,
        double readNear,
        double readFar,
        double writeNear,
        double writeFar,
        double minorityReads,
        double minorityWrites
    )
    {
        LevelCost cost = CostOf(level, Triangle);

        // A follower's read may first wait for the previous read index, on average for half of its round trips.
        double[] measured = Milliseconds(cost);
        Assert.InRange(measured[1], readFar, level == "linearizable" ? 1.5 * readFar : readFar);
        Assert.Equal((readNear, writeNear, writeFar), (measured[0], measured[2], measured[3]));
        Assert.Equal(minorityReads, cost.MinorityAvailability.Read!.Value, tolerance: 0.04);
        Assert.Equal(minorityWrites, cost.MinorityAvailability.Write);
        Assert.Equal(minorityWrites > 0, cost.LostWrites.Partitioned > 0.1);
    }

    [SlowTheory]
    [InlineData("{regions: {eu: {zones: [a, b, c]}}}", 0.4 + 1, 1 + 1)]
    [InlineData("{regions: {eu: {nodes: 5}}}", 0.4 + 0.4, 0.4 + 0.4)]
    [InlineData(
        "{regions: {eu: {cloud: aws, zones: [a]}}, links: [{within: [aws], latency: 2ms}]}",
        4 + 4,
        4 + 4
    )]
    [InlineData("{regions: {eu: {nodes: 1}, us: {nodes: 1}}}", 0.4 + 0.4, 80 + 0.4)]
    [InlineData("{regions: {users: {}, eu: {nodes: 1}}}", 0.4 + 0.4, 80 + 0.4)]
    public void Zones_two_regions_and_client_regions_keep_their_links(
        string topology,
        double near,
        double far
    )
    {
        LevelCost cost = CostOf("leader-reads", "topology: " + topology);

        Assert.Equal([near, far], Milliseconds(cost)[..2]);
        Assert.Equal(0, cost.MinorityAvailability.Write);
    }

    // Half of the operations write 1 KiB. It leaves its cloud once from a or b, and twice from c.
    [SlowFact]
    public void Traffic_counts_only_the_bytes_between_clouds() =>
        Assert.InRange(CostOf("eventual", Triangle).CrossingBytes / (1024 / 2 * 4 / 3.0), 1, 1.45);

    // A local read is one operation of 2 ms. The clients are spread evenly.
    [SlowTheory]
    [InlineData(5, 1, 500)]
    [InlineData(3, 2, 500)]
    public void Local_read_capacity_is_that_of_all_nodes(int replicas, int shards, int perNode)
    {
        LevelSetup setup = SetupOf("eventual", Triangle) with
        {
            Replicas = replicas,
            Shards = shards,
            ReadPercent = 100,
        };

        LevelCapacity capacity = new ThroughputSearch(setup, RunnerOf(setup)).Measure(
            perNode * 9 / 2,
            addsFaults: false
        );

        Assert.InRange((double)capacity.Rate / (perNode * replicas * shards), 0.88, 1.03);
    }

    [Fact]
    public void Each_published_median_is_within_the_tolerance_of_its_formula()
    {
        var setups = File.ReadLines(Repository.PathOf("results", "throughput", "bottlenecks.csv"))
            .Skip(1)
            .Select(line => line.Split(','))
            .Where(row => row[10].Length > 0)
            .ToLookup(
                row => (Setup: string.Join(',', row[..8]), Formula: Number(row[10])),
                row => Number(row[9])
            );

        Assert.Contains(setups, one => one.Key.Setup.EndsWith("16,0,a hot key", StringComparison.Ordinal));
        Assert.All(setups, one =>
            Assert.Equal(one.Key.Formula, one.Order().ElementAt(1), 0.15 * one.Key.Formula)
        );

        static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);
    }

    [Fact]
    public void Each_benchmark_replaces_only_its_part_of_the_page()
    {
        string folder = Repository.PathOf("results", "throughput");
        static string[] Titles(string page) =>
            [.. page.Split('\n').Where(line => line.StartsWith("# ", StringComparison.Ordinal))];
        string[] published = Titles(File.ReadAllText(Path.Combine(folder, "README.md")));

        Assert.Equal(["# New", published[1]], Titles(ThroughputPage.WithYcsb(folder, "# New").Text));
        Assert.Equal([published[0], "# New"], Titles(ThroughputPage.WithLevels(folder, "# New").Text));
    }

    [SlowFact]
    public void The_command_writes_each_seed_and_explains_a_tie()
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("simlab-");
        try
        {
            var result = InProcessCli.Run(
                "topology: {regions: {eu: {nodes: 3}}}",
                [
                    .. "bench models --topology - --model quorum --model local-quorum --seeds 7..8 --out".Split(
                        ' '
                    ),
                    folder.FullName,
                ]
            );

            Assert.True(result.Exit == 0, result.Error);
            Assert.Contains(
                "Tied in latency and capacity at 95% reads: quorum, local-quorum. In one region",
                result.Output,
                StringComparison.Ordinal
            );
            Assert.Equal(
                ["seed", "7", "8", "7", "8"],
                File.ReadLines(Path.Combine(folder.FullName, "costs.csv")).Select(line => line.Split(',')[4])
            );
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [Theory]
    [InlineData("regions: {eu: {}}", "", "has no 'topology' with 'regions'")]
    [InlineData("topology: {regions: {eu: {zone: [a]}}}", "", "-:3:27: error")]
    [InlineData(Triangle, " --quick --full", "--full cannot be combined with --quick")]
    [InlineData(
        "topology: {regions: {eu: {}}, links: [{within: [eu], latency: 5s}]}",
        " --model sequential",
        "no leader was elected"
    )]
    public void Invalid_input_is_explained(string file, string flags, string expected)
    {
        var result = InProcessCli.Run(file, ("bench models --topology -" + flags).Split(' '));

        Assert.NotEqual(0, result.Exit);
        Assert.Contains(expected, result.Error, StringComparison.Ordinal);
    }

    private static double[] Milliseconds(LevelCost cost) =>
        Array.ConvertAll([cost.Near.Read, cost.Far.Read, cost.Near.Write, cost.Far.Write], value =>
            Math.Round(value!.Value / 1e6, 1)
        );

    private static LevelCost CostOf(string level, string topology)
    {
        LevelSetup setup = SetupOf(level, topology);
        return LevelCost.Measure(setup, RunnerOf(setup));
    }

    private static LevelRunner RunnerOf(LevelSetup setup) =>
        new(Laboratory.Create(), setup.Level, seed: 1, new RunWishes());

    private static LevelSetup SetupOf(string level, string topology)
    {
        string text = "scenario: v1\nname: test\nduration: 1s\ncomponents: {}\nworkload: []\n" + topology;
        LoadedScenario loaded = Laboratory
            .Create()
            .Load(new ScenarioSource { Path = "test.yaml", Text = text });
        return new LevelSetup(
            LevelTopology.Of("test", loaded.Runs[0].Scenario!),
            Level.All.First(one => one.Name == level)
        );
    }
}
