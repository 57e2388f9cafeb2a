using Simulation.DataTier.Transactions;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Stores;
using Simulation.Testing;
using static Simulation.DataTier.Tests.Selection.StoreDesign;

namespace Simulation.DataTier.Tests.Selection;

/// <summary>Checks that a store does what its keys and faults say, or that loading reports the difference.</summary>
public sealed class StorePlanTests
{
    private const string Transactional = $"kind: database, {Serializable}";
    private const string Asynchronous = "kind: database, replication: {mode: async}";

    [Theory]
    [InlineData(Transactional + ", replication: {protocol: chain}", "'isolation' selects the raft protocol")]
    [InlineData(Transactional + ", replication: {consistency: eventual}", "eventual' does not apply")]
    [InlineData("product: patroni, replication: {consistency: typo}", "selects the primary-backup protocol")]
    [InlineData(Asynchronous + ", index: {kind: global}", "not modelled for shards of the primary-backup")]
    [InlineData("kind: kv-store, protocol: quorum, replication: {factor: 5}", "only 3 of them")]
    public void A_value_that_cannot_be_honoured_is_refused(string component, string message) =>
        AssertRefuses(Load(component, workload: "rate: 1/s"), message);

    [Fact]
    public void An_ignored_protocol_is_refused_although_another_cell_uses_the_key() =>
        AssertRefuses(
            Load(
                Transactional + ", replication: {protocol: '${p}'}",
                "params: {p: raft}\nmatrix: {p: [raft, quorum]}"
            ),
            "quorum' does not apply"
        );

    [Fact]
    public void A_fault_that_cannot_act_is_refused() =>
        AssertRefuses(
            Load(Transactional, "faults: [{id: f, at: 1s, inject: move-replica, component: db}]"),
            "no 'isolation'"
        );

    [Theory]
    [InlineData("protocol: rafft", "'raft'")]
    [InlineData("consistency: eventul", "'eventual'")]
    public void An_unknown_name_with_transactions_is_an_error(string key, string suggestion)
    {
        Problem problem = Assert.Single(Load($"{Transactional}, replication: {{{key}}}").Problems);

        Assert.Equal(ProblemSeverity.Error, problem.Severity);
        Assert.Contains(suggestion, $"{problem.Message} {problem.Suggestion}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Asynchronous, "swarm: {faults: [add-shard], chance: 100%}", "own faults do too")]
    [InlineData("product: etcd", "swarm: {faults: [move-leaders]}", "never draws 'move-leaders'")]
    [InlineData("product: etcd", "swarm: {faults: [crash, pause], without: [crash]}", "'without' lists it")]
    public void A_fault_that_cannot_act_gets_a_warning(string component, string blocks, string message) =>
        AssertWarns(Load(component, blocks), message);

    [Theory]
    [InlineData(Transactional + ", synchronous_mode: true", "without 'product: patroni'")]
    [InlineData("product: patroni, innodb_lock_wait_timeout: 5", "of MySQL, not of Patroni")]
    public void A_vendor_setting_without_its_product_gets_a_warning(string component, string message) =>
        AssertWarns(Load(component), message);

    [Theory]
    [InlineData(Transactional + ", replication: {protocol: raft}", "swarm: {chance: 100%}")]
    [InlineData("kind: database, replication: {consistency: strong}, index: {kind: local}", "")]
    [InlineData("kind: kv-store, protocol: quorum, replication: {factor: 5}, quorum: {copies: 3}", "")]
    [InlineData("kind: database, product: redis-sentinel, quorum: 2", "")]
    [InlineData("product: aurora, innodb_lock_wait_timeout: 5", "")]
    public void A_store_that_does_what_is_written_gets_no_warning(string component, string blocks) =>
        Assert.Empty(Load(component, blocks).Problems);

    [Theory]
    [InlineData(2, false)]
    [InlineData(3, true)]
    public void A_forced_promotion_counts_only_if_the_replica_wins_its_election(
        int replicas,
        bool hasMajority
    )
    {
        RunResult run = Run(
            $"kind: kv-store, protocol: raft, replication: {{factor: {replicas}}}",
            "faults: [{id: f, at: 3s, for: 3s, inject: forced-split-brain}]"
        );

        Assert.Equal(
            hasMajority,
            run.Faults[0].Effect.Contains("1 replica promoted", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData(typeof(KvStoreOptions))]
    [InlineData(typeof(DatabaseOptions))]
    public void Both_kinds_have_the_sections_of_every_protocol(Type options) =>
        Assert.Empty(
            StoreProtocol
                .All.SelectMany(protocol => protocol.Sections)
                .Select(path => path.Split('.')[0])
                .Except(OptionProperty.Of(options).Select(option => option.Key), StringComparer.Ordinal)
        );

    [Fact]
    public void The_help_lists_every_protocol()
    {
        string help = OptionTable.Of(typeof(KvStoreOptions)).Single(row => row.Key == "protocol").Summary;

        Assert.Equal(
            StoreProtocol.All.Select(protocol => protocol.Name).Order(StringComparer.Ordinal),
            help.Split(':', '.')[1]
                .Split([",", " or "], StringSplitOptions.TrimEntries)
                .Order(StringComparer.Ordinal),
            StringComparer.Ordinal
        );
    }

    [Theory]
    [InlineData(1, "stale_reads > 0", "availability > 99%")]
    [InlineData(2, "stale_reads == 0", "availability < 90%")]
    public void Quorum_shards_trade_freshness_for_availability_in_a_partition(
        int size,
        string reads,
        string requests
    ) =>
        TestScenario.AssertHeld(
            Run(
                "kind: database, shards: 2, runs-on: [n1, n2, n3], replication: {protocol: quorum}, "
                    + $"quorum: {{read-quorum: {size}, write-quorum: {size}}}",
                "faults: [{id: cut, at: 2s, inject: partition, groups: [[n1], [n2, n3]]}]\n"
                    + $"expect: [{{that: {reads}, during: 4s..18s}}, {{that: {requests}, during: 4s..18s}}]"
            )
        );

    private static RunResult Run(string component, string blocks) =>
        TestScenario.RunWithNamedModels(
            Assert.Single(Load(component, blocks, "rate: 20/s, clients: {dc: 6}, keys: {count: 3}").Cells)
        );

    private static void AssertWarns(LoadResult loaded, string message)
    {
        Assert.Contains(message, Assert.Single(loaded.Problems).Message, StringComparison.Ordinal);
        Assert.NotEmpty(loaded.Cells);
    }

    private static void AssertRefuses(LoadResult loaded, string message) =>
        Assert.Contains(loaded.Problems, one =>
            one.Severity == ProblemSeverity.Error && one.Message.Contains(message, StringComparison.Ordinal)
        );
}
