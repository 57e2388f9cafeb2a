using Simulation.Scenarios.Settings;
using Simulation.Testing;
using Simulation.Tests.Cli;

namespace Simulation.Tests.Scenarios.Settings;

public sealed class SettingListTests
{
    [Fact]
    public void Each_setting_has_its_value_and_source()
    {
        const string Scenario = """
            duration: 3s
            params: {load: 20/s}
            topology: {regions: {eu: {nodes: 2}, us: {nodes: 1}}}
            components: {db: {product: patroni, ttl: 40}}
            workload: [{name: users, target: db, rate: "${load}"}]
            """;

        HashSet<string> lines =
        [
            .. InProcessCli
                .Run(Scenario, "validate", "-", "--settings", "--set", "components.db.loop_wait=5")
                .Output.Split('\n')
                .Select(line => string.Join(' ', line.Split(' ', StringSplitOptions.RemoveEmptyEntries))),
        ];

        HashSet<string> expected =
        [
            "components.db.product patroni written",
            "components.db.ttl 40 written",
            "components.db.loop_wait 5 --set",
            "components.db.retry_timeout 10 default of patroni",
            "components.db.primary-backup.arbiter.interval 5s derived by patroni",
            "workload.users.rate 20/s parameter ${load}",
            "workload.users.clients 2 default",
            "topology.regions.eu.nodes 2 written",
        ];
        Assert.Empty(expected.Except(lines));
        Assert.DoesNotContain(lines, line =>
            line.StartsWith("components.db.raft.", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("cassandra, consistency_level: QUORUM", "read_consistency_level", "QUORUM")]
    [InlineData("cassandra", "write_consistency_level", "LOCAL_ONE")]
    [InlineData("redis-sentinel, appendfsync: always", "appendonly", "true")]
    public void A_default_follows_the_setting_that_determines_it(string product, string key, string value) =>
        Assert.Equal(
            value,
            SettingList
                .Of(
                    TestScenario.Load(
                        $"scenario: v1\nname: a\nduration: 1s\ncomponents: {{db: {{product: {product}}}}}\nworkload: []"
                    )[0]
                )
                .Single(one => one.Path == $"components.db.{key}")
                .Value
        );

    [SlowFact]
    public void The_listed_paths_and_written_values_of_bundled_scenarios_are_accepted_as_changes() =>
        Assert.All(
            Directory
                .GetFiles(Repository.PathOf("scenarios"), "*.yaml")
                .Select(File.ReadAllText)
                .Where(text => TestScenario.Problems(text) is []),
            text =>
            {
                string resolved = TestScenario.Load(text)[0].Resolved;
                Setting[] before = [.. SettingList.Of(TestScenario.Load(resolved).Single())];
                string[] sets =
                [
                    .. before
                        .Where(one => one.Source == SettingSource.Written)
                        .Select(one => $"{one.Path}={one.Value}"),
                ];

                Assert.NotEmpty(sets);
                Assert.Equal(
                    TestScenario.Load(resolved).Single().Resolved,
                    TestScenario.Load(resolved, sets).Single().Resolved
                );
                Assert.NotEmpty(SettingList.Of(TestScenario.Load(text)[0]));
            }
        );
}
