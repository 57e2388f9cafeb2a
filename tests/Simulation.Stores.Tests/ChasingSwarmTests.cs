using Simulation.Catalogue;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Time;
using Simulation.Language.Shrinking;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Search;
using Simulation.Testing;

namespace Simulation.Stores.Tests;

/// <summary>Tests the swarm's chases, and the labels of the failures that a design allows.</summary>
public sealed class ChasingSwarmTests
{
    private const string Raft = "kind: kv-store, protocol: raft";
    private const string PowerOfAll = "db lost power on all nodes and by design acknowledges before fsync";
    private const string WrongClock = "db had a larger clock error than it tolerates by design";

    private static readonly int[] Seeds = [.. Enumerable.Range(1, 24)];

    public static MatrixTheoryData<string, int> ElectionBugs =>
        new(["commit-earlier-terms", "forget-vote"], [1, 101, 201, 301, 401]);

    [Fact]
    public void About_half_of_the_seeds_chase_the_leader() =>
        Assert.InRange(Seeds.Count(seed => HasChase(Draw("", seed))), 6, 18);

    [Fact]
    public void The_version_that_the_manual_asked_for_changes_nothing() =>
        Assert.All(Seeds.Take(4), seed =>
            Assert.Equal(Draw("", seed).Resolved, Draw("version: 4", seed).Resolved)
        );

    [Fact]
    public void Another_version_is_refused() =>
        Assert.Contains(
            "remove 'version'",
            Assert.Single(TestScenario.Problems(Text(Raft, "swarm: {version: 2}", "20s"))),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("faults: [pause]")]
    [InlineData("faults: [pause], chance: 100%")]
    public void A_chase_uses_only_the_listed_kinds(string keys)
    {
        ScenarioCell[] cells = [.. Seeds.Take(8).Select(seed => Draw(keys, seed))];

        Assert.Contains(cells, HasChase);
        Assert.All(cells.SelectMany(cell => cell.Faults), fault => Assert.Same(Pause.Kind, fault.Kind));
    }

    [Fact]
    public void A_chance_of_zero_draws_nothing() =>
        Assert.Empty(Seeds.Take(8).SelectMany(seed => Draw("chance: 0%", seed).Faults));

    [Fact]
    public void The_last_eighth_of_a_run_has_no_fault() =>
        Assert.All(Seeds.SelectMany(seed => Draw("", seed).Faults), fault =>
            Assert.True(
                (fault.Every is null ? fault.At : fault.Until) + fault.Length
                    <= SimTime.Zero + 17_500.Milliseconds
            )
        );

    [ScaledTheory]
    [InlineData("10ms")]
    [InlineData("80ms")]
    [InlineData("20s")]
    [InlineData("2h")]
    public void Mutated_trials_are_valid_for_any_duration(string duration) =>
        Assert.All(TestScale.Seeds(100), seed =>
            Assert.NotEmpty(Load(Text(Raft, "swarm: {}", duration), seed, [seed, 2, 3]).Cells)
        );

    [SlowTheory]
    [MemberData(nameof(ElectionBugs))]
    public void A_hundred_trials_find_an_election_bug(string bug, int firstSeed)
    {
        static Judgement Check(string planted, int seed) =>
            TestScenario
                .RunWithNamedModels(Draw("", seed, $"{Raft}, raft: {{planted: {planted}}}"))
                .Expectations[0]
                .Judgement;

        int found = Enumerable.Range(firstSeed, 100).First(seed => Check(bug, seed) == Judgement.Failed);

        Assert.Equal(Judgement.Held, Check("none", found));
    }

