using Simulation.Catalogue;
using Simulation.Language.Problems;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Stores.Tests.RealSoftware;

/// <summary>
/// Compares with measurements of a partitioned Redis primary that has clients on both sides.
/// </summary>
[Landing]
public sealed class PartitionedPrimaryTests
{
    private const string Scenario = """
        scenario: v1
        name: cut-off
        duration: 70s
        params: {max-lag: off, cut: 25s}
        matrix: {seed: [1, 2, 3, 4, 5]}
        topology:
          regions: {near: {nodes: [n1]}, far: {nodes: [n2, n3]} }
          links:
            - {within: [near, far], latency: 50us}
            - {between: [near, far], latency: 50us}
        components:
          redis:
            kind: kv-store
            failover: redis-sentinel
            runs-on: [n1, n2, n3]
            disk: {fsync: 0s}
            primary-backup: {election-timeout: 5s, step-down-after: "${max-lag}"}
        workload:
          - name: writers
            clients: {near: 1, far: 1}
            target: redis
            rate: 200/s
            arrival: constant
            keys: {count: 20000, pick: uniform}
            mix: {write: 100%}
            timeout: 500ms
        faults:
          - {id: cut, at: 20s, for: "${cut}", inject: partition, groups: [[near], [far]]}
        """;

    // Measured on Redis 7.0 with down-after 5 s, a 25 s partition and 100 writes/s on the primary's side.
    // Sentinel demotes the primary 10 s after the partition heals, and 3525 (3515 to 3539) acknowledged
    // writes are lost. With min-replicas-max-lag 10 s (twice down-after), 1077 are lost.
    [SlowTheory]
    [InlineData("off", "25s", 3_350, 3_700)]
    [InlineData("10s", "25s", 950, 1_130)]
    [InlineData("off", "15s", 2_350, 2_650)]
    public void Partitioned_primary_loses_all_writes_that_it_accepts_before_demotion(
        string maxLag,
        string cut,
        int least,
        int greatest
    )
    {
        RunResult[] runs = MeasuredScenarios.Runs(Scenario, $"max-lag={maxLag}", $"cut={cut}");

        Assert.All(runs, run => Assert.InRange(run.Workloads[0].LostWrites.Count, least, greatest));
    }

    [Theory]
    [InlineData("5s", 0)]
    [InlineData("6s", 1)]
    public void Settings_that_allow_two_primaries_give_a_warning_but_still_load(string maxLag, int warnings)
    {
        LoadResult loaded = ScenarioLoader.Load(
            "redis.yaml",
            Scenario,
            new LoadOptions
            {
                Kinds = LabCatalog.Kinds,
                ReadFile = _ => null,
                Sets = [$"max-lag={maxLag}"],
            }
        );

        Assert.Equal(5, loaded.Cells.Count);
        Assert.Equal(warnings, loaded.Problems.Count);
        Assert.All(loaded.Problems, problem => Assert.Equal(ProblemSeverity.Warning, problem.Severity));
        Assert.All(loaded.Problems, problem =>
            Assert.Contains("longer than election-timeout", problem.Message)
        );
    }
}
