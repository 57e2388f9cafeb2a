using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Auditing;

/// <summary>The verdicts and causes for writes that expire, are skipped, or are lost during the warm-up.</summary>
public sealed class UndeliveredWriteTests
{
    private const string Store = "db: {kind: kv-store, protocol: raft, runs-on: [d]}";
    private const string Api = "api: {kind: service, calls: [broker], runs-on: [a]}";
    private const string Topic = "broker: {kind: message-broker, runs-on: [b]}";
    private const string Group =
        "app: {kind: consumers, of: broker, into: db, start: earliest, runs-on: [c]}";
    private const string QueueConsumers = "app: {kind: consumers, of: broker, into: db, runs-on: [c]}";
    private const string ConsumersDown = "{id: f, at: 1ms, for: 8s, inject: crash, nodes: [c]}";
    private const string AtLeastOnce = "history(w) is at-least-once";
    private const string Writes = "target: api, mix: {write: 100%}";
    private const string Messages = "target: broker, kind: messages";

    [Theory]
    [InlineData(Writes, "mode: classic-queue, message-ttl: 200ms", QueueConsumers, "message-ttl")]
    [InlineData(Messages, "mode: quorum-queue, message-ttl: 200ms", QueueConsumers, "message-ttl")]
    [InlineData(Writes, "retention: 1s, retention-check: 1s", Group, "retention")]
    [InlineData(Messages, "retention: 1s, retention-check: 1s", Group, "retention")]
    public void Messages_that_expire_unread_are_missed(
        string load,
        string broker,
        string consumers,
        string cause
    )
    {
        RunResult run = Run(
            $"{Store}, {Api}, {consumers}, broker: {{kind: message-broker, runs-on: [b], {broker}}}",
            ConsumersDown,
            [AtLeastOnce, "history(w) is exactly-once", "lost_writes == 0"],
            load
        );

        Assert.Equal(
            [Judgement.Failed, Judgement.Failed, Judgement.Held],
            run.Expectations.Select(one => one.Judgement)
        );
        Assert.Contains($"expired ({cause})", run.Expectations[0].Because, StringComparison.Ordinal);
        Assert.Equal(
            Row(run, "broker").Acknowledged - Row(run, "db").Acknowledged,
            Row(run, "broker").Missed
        );
    }

    [Theory]
    [InlineData("retention: 5s, retention-check: 1s", Group, "")]
    [InlineData("cleanup: compact", Group, "{id: f, at: 1ms, for: 17s, inject: crash, nodes: [c]}")]
    [InlineData(
        "mode: classic-queue, message-ttl: 200ms, dead-letter: aside",
        QueueConsumers + ", aside: {kind: message-broker, mode: classic-queue, runs-on: [b]}",
        ConsumersDown
    )]
    public void Messages_that_are_read_compacted_or_dead_lettered_are_not_missed(
        string broker,
        string consumers,
        string fault
    ) =>
        TestScenario.AssertHeld(
            Run(
                $"{Store}, {Api}, {consumers}, broker: {{kind: message-broker, runs-on: [b], {broker}}}",
                fault,
                [AtLeastOnce]
            )
        );

    [Fact]
    public void Writes_lost_during_the_warm_up_count_unless_the_expectation_has_a_window()
    {
        RunResult run = Run(
            $"{Store}, {Api}, {Topic}, {Group}",
            "{id: f, at: 3s, for: 1s, inject: crash, nodes: [b]}",
            ["lost_writes == 0", "lost_writes(component=broker) == 0", "lost_writes == 0, during: 6s..20s"],
            warmup: "6s"
        );

        Assert.Equal(
            [Judgement.Failed, Judgement.Failed, Judgement.Unknown],
            run.Expectations.Select(one => one.Judgement)
        );
        Assert.StartsWith("No matching write", run.Expectations[2].Because, StringComparison.Ordinal);
        Assert.Equal($"{Row(run, "broker").Lost}", run.Expectations[0].Was);
    }

    [Fact]
    public void Duplicates_of_writes_sent_during_the_warm_up_count()
    {
        RunResult run = Run(
            $"db: {{kind: database, isolation: serializable, runs-on: [d]}}, {Api}, {Topic}, {Group}",
            "{id: f, at: 4.5s, for: 1s, inject: crash, nodes: [c]}",
            ["duplicates == 0"],
            warmup: "4s",
            duration: "70s"
        );

        Assert.Equal(Judgement.Failed, run.Expectations[0].Judgement);
        Assert.Equal($"{Row(run, "db").Duplicates}", run.Expectations[0].Was);
    }

    [Fact]
    public void A_missed_write_names_its_group_if_two_groups_write_to_one_store() =>
        AssertExplains(
            "will never reach db through other.",
            $"{Store}, {Api}, {Topic}, {Group}, other: {{kind: consumers, of: broker, into: db, "
                + "start: earliest, runs-on: [c], poison: 20%, on-poison: skip}",
            ""
        );

    [Fact]
    public void A_write_lost_in_a_write_behind_cache_names_the_cache_and_the_fault() =>
        AssertExplains(
            "The write-behind buffer of api had the only copy when it was stopped by fault 'f' at 3s.",
            "db: {kind: database, isolation: serializable, runs-on: [d]}, "
                + "api: {kind: cache, of: db, pattern: write-behind, flush-after: 5s, runs-on: [c]}",
            "{id: f, at: 3s, for: 1s, inject: crash, nodes: [c]}"
        );

    [Fact]
    public void A_write_lost_in_a_conflict_names_the_conflict() =>
        AssertExplains(
            "conflicting versions",
            "db: {kind: kv-store, protocol: multi-leader, runs-on: [c, d]}, "
                + "api: {kind: service, calls: [db], runs-on: [a]}",
            "{id: f, at: 1s, for: 3s, inject: partition, groups: [[c], [d]]}"
        );

    private static void AssertExplains(string expected, string components, string fault) =>
        Assert.Contains(
            expected,
            Run(components, fault, [AtLeastOnce]).Expectations[0].Because,
            StringComparison.Ordinal
        );

    private static WritesOutcome Row(RunResult run, string component) =>
        run.Writes.Single(row => row.Component == component);

    private static RunResult Run(
        string components,
        string fault,
        string[] checks,
        string load = Writes,
        string warmup = "0s",
        string duration = "30s"
    ) =>
        TestScenario.RunWithNamedModels(
            TestScenario.Load(
                $$"""
                scenario: v1
                name: undelivered
                duration: {{duration}}
                warmup: {{warmup}}
                topology: {regions: {r: {nodes: [a, b, c, d]} } }
                components: { {{components}} }
                workload: [{name: w, {{load}}, rate: 20/s, lasts: 4s, keys: {count: 4} }]
                faults: [{{fault}}]
                expect: [{{string.Join(", ", checks.Select(check => $"{{that: {check}}}"))}}]
                """
            )[0]
        );
}