    [Fact]
    public void Shrinking_keeps_the_gap_of_a_chase()
    {
        const string Chase =
            "faults: [{at: 1s, for: 4s, every: 4001ms, ends-upon: new-leader, inject: pause}]";
        string[] needed = ["for:", "every:", "ends-upon:", "inject:"];

        string shrunk = new ScenarioShrinker(
            (string text) => needed.All(key => text.Contains(key, StringComparison.Ordinal)),
            () => false
        ).Shrink(Chase);

        Assert.Contains("for: 4s", shrunk, StringComparison.Ordinal);
        Assert.Contains("every: 4001ms", shrunk, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("kind: message-broker", "messages", "crash", PowerOfAll)]
    [InlineData(
        "kind: message-broker",
        "messages",
        "crash, nodes: [n1]",
        "db lost power on some nodes and by design acknowledges before fsync"
    )]
    [InlineData("kind: message-broker", "messages", "crash, lose-unsynced: false", "")]
    [InlineData("kind: message-broker, flush: always", "messages", "crash", "")]
    [InlineData("kind: message-broker, mode: classic-queue", "messages", "crash", PowerOfAll)]
    [InlineData("product: redis-sentinel", "register", "crash", PowerOfAll)]
    [InlineData("product: cassandra", "register", "crash", PowerOfAll)]
    [InlineData("product: cassandra, commitlog_sync: batch", "register", "crash", "")]
    [InlineData(Raft + ", raft: {planted: acknowledge-before-sync}", "register", "crash", "")]
    [InlineData(Raft, "register", "clock-jump, by: -1s", "")]
    [InlineData(
        "kind: kv-store, consistency: bounded-staleness",
        "register",
        "clock-jump, by: -1s",
        WrongClock
    )]
    [InlineData("kind: kv-store, consistency: bounded-staleness", "register", "clock-jump, by: -1ms", "")]
    [InlineData("product: spanner, kind: database", "list-append", "clock-jump, by: 1s", WrongClock)]
    [InlineData("product: cockroachdb, kind: database", "list-append", "clock-jump, by: 1s", WrongClock)]
    [InlineData("product: cockroachdb, kind: database", "list-append", "clock-jump, by: 50ms", "")]
    public void A_failure_names_the_design_limits_that_its_run_exceeded(
        string component,
        string workload,
        string fault,
        string label
    )
    {
        string text = $$"""
            scenario: v1
            name: limits
            duration: 12s
            topology: {regions: {lab: {zones: [a, b, c], nodes: [n1, n2, n3]} } }
            components: {db: { {{component}} } }
            workload: [{name: users, target: db, kind: {{workload}}, rate: 5/s}]
            faults: [{id: tested, at: 8s, for: 3s, inject: {{fault}} }]
            expect: [{that: messages_sent == 0}]
            """;

        FailureSignature signature = FailureSignature.Of(
            TestScenario.RunWithNamedModels(TestScenario.Load(text)[0])
        )!;

        Assert.Equal(label, signature.ExceededLimits);
        Assert.EndsWith(label, signature.ToString(), StringComparison.Ordinal);
        Assert.Equal(label.Length == 0, (signature with { ExceededLimits = "" }).BreaksTheSame(signature));
    }

    private static bool HasChase(ScenarioCell cell) => cell.Faults.Any(fault => fault.EndsUpon is not null);

    private static ScenarioCell Draw(string swarm, int seed, string component = Raft) =>
        Load(Text(component, $"swarm: {{{swarm}}}", "20s"), seed, []).Cells.Single();

    private static string Text(string component, string swarm, string duration) =>
        $$"""
            scenario: v1
            name: drawn
            duration: {{duration}}
            topology: {regions: {lab: {nodes: [n1, n2, n3]} } }
            components: {db: { {{component}} } }
            workload: [{name: users, target: db, clients: 6, rate: 100/s, keys: {count: 20}, timeout: 1s}]
            expect: [{that: history(users) is linearizable}]
            {{swarm}}
            """;

    private static LoadResult Load(string text, int seed, int[] mutations) =>
        ScenarioLoader.Load(
            "drawn.yaml",
            text,
            new LoadOptions
            {
                Kinds = LabCatalog.Kinds,
                ReadFile = _ => null,
                Seed = (ulong)seed,
                Mutations = mutations,
            }
        );
}
