using Simulation.Language.Yaml;
using Simulation.Scenarios.Yaml;

namespace Simulation.Cli.Levels;

/// <summary>How the transactions of a scaling measurement choose their keys.</summary>
internal enum KeyPattern
{
    Uniform,
    HotKey,
    CrossShard,
}

/// <summary>Defines the measurement of capacity against the number of shards.</summary>
internal static class ShardScaling
{
    public const double HotFraction = 0.2;
    public const double CrossFraction = 0.1;

    private const string LevelName = "snapshot-isolation";

    private static readonly int[] ShardCounts = [1, 2, 4, 8, 16];

    /// <summary>Returns the scaling setups that belong to a usual one. Only one level in one region has any.</summary>
    public static IEnumerable<LevelSetup> VariantsOf(LevelSetup usual) =>
        from pattern in Enum.GetValues<KeyPattern>()
        from shards in ShardCounts
        where usual is { Level.Name: LevelName, Topology.RegionCount: 1 }
        select usual with
        {
            Pattern = pattern,
            Shards = shards,
        };

    /// <summary>Returns the name of a pattern in tables.</summary>
    public static string NameOf(KeyPattern? pattern) =>
        pattern switch
        {
            KeyPattern.Uniform => "uniform keys",
            KeyPattern.HotKey => "a hot key",
            KeyPattern.CrossShard => "10% cross-shard",
            _ => "",
        };

    /// <summary>Returns the fraction of two-key transactions that gives <see cref="CrossFraction"/>.</summary>
    public static double TransferFractionOf(int shards) => CrossFraction * shards / Math.Max(1, shards - 1);

    /// <summary>Replaces the workload of a setup's scenario with that of its pattern.</summary>
    public static ScenarioDocument Apply(ScenarioDocument scenario, LevelSetup setup, int rate)
    {
        var usual = (YamlList)scenario.Find("workload")!;
        ScenarioDocument single = new ScenarioDocument((YamlMap)usual.Items[0])
            .With("kind", "rw-register")
            .With("max-txn-length", "1")
            .With("max-writes-per-key", "1000000")
            .With("keys.count", "100000");
        int transfers = (int)Math.Round(rate * TransferFractionOf(setup.Shards));
        ScenarioDocument[] workloads = setup.Pattern switch
        {
            KeyPattern.HotKey => [single.With("keys.pick", $"'hot(1, {(int)(100 * HotFraction)}%)'")],
            KeyPattern.CrossShard =>
            [
                single.With("rate", $"{rate - transfers}/s"),
                single
                    .With("name", "transfers")
                    .With("rate", $"{transfers}/s")
                    .With("mix", "{write: 100%}")
                    .With("min-txn-length", "2")
                    .With("max-txn-length", "2"),
            ],
            _ => [single],
        };
        return scenario.With("workload", usual with { Items = [.. workloads.Select(one => one.Root)] });
    }
}
