using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Auditing;

/// <summary>Corrupts each hop of a pipeline that passes, and checks that the audit fails and names the hop.</summary>
public sealed partial class SabotageTests
{
    private const string Lost = "lost_writes == 0";
    private const string Duplicates = "duplicates == 0";
    private const string Orphans = "orphaned_writes == 0";
    private const string ExactlyOnce = "history(orders) is exactly-once";
    private const string AtLeastOnce = "history(orders) is at-least-once";
    private const string AtMostOnce = "history(orders) is at-most-once";

    private static readonly string[] Checks =
    [
        Lost,
        Duplicates,
        Orphans,
        ExactlyOnce,
        AtLeastOnce,
        AtMostOnce,
    ];

    /// <summary>The last store of the pipeline, which has each of these kinds in turn.</summary>
    private static readonly Dictionary<string, string> Sinks = new(StringComparer.Ordinal)
    {
        ["raft"] = "kind: kv-store, protocol: raft",
        ["sql"] = "kind: database, isolation: serializable",
        ["events"] = "kind: event-store",
        ["queue"] = "kind: message-broker, mode: quorum-queue",
    };

    public static TheoryData<string> SinkKinds => [.. Sinks.Keys];

    public static TheoryData<string, string> Hops =>
        [("topic", "sql"), ("jobs", "sql"), .. Sinks.Keys.Select(kind => ("sink", kind))];

    [Theory]
    [MemberData(nameof(SinkKinds))]
    public void The_pipeline_passes_without_sabotage(string sink)
    {
        RunResult run = Run(Pipeline(sink));

        TestScenario.AssertHeld(run);
        Assert.Equal(["topic", "jobs", "sink"], run.Writes.Select(row => row.Component));
        Assert.All(run.Writes, row => Assert.Equal(run.Workloads[0].AcknowledgedWrites, row.Acknowledged));
    }

    [Theory]
    [MemberData(nameof(Hops))]
    public void A_fake_acknowledgement_is_a_lost_write_of_that_component(string hop, string sink)
    {
        RunResult run = Run(Pipeline(sink), hop, Sabotage.FakeAcknowledgement);

        AssertFailed(run, $"lost in {hop}", Lost, ExactlyOnce, AtLeastOnce);
        Assert.Equal(
            [(hop, 1)],
            run.Writes.Where(row => row.Lost > 0).Select(row => (row.Component, row.Lost))
        );
    }

    [Theory]
    [InlineData("topic", "sql", Sabotage.ApplyTwice)]
    [InlineData("jobs", "sql", Sabotage.ApplyTwice)]
    [InlineData("sink", "queue", Sabotage.ApplyTwice)]
    [InlineData("sink", "raft", Sabotage.ApplyTwice)]
    [InlineData("topic", "sql", Sabotage.Retry)]
    [InlineData("sink", "sql", Sabotage.Retry)]
    [InlineData("sink", "events", Sabotage.Retry)]
    public void A_write_that_is_applied_twice_is_a_duplicate_from_that_component_on(
        string hop,
        string sink,
        Sabotage how
    )
    {
        RunResult run = Run(Pipeline(sink), hop, how);

        AssertFailed(run, "more than once in sink", Duplicates, ExactlyOnce, AtMostOnce);
        Assert.Equal(hop, run.Writes.First(row => row.Duplicates == 1).Component);
    }

    [Fact]
    public void A_repeat_that_a_consumer_filters_out_appears_only_in_its_own_row()
    {
        string text = Pipeline("sql").MustReplace("into: sink", "into: sink, once: true");

        RunResult run = Run(text, "jobs", Sabotage.Retry);

        TestScenario.AssertHeld(run);
        Assert.Equal([0, 1, 0], run.Writes.Select(row => row.Duplicates));
    }

    [Theory]
    [InlineData("topic", "t")]
    [InlineData("jobs", "q")]
    [InlineData("sink", "s")]
    public void Wiping_all_replicas_loses_every_write_of_that_component(string hop, string node)
    {
        RunResult run = Run(Pipeline("raft", $"{{id: gone, at: 7s, inject: wipe, nodes: [{node}]}}"));

        ExpectationOutcome lost = run.Expectations.Single(outcome => outcome.That == Lost);
        Assert.Equal(Judgement.Failed, lost.Judgement);
        Assert.Contains(
            $"lost in {hop}. Every replica was destroyed by fault 'gone'",
            lost.Because,
            StringComparison.Ordinal
        );
        Assert.All(run.Writes, row => Assert.Equal(row.Component == hop ? row.Acknowledged : 0, row.Lost));
        Assert.Equal(
            hop == "sink" ? (Judgement.Held, Judgement.Failed) : (Judgement.Failed, Judgement.Held),
            (VerdictOf(run, Orphans), VerdictOf(run, AtLeastOnce))
        );
    }

    [Theory]
    [InlineData("c1", "topic")]
    [InlineData("c2", "jobs")]
    public void A_stopped_consumer_makes_delivery_unknown(string node, string waitingIn)
    {
        RunResult run = Run(Pipeline("sql", $"{{id: f, at: 4.5s, inject: crash, nodes: [{node}]}}"));

        Assert.Equal(
            [
                Judgement.Held,
                Judgement.Held,
                Judgement.Held,
                Judgement.Unknown,
                Judgement.Unknown,
                Judgement.Unknown,
            ],
            Checks.Select(check => VerdictOf(run, check))
        );
        Assert.Equal(waitingIn, run.Writes.Single(row => row.Pending > 0).Component);
    }

    private static string Pipeline(string sink, string faults = "") =>
        $$"""
            scenario: v1
            name: pipeline
            duration: 9s
            topology: {regions: {r: {nodes: [a, t, c1, q, c2, s]} } }
            components:
              api: {kind: service, calls: [topic], runs-on: [a]}
              topic: {kind: message-broker, partitions: 1, runs-on: [t]}
              router: {kind: consumers, of: topic, into: jobs, start: earliest, commit: after, runs-on: [c1]}
              jobs: {kind: message-broker, mode: classic-queue, runs-on: [q]}
              worker: {kind: consumers, of: jobs, into: sink, runs-on: [c2]}
              sink: { {{Sinks[sink]}}, runs-on: [s]}
            workload:
              - {name: orders, target: api, rate: 10/s, mix: {write: 100%}, keys: {count: 1}, starts: 4s, lasts: 2s}
            faults: [{{faults}}]
            expect: [{{string.Join(", ", Checks.Select(check => $"{{that: {check}}}"))}}]
            """;

    private static RunResult Run(string text, string hop = "", Sabotage sabotage = default) =>
        ScenarioRunner.Run(
            Assert.Single(TestScenario.Load(text)),
            new RunOptions
            {
                NamesObserved = false,
                WrapComponent = one => one.Name == hop ? SabotagedClient.Wrap(one, sabotage) : one,
            }
        );

    private static Judgement VerdictOf(RunResult run, string check) =>
        run.Expectations.Single(outcome => outcome.That == check).Judgement;

    private static void AssertFailed(RunResult run, string explanation, params string[] failed)
    {
        Assert.Equal(
            Checks.Select(check => (check, failed.Contains(check) ? Judgement.Failed : Judgement.Held)),
            Checks.Select(check => (check, VerdictOf(run, check)))
        );
        Assert.All(run.Expectations.Where(outcome => outcome.Judgement == Judgement.Failed), outcome =>
        {
            Assert.Contains(explanation, outcome.Because, StringComparison.Ordinal);
            Assert.NotNull(outcome.At);
        });
    }
}
