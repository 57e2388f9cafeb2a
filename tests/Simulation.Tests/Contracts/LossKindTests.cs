using Simulation.Catalogue;
using Simulation.Experiments.Comparisons;
using Simulation.Reports.Comparisons;
using Simulation.Results.Recovery;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using Simulation.Tests.Examples;
using static Simulation.Tests.Surveys.SurveyScenarios;

namespace Simulation.Tests.Contracts;

/// <summary>Checks that destroyed writes and concurrent overwrites mean the same in every store.</summary>
[Landing]
public sealed class LossKindTests
{
    private const string Wipe = "{id: f, at: 5s, for: 1s, inject: wipe, nodes: [u1, e1]}";
    private const string Counter = "kind: kv-store, protocol: crdt, crdt: {type: counter}";

    /// <summary>The counts come from a separate program that applied the definition to traces of these runs.</summary>
    [SlowTheory]
    [InlineData("async-failover", 194, 0)]
    [InlineData("wiped-quorum", 288, 0)]
    [InlineData("multi-leader", 0, 30)]
    [InlineData("cassandra", 0, 36)]
    [InlineData("cassandra-skew", 201, 27)]
    [InlineData("multi-leader-partition", 0, 216)]
    [InlineData("quorum-partition", 0, 219)]
    [InlineData("linearizable-but-lost", 0, 0)]
    [InlineData("aurora-storage-survives", 0, 0)]
    public void Counts_follow_the_definition_with_and_without_the_audit(
        string name,
        int destroyed,
        int overwritten
    )
    {
        foreach (string filter in new[] { "w", "component=db" })
        {
            RunResult run = Run(
                Case(name)
                    + $"  - that: destroyed_writes({filter}) == {destroyed}\n"
                    + $"  - that: concurrent_overwrites({filter}) == {overwritten}\n"
                    + $"  - that: lost_writes({filter}) == {destroyed + overwritten}\n"
            );

            TestScenario.AssertHeld(run, filter);
            Assert.Equal(new LossSplit(destroyed, overwritten), run.Workloads[0].LossSplit);
        }
    }

    /// <summary>The later region's last write wins, and the other region's writes meet it only after the cut.</summary>
    [Theory]
    [InlineData("product: cassandra", "write")]
    [InlineData("product: cassandra", "delete")]
    [InlineData("product: dynamodb-global-tables", "write")]
    [InlineData("product: dynamodb-global-tables", "delete")]
    [InlineData("kind: kv-store, protocol: multi-leader", "delete")]
    [InlineData("kind: kv-store, protocol: bayou", "write")]
    [InlineData("kind: kv-store, protocol: crdt", "write")]
    public void A_partition_overwrites_exactly_the_writes_of_the_losing_side(string store, string function)
    {
        RunResult run = Run(
            $$$"""
            scenario: v1
            name: sides
            duration: 20s
            topology:
              regions: {us: {nodes: 3}, eu: {nodes: 3}}
              links: [{between: [us, eu], latency: 40ms}]
            components: {db: { {{{store}}} }}
            workload:
              - {name: early, target: db, clients: {us: 1}, rate: 5/s, arrival: constant, keys: {count: 1},
                 mix: { {{{function}}}: 100%}, starts: 8s, lasts: 2s}
              - {name: late, target: db, clients: {eu: 1}, rate: 5/s, arrival: constant, keys: {count: 1},
                 mix: {write: 100%}, starts: 13s, lasts: 2s}
            faults: [{id: cut, at: 7s, for: 9s, inject: partition, groups: [[us], [eu]]}]
            expect:
              - {that: rpo(early) > 1.5s}
              - {that: rpo(early) <= 3s}
              - {that: concurrent_overwrites > 8, during: cut}
              - {that: concurrent_overwrites == 0, during: 12s..20s}
            """
        );

        TestScenario.AssertHeld(run);
        Assert.Equal(new LossSplit(0, run.Workloads[0].AcknowledgedWrites), run.Workloads[0].LossSplit);
        Assert.Equal(run.Workloads[0].LossSplit, run.Recoveries[0].LossSplit);
        Assert.Empty(run.Workloads[1].LostWrites);
    }

    /// <summary>The late write conflicts with the 14 others only if the minority can acknowledge it.</summary>
    [Theory]
    [InlineData("write-quorum: 2", 0)]
    [InlineData("quorum: sloppy", 0)]
    [InlineData("write-quorum: 1", 14)]
    [InlineData("planted: count-hints", 14)]
    public void A_write_that_misses_its_majority_overwrites_nothing(string quorum, int overwritten)
    {
        RunResult run = Run(
            Case("quorum-cut").MustReplace("protocol: quorum", $"protocol: quorum, quorum: {{{quorum}}}")
        );

        Assert.Equal(new LossSplit(0, overwritten), run.Workloads[0].LossSplit);
    }

    [Theory]
    [InlineData(Counter, "counter", "")]
    [InlineData(Counter, "counter", Wipe)]
    [InlineData("product: patroni", "list-append", "")]
    [InlineData("product: patroni", "list-append", Wipe)]
    public void Counters_and_transactions_are_never_overwritten(string store, string kind, string fault)
    {
        WorkloadOutcome load = Run(TwoRegions(store, $"kind: {kind}", fault)).Workloads[0];

        Assert.NotEqual(0, load.AcknowledgedWrites);
        Assert.Equal(new LossSplit(fault == Wipe ? load.AcknowledgedWrites : 0, 0), load.LossSplit);
    }

