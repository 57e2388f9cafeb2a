using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Platform.Tests.Pipelines.Streams;

public sealed class StreamTests
{
    private const string Checkpoints = "checkpoint: {every: 5s, into: snapshots";

    /// <summary>Delays checkpoint barriers between the two workers by one second.</summary>
    private const string Slow = "{id: far, at: 1s, inject: latency, link: [w1, w2], add: 1s}";

    [Theory]
    [InlineData("w1", "23s")]
    [InlineData("w2", "20.003s")]
    [InlineData("w2", "24.9s")]
    [InlineData("s1", "20.002s")]
    public void Replay_after_a_crash_has_no_missing_or_duplicate_results(string node, string at)
    {
        RunResult run = Run(
            Checkpoints + "}, sink: transactional",
            $"{{id: death, at: {at}, for: 2s, inject: crash, nodes: [{node}]}}"
        );

        Assert.Equal((0, 0), (Metric(run, "missing"), Metric(run, "repeated")));
        Assert.True(Metric(run, "results") > 0);
        Assert.True(node == "s1" || Metric(run, "replayed") > 0);
    }

    [Theory]
    [InlineData("exactly-once", false)]
    [InlineData("at-least-once", true)]
    public void At_least_once_checkpoints_can_count_records_twice(string mode, bool isRepeated)
    {
        RunResult run = Run(
            $"{Checkpoints}, mode: {mode}}}, sink: idempotent",
            Slow + ", {id: death, at: 23s, for: 2s, inject: crash, nodes: [w1]}"
        );

        Assert.Equal(0, Metric(run, "missing"));
        Assert.Equal(isRepeated, Metric(run, "repeated") > 0);
    }

    [Fact]
    public void Slow_worker_applies_backpressure_to_the_source()
    {
        RunResult run = Run(
            "work: 200us",
            "{id: slow, at: 10s, for: 10s, inject: slow-node, nodes: [w2], factor: 60}"
        );

        Assert.True(Metric(run, "lag.max") > 3e9);
        Assert.True(Metric(run, "back-pressure.highest") >= 1);
        Assert.Equal(0, Metric(run, "missing"));
    }

    [Fact]
    public void Results_pause_during_a_sink_outage_and_none_are_lost()
    {
        RunResult run = Run(
            Checkpoints + "}, sink: transactional",
            "{id: away, at: 15s, for: 12s, inject: partition, groups: [[s1], [w1, w2]]}",
            "{that: clicks.results == 0, during: 17s..27s}, {that: clicks.results >= 1, during: 27s..45s}"
        );

        Assert.Equal("", FaultScenario.UnmetExpectations(run));
        Assert.Equal((0, 0), (Metric(run, "missing"), Metric(run, "repeated")));
    }

    [Fact]
    public void Missed_checkpoint_stops_blocking_when_the_next_one_starts()
    {
        RunResult run = Run(
            Checkpoints + ", timeout: 2s, tolerable-failures: 5}, sink: transactional",
            "{id: missed, at: 14s, for: 3s, inject: partition, nodes: [w2]}",
            "{that: clicks.results >= 1, during: 35s..45s}"
        );

        Assert.Equal("", FaultScenario.UnmetExpectations(run));
        Assert.True(Metric(run, "checkpoints-failed") > 0);
        Assert.Equal((0, 0), (Metric(run, "missing"), Metric(run, "repeated")));
    }

    [Theory]
    [InlineData("into: snapshots, sink: plain", "deduplicates results by key")]
    [InlineData("trigger: drift", "require 'mode: dag'")]
    [InlineData("sink: transactional", "checkpoints are off")]
    [InlineData(Checkpoints + "}, sink: plain", "cannot undo or deduplicate")]
    [InlineData("checkpoint: {every: 5s}", "checkpoints need storage")]
    [InlineData("checkpoint: {into: snapshots}", "set 'every'")]
    [InlineData("of: snapshots", "'snapshots' accepts operations on single keys")]
    [InlineData("of: queue", "needs a log that it can replay")]
    [InlineData("source: {rate: 5/s}, of: snapshots", "remove either 'of' or 'source'")]
    public void Invalid_stream_options_are_rejected(string options, string message) =>
        Assert.Contains(TestScenario.Problems(Text(options, "", "")), problem =>
            problem.Contains(message, StringComparison.Ordinal)
        );

    private static double Metric(RunResult run, string name) => FaultScenario.Metric(run, "clicks." + name);

    private static RunResult Run(string options, string faults, string expect = "") =>
        TestScenario.Run(TestScenario.Load(Text(options, faults, expect)).Single());

    private static string Text(string options, string faults, string expect) =>
        $$"""
            scenario: v1
            name: test
            duration: 45s
            topology:
              regions: {lab: {nodes: [w1, w2, s1, k1]} }
              links: [{within: [lab], latency: 200us}]
            components:
              snapshots: {kind: kv-store, protocol: raft, runs-on: [k1], replication: {factor: 1} }
              queue: {kind: message-broker, mode: classic-queue, runs-on: [k1]}
              clicks:
                { kind: pipeline, runs-on: [w1, w2], parallel: 2, sink-on: s1, window: {tumbling: 5s}, {{options}} }
            workload: []
            faults: [{{faults}}]
            expect: [{{expect}}]
            """;
}
