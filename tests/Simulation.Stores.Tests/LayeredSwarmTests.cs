using Simulation.Catalogue;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Search;
using Simulation.Testing;

namespace Simulation.Stores.Tests;

/// <summary>Tests the layers of the swarm's draw.</summary>
public sealed class LayeredSwarmTests
{
    private const string Raft = "db: {kind: kv-store, protocol: raft}";
    private const string OnlyRot = "faults: [bit-rot]";

    private static readonly int[] Seeds = [.. Enumerable.Range(1, 40)];

    [Fact]
    public void Background_faults_of_the_allowed_kinds_last_for_the_fault_period()
    {
        PlannedFault[] background =
        [
            .. Draw(Raft, "without: [duplicate]")
                .Where(one =>
                    one.Id.EndsWith("-background", StringComparison.Ordinal) && one.Kind.Name != "clock-jump"
                ),
        ];

        Assert.Equal(
            ["latency", "packet-loss"],
            background.Select(one => one.Kind.Name).Distinct().Order(StringComparer.Ordinal)
        );
        Assert.All(background, one => Assert.Equal(14.Seconds, one.Length));
        Assert.Empty(Draw(Raft, "chance: 0%"));
    }

    [Theory]
    [InlineData("kind: kv-store, protocol: raft, runs-on: [u1]")]
    [InlineData("kind: kv-store, protocol: raft, runs-on: [us]")]
    [InlineData("kind: database, primary: us, replicas: [us]")]
    public void Only_data_with_three_copies_is_damaged(string small) =>
        Assert.Equal(
            ["e1", "e2", "e3"],
            Draw($"db: {{product: etcd, runs-on: [eu]}}, small: {{{small}}}", OnlyRot)
                .SelectMany(one => ((NodeTarget)one.Options).Nodes)
                .Distinct()
                .Order(StringComparer.Ordinal)
        );

    [Theory]
    [InlineData("kind: kv-store, protocol: raft, replication: {factor: 1}", "bit-rot")]
    [InlineData("kind: kv-store, protocol: quorum, quorum: {copies: 2}", "bit-rot")]
    [InlineData("kind: database, replication: {protocol: quorum}, quorum: {copies: 2}", "bit-rot")]
    [InlineData("kind: kv-store, protocol: quorum, quorum: {copies-per-region: 1}", "bit-rot")]
    [InlineData("kind: kv-store, protocol: quorum, quorum: {regions: {eu: 2} }", "bit-rot")]
    [InlineData(
        "kind: kv-store, protocol: multi-leader, multi-leader: {regional: {replicas: 1} }",
        "bit-rot"
    )]
    [InlineData(
        "kind: kv-store, protocol: raft, raft: {layout: {regions: [{voters: 1, non-voters: 2}]} }",
        "bit-rot"
    )]
    [InlineData("kind: database, raft: {layout: {regions: [{voters: 2}, {witnesses: 1}]} }", "bit-rot")]
    [InlineData("kind: kv-store, protocol: chain, chain: {masters: 1}", "bit-rot")]
    [InlineData(
        "kind: kv-store, protocol: primary-backup, replication: {factor: 3}, primary-backup: {witnesses: [e3]}",
        "bit-rot"
    )]
    [InlineData("kind: kv-store, protocol: quorum", "membership-change")]
    [InlineData("kind: kv-store, protocol: quorum", "leader-kill")]
    [InlineData("kind: service", "disk-stall")]
    public void A_kind_that_does_not_apply_is_not_drawn(string keys, string kind)
    {
        LoadResult loaded = Load($"db: {{{keys}}}", $"faults: [{kind}]", 1);

        Assert.Empty(RunCoverage.PossibleFaults(loaded.Cells.Single()));
        Assert.Contains(loaded.Problems, one =>
            one.Message.Contains($"never draws '{kind}'", StringComparison.Ordinal)
        );
        Assert.Contains(kind, RunCoverage.PossibleFaults(Load(Raft, "", 1).Cells.Single()));
    }

    [Theory]
    [InlineData("protocol: quorum, quorum: {regions: {eu: 2, us: 1} }")]
    [InlineData("protocol: raft, raft: {layout: {regions: [{voters: 2}, {voters: 1}]} }")]
    [InlineData("protocol: multi-leader, runs-on: [eu], multi-leader: {regional: {replicas: 3} }")]
    public void A_regional_store_with_three_copies_is_damaged(string keys) =>
        Assert.NotEmpty(Draw($"db: {{kind: kv-store, {keys} }}", OnlyRot));

    [Fact]
    public void No_fault_waits_for_a_trigger_that_cannot_occur() =>
        Assert.DoesNotContain(Draw("db: {kind: service}", "faults: [pause, partition]"), one =>
            one.Upon?.Signal
                is FaultTrigger.NodeRestarted
                    or FaultTrigger.UnsyncedData
                    or FaultTrigger.NewLeader
        );

    [SlowTheory]
    [InlineData("1ms")]
    [InlineData("3ms")]
    [InlineData("8s")]
    public void Mutated_faults_are_valid_in_a_run_of_any_length(string duration) =>
        Assert.All(Seeds, seed => Assert.Single(Load(Raft, "", seed, [seed, 2, 3, 4], duration).Cells));

    [SlowFact]
    public void A_hundred_trials_find_that_five_replicas_trust_their_disks()
    {
        const string Planted = "db: {kind: kv-store, protocol: raft, raft: {planted: trust-the-disk}}";
        static Judgement Check(string components, int seed) =>
            TestScenario.Run(Load(components, "", seed).Cells.Single()).Expectations[0].Judgement;

        int found = Enumerable.Range(1, 100).First(seed => Check(Planted, seed) == Judgement.Failed);

        Assert.Equal(Judgement.Held, Check(Raft, found));
    }

    private static IEnumerable<PlannedFault> Draw(string components, string swarm) =>
        Seeds.SelectMany(seed => Load(components, swarm, seed).Cells.Single().Faults);

    private static LoadResult Load(
        string components,
        string swarm,
        int seed,
        int[]? mutations = null,
        string duration = "16s"
    ) =>
        ScenarioLoader.Load(
            "drawn.yaml",
            $$"""
            scenario: v1
            name: drawn
            duration: {{duration}}
            topology:
              regions: {eu: {nodes: [e1, e2, e3]}, us: {nodes: [u1, u2]} }
              links: [{between: [eu, us], latency: 1ms}]
            components: { {{components}} }
            workload: [{name: users, target: db, rate: 100/s, keys: {count: 20}, timeout: 500ms}]
            swarm: { {{swarm}} }
            expect: [{that: history(users) is linearizable}]
            """,
            new LoadOptions
            {
                Kinds = LabCatalog.Kinds,
                ReadFile = _ => null,
                Seed = (ulong)seed,
                Mutations = mutations ?? [],
            }
        );
}