    [Fact]
    public void Only_one_of_the_compare_and_sets_that_read_the_same_version_is_kept()
    {
        const string Store =
            "kind: kv-store, protocol: quorum, quorum: {copies: 2, read-quorum: 2, write-quorum: 2}";
        WorkloadOutcome load = Run(TwoRegions(Store, "mix: {read: 50%, cas: 50%}", "")).Workloads[0];

        // Values are unique, so the kept writes of a key form one line of descent.
        var kept = load
            .History.Operations.Where(one =>
                one is { OnlyReads: false, Outcome: Histories.Outcome.Succeeded }
                && load.KindOf(one) != LossKind.Overwritten
            )
            .ToList();
        Assert.InRange(kept.Count, 2, load.AcknowledgedWrites - 1);
        Assert.Distinct(kept.Select(one => (one.Key, one.Argument.Items[0])));
    }

    [Fact]
    public void The_split_is_unknown_for_an_extension()
    {
        string text =
            TwoRegions("kind: single-copy, runs-on: u1", "mix: {write: 100%}", "")
            + "\nexpect: [{that: lost_writes == 0}, {that: destroyed_writes == 0}, "
            + "{that: concurrent_overwrites(component=db) == 0}]";
        LoadOptions options = new()
        {
            Kinds = LabCatalog.Kinds with { Components = [SingleCopyDefinition.Kind] },
            ReadFile = _ => null,
        };

        RunResult run = TestScenario.Run(ScenarioLoader.Load("test.yaml", text, options).Cells.Single());

        Assert.Equal(
            [Judgement.Held, Judgement.Unknown, Judgement.Unknown],
            run.Expectations.Select(one => one.Judgement)
        );
    }

    [Fact]
    public void A_stored_result_has_the_split_unless_an_earlier_release_wrote_it()
    {
        static double? Read(string json, string metric) =>
            new StoredMetrics(StoredDesigns.Runs(json)[0]).ValueOf(new(metric), usesTotals: false)?.Value;
        string old = File.ReadAllText(
            Repository.PathOf("tests/data/stored/34a67d38/results/full/9e36d0/result.json")
        );
        string now = Simlab(Case("cassandra-skew"), "run", "-", "--no-report", "-o", "json").Output;

        Assert.NotNull(Read(old, "lost_writes"));
        Assert.Null(Read(old, "destroyed_writes"));
        Assert.Equal((201.0, 27.0), (Read(now, "destroyed_writes"), Read(now, "concurrent_overwrites")));
    }

    [Theory]
    [InlineData("cassandra-skew", @"destroyed writes +201\s+concurrent overwrites +27\n")]
    [InlineData("cassandra-skew", "Older writes replaced newer ones, because a clock that was ahead")]
    [InlineData("aurora-storage-survives", @"lost writes +0\n")]
    public void The_terminal_names_the_kind_of_loss(string name, string pattern) =>
        Assert.Matches(pattern, Simlab(Case(name), "run", "-", "--no-report").Output);

    // The database acknowledges 125 writes fewer than succeed.
    [SlowFact]
    public void The_terminal_counts_the_missed_writes()
    {
        string text = Case("dropped-async-write").MustReplace("is not at-", "is at-");

        Assert.Matches(
            @"FAIL +history\(users\) is at-least-once[\s\S]+ 125 writes",
            Simlab(text, "run", "-", "--no-report").Output
        );
    }

    [Fact]
    public void A_fault_that_drops_earlier_background_writes_does_not_pass_without_misses()
    {
        RunResult run = Run(
            """
            scenario: v1
            name: background
            duration: 8s
            components:
              db: {kind: database, service-time: 300ms, workers: 100}
              api: {kind: service, endpoints: {buy: {steps: [{call: db, write: true, async: true}]}}}
            workload: [{name: users, target: api, rate: 20/s, starts: 2s, lasts: 2s, mix: {write: 100%}}]
            faults: [{id: f, at: 4s, for: 3s, inject: crash, service: db}]
            expect: [{that: missed_writes > 0}, {that: missed_writes == 0, during: f}]
            """
        );

        Assert.Equal([Judgement.Held, Judgement.Unknown], run.Expectations.Select(one => one.Judgement));
    }

    private static string Case(string name) =>
        File.ReadAllText(Repository.PathOf("tests", "data", "cases", "losses", name + ".yaml"));

    private static RunResult Run(string text) =>
        TestScenario.RunWithNamedModels(TestScenario.Load(text).Single());

    private static string TwoRegions(string store, string load, string fault) =>
        $$$"""
            scenario: v1
            name: two-regions
            duration: 10s
            topology:
              regions: {us: {nodes: [u1]}, eu: {nodes: [e1]}}
              links: [{between: [us, eu], latency: 40ms}]
            components: {db: { {{{store}}} }}
            workload: [{name: w, target: db, clients: {us: 3, eu: 3}, rate: 50/s, keys: {count: 2}, lasts: 3s,
                        {{{load}}} }]
            faults: [{{{fault}}}]
            """;
}
