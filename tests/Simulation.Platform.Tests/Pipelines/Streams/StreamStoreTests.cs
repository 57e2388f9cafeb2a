using Simulation.Histories;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Platform.Tests.Pipelines.Streams;

public sealed class StreamStoreTests
{
    [Theory]
    [InlineData("transactional", "w2", "checkpoint-begun")]
    [InlineData("transactional", "s1", "checkpoint-complete")]
    [InlineData("transactional", "k1", "checkpoint-complete")]
    [InlineData("idempotent", "w1", "checkpoint-begun")]
    [InlineData("idempotent", "s1", "checkpoint-begun")]
    public void Sink_writes_one_key_per_source_record_after_any_crash(string sink, string node, string upon)
    {
        GroundTruth? store = null;

        RunResult run = ScenarioRunner.Run(
            TestScenario.Load(Text(sink, node, upon)).Single(),
            new RunOptions
            {
                WrapComponent = one =>
                {
                    store = one.Name == "bills" ? one.Truth : store;
                    return one;
                },
            }
        );

        int sent = run.Workloads[0].History.Operations.Count(one => one.Function == Functions.Send);
        IEnumerable<string> keys = store!.Changes.Select(change => change.Key).Distinct();
        Assert.Equal("", FaultScenario.UnmetExpectations(run));
        Assert.InRange(sent, 500, 1_000);
        Assert.Equal(sent, keys.Count(key => key.StartsWith("billing/results/", StringComparison.Ordinal)));
    }

    private static string Text(string sink, string node, string upon) =>
        $$"""
            scenario: v1
            name: test
            duration: 45s
            topology:
              regions: {lab: {nodes: [b1, w1, w2, s1, k1]} }
            components:
              clicks: {kind: message-broker, runs-on: [b1], partitions: 2, replicas: 1}
              snapshots: {kind: kv-store, protocol: raft, runs-on: [b1]}
              bills: {kind: kv-store, protocol: raft, runs-on: [k1]}
              billing:
                kind: pipeline
                of: clicks
                into: bills
                runs-on: [w1, w2]
                parallel: 2
                sink-on: s1
                window: off
                checkpoint: {every: 4s, into: snapshots}
                sink: {{sink}}
            workload:
              - {name: visitors, kind: messages, clients: {lab: 2}, target: clicks, rate: 50/s, drain: 30s}
            faults: [{id: death, at: 6s, upon: {{upon}}, delay: 4ms, for: 2s, inject: crash, nodes: [{{node}}]}]
            expect: [{that: history(visitors) is exactly-once}]
            """;
}
