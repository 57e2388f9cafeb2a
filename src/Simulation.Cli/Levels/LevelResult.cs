namespace Simulation.Cli.Levels;

/// <summary>All measurements of one level on one topology.</summary>
/// <param name="Setup">The usual setup.</param>
/// <param name="Costs">The cost with each seed. Empty for an isolation level.</param>
/// <param name="Capacities">The capacity of each variant of the setup, with each seed.</param>
internal sealed record LevelResult(
    LevelSetup Setup,
    IReadOnlyList<LevelCost> Costs,
    IReadOnlyList<LevelCapacity> Capacities
)
{
    /// <summary>Measures a setup. The first seed's results do not depend on the other seeds or on variants.</summary>
    /// <param name="usual">The usual setup.</param>
    /// <param name="runners">One runner per seed.</param>
    /// <param name="hasVariants">Whether to also vary the reads, the replicas and the shards.</param>
    /// <param name="onProgress">Receives the fraction of the searches that are done.</param>
    public static LevelResult Measure(
        LevelSetup usual,
        IReadOnlyList<LevelRunner> runners,
        bool hasVariants,
        Action<double>? onProgress
    )
    {
        LevelCost[] costs = usual.Level.IsIsolation
            ? []
            : [.. runners.Select(runner => LevelCost.Measure(usual, runner))];
        List<LevelCapacity> capacities = [];
        IEnumerable<LevelSetup> variants = hasVariants
            ? VariantsOf(usual).Concat(ShardScaling.VariantsOf(usual))
            : [];
        LevelSetup[] setups = [usual, usual with { HasReplicaDown = true }, .. variants];

        // The work of a search grows with its shards.
        double total = runners.Count * setups.Sum(setup => setup.Shards);
        foreach (LevelSetup setup in setups)
        {
            // The search goes both ways from the estimate, so a wrong formula only costs time.
            int? estimate = setup.IsUsual
                ? null
                : (int?)CapacityFormula.RateOf(setup) ?? (capacities[0].Rate * setup.Shards);
            foreach (LevelRunner runner in runners)
            {
                capacities.Add(
                    new ThroughputSearch(setup, runner).Measure(estimate, addsFaults: estimate is null)
                );
                estimate = capacities[^1].Rate;
                onProgress?.Invoke(capacities.Sum(one => one.Setup.Shards) / total);
            }
        }

        return new LevelResult(usual, costs, capacities);
    }

    /// <summary>Returns setups that each differ from the usual one in one respect.</summary>
    private static IEnumerable<LevelSetup> VariantsOf(LevelSetup usual)
    {
        yield return usual with
        {
            ReadPercent = 50,
        };
        yield return usual with
        {
            ReadPercent = 100,
        };
        if (!usual.Level.HasGroupPerRegion)
        {
            yield return usual with
            {
                Replicas = usual.Replicas + 2,
            };
            yield return usual with
            {
                Replicas = usual.Replicas + 4,
            };
        }

        yield return usual with
        {
            Shards = 2,
        };
        yield return usual with
        {
            Shards = 4,
        };
    }
}
