using static Simulation.Tests.Surveys.SurveyScenarios;

namespace Simulation.Tests.Scenarios;

/// <summary>A short form must resolve to the same scenario as the long form that the manual gives for it.</summary>
public sealed class ShortFormTests
{
    private const string Database = "components: {db: {kind: database}}\n";
    private const string Load = "workload: [{name: load, target: db, rate: 20/s}]\n";
    private const string Regions = "topology: {regions: {a: {nodes: 3}, b: {nodes: 3}}}\n";

    [Theory]
    [InlineData(
        "workload: {rate: 20/s, keys: 7}",
        "workload: [{name: load, rate: 20/s, keys: {count: 7}, target: db}]"
    )]
    [InlineData(Load + "expect: rto < 2s", Load + "expect: [{that: rto < 2s}]")]
    [InlineData(Load + "expect: [1s <= rto < 2s]", Load + "expect: [{that: rto >= 1s}, {that: rto < 2s}]")]
    [InlineData(
        Load + "expect: [{that: availability > 9% and lost_writes == 0, severity: warn}]",
        Load + "expect: [{that: availability > 9%, severity: warn}, {that: lost_writes == 0, severity: warn}]"
    )]
    [InlineData(Load + "check: linearizable", Load + "check: [{models: linearizable, history: load}]")]
    [InlineData(Load + "topology: {regions: {eu: 3}}", Load + "topology: {regions: {eu: {nodes: 3}}}")]
    [InlineData(
        Load + "faults: {at: 5s, inject: crash, target: db, role: leader}",
        Load + "faults: [{at: 5s, inject: crash, service: db, roles: leader}]"
    )]
    [InlineData(Load + "expect: p99 < 2s during 2s..4s", Load + "expect: [{that: p99 < 2s, during: 2s..4s}]")]
    [InlineData(Load + "expect: p99 during 2s..4s < 2s", Load + "expect: [{that: p99 < 2s, during: 2s..4s}]")]
    public void A_block_resolves_as_its_long_form(string brief, string full) =>
        Assert.Equal(Resolved(Database + full), Resolved(Database + brief));

    [Theory]
    [InlineData("product: MongoDB, replicas: 5", "product: mongodb, replication: {factor: 5}")]
    [InlineData("kind: database, replicas: 2", "kind: database, replication: {factor: 2}")]
    [InlineData("kind: kv-store", "kind: kv-store, consistency: linearizable")]
    [InlineData("kind: database, replication: async", "kind: database, replication: {mode: async}")]
    [InlineData(
        "kind: database, replication: {lag: 1s}",
        "kind: database, replication: {lag: 1s, mode: async}"
    )]
    [InlineData(
        "kind: database, primary: a, replicas: [b], promote: {decision: 5s}",
        "kind: database, primary: a, replicas: [b], promote: {decision: 5s, policy: manual}"
    )]
    [InlineData("kind: service, queue: 9", "kind: service, queue: {limit: 9}")]
    [InlineData("kind: database, shards: 2", "kind: database, shards: 2, replication: {factor: 3}")]
    public void A_component_resolves_as_its_long_form(string brief, string full) =>
        Assert.Equal(
            Resolved($"{Regions}{Load}components: {{db: {{{full}}}}}"),
            Resolved($"{Regions}{Load}components: {{db: {{{brief}}}}}")
        );

    [Theory]
    [InlineData("p99 < 1ms", 1)]
    [InlineData("P50 < 1s", 0)]
    [InlineData("Lost_Writes = 0", 0)]
    [InlineData("error_rate == 0", 0)]
    [InlineData("Linearizable", 0)]
    public void A_short_expectation_is_checked(string claim, int exit) =>
        Assert.Equal(
            exit,
            Simlab(
                $"name: t\nduration: 20s\nwarmup: 2s\n{Database}{Load}expect: {claim}",
                "run",
                "-",
                "--seed=1",
                "--no-report"
            ).Exit
        );

    [Theory]
    [InlineData("product: patroni, replicas: 2", "may count all servers, or only the standbys")]
    [InlineData("kind: database, primary: a, replicas: 2", "may count all servers, or only the standbys")]
    [InlineData("kind: database, replicas: 2, replication: {factor: 3}", "are the same setting")]
    [InlineData("product: cassandra, consistency: ONE", "consistency_level")]
    [InlineData("kind: kv-store, protocol: ${protocol}", "needs quotes")]
    public void A_form_with_two_meanings_or_none_is_refused(string keys, string message)
    {
        (int exit, _, string error) = Simlab(
            $"name: t\nduration: 20s\n{Regions}{Load}components: {{db: {{{keys}}}}}",
            "validate",
            "-"
        );

        Assert.Equal(65, exit);
        Assert.Contains(message, error);
    }

    [Fact]
    public void A_single_value_in_a_design_keeps_the_other_keys_of_its_map() =>
        Assert.Contains(
            "factor: 2",
            Resolved(
                Load
                    + "components: {db: {kind: database, replication: {factor: 2, mode: sync}}}\n"
                    + "designs: {fast: {components: {db: {replication: async}}}}"
            )
        );

    [Fact]
    public void A_parameter_in_a_short_form_survives_a_design() =>
        Assert.Contains(
            "count: 77",
            Resolved(
                Database
                    + "params: {size: 77}\nworkload: {rate: 20/s, keys: '${size}'}\n"
                    + "designs: {warm: {workload: {load: {keys: {preload: true}}}}}"
            )
        );

    private static string Resolved(string blocks)
    {
        (int exit, string output, string error) = Simlab(
            $"name: t\nduration: 20s\n{blocks}\n",
            "validate",
            "-",
            "--resolved"
        );
        Assert.True(exit == 0, error);
        return output;
    }
}
