using Simulation.Language.Problems;
using Simulation.Testing;
using Simulation.Tests.Scenarios.Loading;
using static Simulation.Tests.Placement.PlacementScenario;

namespace Simulation.Tests.Placement;

/// <summary>Messages about replication name the keys that the user wrote, and say what to write instead.</summary>
public sealed class ReplicaMessageTests
{
    [Theory]
    [InlineData("database, shards: 6, replication: {factor: 7}", "replication.factor", 6, "the topology")]
    [InlineData(
        "database, isolation: serializable, replication: {factor: 7}",
        "replication.factor",
        6,
        "the topology"
    )]
    [InlineData(
        "kv-store, protocol: raft, runs-on: [a], replication: {factor: 7}",
        "replication.factor",
        3,
        "'runs-on'"
    )]
    [InlineData("kv-store, protocol: quorum, quorum: {copies: 7}", "quorum.copies", 6, "the topology")]
    [InlineData(
        "kv-store, protocol: chain, replication: {factor: 3}, chain: {masters: 7}",
        "chain.masters",
        3,
        "'replication.factor'"
    )]
    [InlineData("cache, of: db, replicas: 7", "replicas", 6, "the topology")]
    [InlineData("cache, of: db, nodes: 7", "nodes", 6, "the topology")]
    [InlineData("cache, of: db, nodes: 2, replicas: 7", "replicas", 2, "increase 'nodes'")]
    [InlineData("event-store, replicas: 7", "replicas", 6, "the topology")]
    [InlineData("message-broker, masters: 7", "masters", 6, "the topology")]
    public void More_replicas_than_nodes_is_a_warning_at_the_count(
        string component,
        string key,
        int nodes,
        string remedy
    )
    {
        Problem problem = Assert.Single(ProblemsOf(component));

        Assert.Equal(ProblemSeverity.Warning, problem.Severity);
        Assert.Equal(
            $"'{key}' is reduced from 7 to {nodes}, because 'x' has only {nodes} nodes for its replicas",
            problem.Message
        );
        Assert.StartsWith($"set '{key}' to {nodes}, or ", problem.Suggestion, StringComparison.Ordinal);
        Assert.EndsWith(remedy, problem.Suggestion, StringComparison.Ordinal);
        Assert.Equal('7', TextOf(component).Split('\n')[problem.Where.Line - 1][problem.Where.Column - 1]);
    }

    [Fact]
    public void Dedicated_controllers_do_not_count_as_brokers() =>
        Assert.Contains(
            "reduced from 4 to 3",
            Assert.Single(ProblemsOf("message-broker, replicas: 4, masters-on: [g]")).Message,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("database, replication: {factor: 6}")]
    [InlineData("event-store, runs-on: [a-1]")]
    [InlineData("service, replicas: 7")]
    [InlineData("cache, of: db, replicas: 2, pattern: write-around")]
    public void A_count_that_fits_or_is_a_default_or_shares_nodes_is_accepted(string component) =>
        Assert.Empty(ProblemsOf(component));

    [Theory]
    [InlineData("database, replication: {replicas: 3}", "factor: 3")]
    public void A_count_of_replicas_suggests_the_factor_and_defines_it(string component, string form) =>
        Assert.StartsWith(
            $"write '{form}'. 'factor': The number of replicas including the primary",
            Assert.Single(ProblemsOf(component)).Suggestion,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("database, across: zone", "placement: {across: zone}")]
    [InlineData("database, placement: cloud", "placement: {across: cloud}")]
    [InlineData("database, placement: {rule: cloud}", "across: cloud")]
    public void A_value_under_the_wrong_key_suggests_the_right_one(string component, string form) =>
        Assert.Equal($"write '{form}'", Assert.Single(ProblemsOf(component)).Suggestion);

    [Theory]
    [InlineData("database, placement: cloud", "'cloud' is not a valid value for 'placement'")]
    [InlineData(
        "cache, of: db, replicas: 3, pattern: write-behind",
        "'replicas' above 1 requires 'pattern: cache-aside'"
    )]
    [InlineData(
        "database, failover: mongodb, replication: {consistency: eventual}",
        "'consistency: eventual' selects"
    )]
    [InlineData("kv-store, product: mongodb, consistency: eventual", "remove 'consistency' or 'product'")]
    [InlineData(
        "database, replication: {consistency: eventual, mode: async}",
        "remove 'mode' or 'consistency'"
    )]
    [InlineData("kv-store, protocol: raft, replication: {mode: async}", "remove 'mode' or 'protocol'")]
    public void An_error_names_the_keys_that_were_written(string component, string message) =>
        Assert.Contains(
            message,
            Assert.Single(TestScenario.Problems(TextOf(component))),
            StringComparison.Ordinal
        );

    private static string TextOf(string component) =>
        Text($"db: {{kind: kv-store, protocol: raft}}, x: {{kind: {component}}}", TwoClouds);

    private static IReadOnlyList<Problem> ProblemsOf(string component) =>
        ScenarioFiles.Load("placed.yaml", TextOf(component)).Problems;
}
