using Simulation.Language.Problems;
using Simulation.Scenarios.Loading;

namespace Simulation.Tests.Scenarios;

public sealed class UnusedOptionTests
{
    private const string QuorumInMatrix = "kind: kv-store, protocol: '${p}', quorum: {copies: 3}";

    [Theory]
    [InlineData(
        "kind: kv-store, protocol: raft, quorum: {copies: 3}",
        "'quorum' has no effect with the raft protocol"
    )]
    [InlineData(
        "kind: kv-store, protocol: chain, raft: {pre-vote: true, reads: lease}",
        "'reads' has no effect with the chain protocol"
    )]
    [InlineData(
        "kind: kv-store, failover: etcd, primary-backup: {log-kept: 5}",
        "'primary-backup' has no effect with the raft protocol"
    )]
    [InlineData(
        "kind: kv-store, replication: {mode: sync}, primary-backup: {mode: async}",
        "'mode' has no effect with 'replication.mode'"
    )]
    [InlineData("kind: database, lock-timeout: 1s", "'lock-timeout' has no effect without 'isolation'")]
    [InlineData(
        "kind: database, replication: {mode: sync}, primary-backup: {mode: async}",
        "'mode' has no effect with 'replication.mode'"
    )]
    [InlineData(
        "kind: database, isolation: serializable, record-size: 1KiB",
        "'record-size' has no effect with 'isolation'"
    )]
    [InlineData(
        "kind: cluster, deployments: {web: {service: {call-timeout: 1s}}}",
        "'call-timeout' has no effect without 'calls'"
    )]
    [InlineData(
        "kind: service, calls: [db], balance: {choices: 4}}\n  db: {kind: database",
        "'choices' has no effect without 'by: choices'"
    )]
    public void An_unused_key_is_refused(string component, string message)
    {
        LoadResult result = Load(component);

        Problem problem = Assert.Single(result.Problems);
        Assert.Equal((ProblemSeverity.Error, message), (problem.Severity, problem.Message));
        Assert.Empty(result.Cells);
    }

    [Theory]
    [InlineData("kind: kv-store, failover: patroni")]
    [InlineData("kind: kv-store, failover: mongodb, replication: {mode: async}")]
    [InlineData("kind: kv-store, protocol: quorum, quorum: {request-timeout: 100ms}")]
    [InlineData("kind: kv-store, replication: {mode: semi-sync}, primary-backup: {sync-backups: 2}")]
    [InlineData("kind: database, isolation: serializable, failover: patroni, lock-timeout: 1s")]
    public void Presets_and_used_keys_give_no_warning(string component) =>
        Assert.Empty(Load(component).Problems);

    [Fact]
    public void A_key_that_one_matrix_cell_uses_gives_no_warning() =>
        Assert.Empty(Load(QuorumInMatrix, Matrix("raft, quorum, chain")).Problems);

    [Fact]
    public void A_key_that_another_value_of_a_parameter_would_use_is_dropped()
    {
        LoadResult result = Load(QuorumInMatrix, Matrix("raft, chain"));

        Assert.Empty(result.Problems);
        Assert.All(result.Cells, cell =>
            Assert.Contains("'quorum' has no effect", Assert.Single(cell.Ignored), StringComparison.Ordinal)
        );
        Assert.DoesNotContain("quorum", result.Cells[0].Resolved, StringComparison.Ordinal);
    }

    [Fact]
    public void Selecting_one_matrix_cell_gives_no_warning() =>
        Assert.Empty(Load(QuorumInMatrix, Matrix("raft, quorum"), "p=raft").Problems);

    [Fact]
    public void A_client_setting_that_producers_do_not_use_is_refused() =>
        Assert.Equal(
            "'roam' has no effect on a workload of kind 'messages'",
            Assert
                .Single(
                    Load(
                        "kind: message-broker",
                        "workload: [{name: w, kind: messages, target: store, rate: 1/s, roam: 5%}]"
                    ).Problems
                )
                .Message
        );

    [Fact]
    public void A_mix_that_the_kind_ignores_is_refused() =>
        Assert.Equal(
            "'mix' has no effect on a workload of kind 'visibility'",
            Assert
                .Single(
                    Load(
                        "kind: database",
                        "workload: [{name: w, kind: visibility, target: store, think: 1s, mix: {read: 100%}}]"
                    ).Problems
                )
                .Message
        );

    private static string Matrix(string protocols) =>
        $"workload: []\nparams: {{p: raft}}\nmatrix: {{p: [{protocols}]}}";

    private static LoadResult Load(string component, string rest = "workload: []", params string[] sets) =>
        ScenarioLoader.Load(
            "test.yaml",
            $$"""
            scenario: v1
            name: unused
            duration: 2s
            topology: {regions: {lab: {nodes: 3} } }
            components:
              store: {{{component}}}
            {{rest}}
            """,
            new LoadOptions { ReadFile = _ => null, Sets = sets }
        );
}
