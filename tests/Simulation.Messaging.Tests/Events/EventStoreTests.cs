using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Messaging.Tests.Events;

/// <summary>Tests event stores through scenario files.</summary>
public sealed class EventStoreTests
{
    private const string Faults = """
        faults:
          - {id: crash, at: 3s, for: 2s, inject: crash, roles: [leader]}
          - {id: cut, at: 7s, for: 3s, inject: partition, nodes: [n2]}
          - {id: loss, at: 11s, for: 3s, inject: packet-loss, loss: 20%, nodes: [n3]}
        """;

    [Theory]
    [InlineData("retry: 3", "kind: commands", "strict-serializable", true)]
    [InlineData("snapshot-every: 4", "kind: commands", "strict-serializable", true)]
    [InlineData("reads: any", "kind: commands", "serializable", true)]
    [InlineData("expect: any", "kind: commands", "serializable", false)]
    [InlineData("retry: 3", "kind: rw-register, max-txn-length: 1", "strict-serializable", true)]
    public void Event_store_meets_its_consistency_model_under_faults(
        string options,
        string workload,
        string model,
        bool isKept
    )
    {
        RunResult run = TestScenario.Run(
            TestScenario.Load(Text(options, workload, Faults, $"history(tellers) is {model}"))[0]
        );

        Assert.Equal(isKept, run.Expectations.All(one => one.Judgement == Judgement.Held));
    }

    [Theory]
    [InlineData("schema: {from: 6s, every: 2s}", "accounts.too-new >= 10")]
    [InlineData("schema: {from: 6s, every: 2s, readers: 5s}", "accounts.too-new == 0")]
    [InlineData("schema: {from: 6s, every: 2s, readers: 5s}", "accounts.upcasts >= 100")]
    [InlineData(
        "schema: {from: 6s, every: 2s}, snapshot-every: 4",
        "history(tellers) is strict-serializable"
    )]
    public void Application_does_not_read_events_with_a_newer_schema(string options, string expected)
    {
        RunResult run = TestScenario.Run(
            TestScenario.Load(Text(options, "kind: commands", Faults, expected))[0]
        );

        Assert.All(run.Expectations, one => Assert.Equal(Judgement.Held, one.Judgement));
    }

    [Theory]
    [InlineData(
        "schema: {from: 6s, readers: 7s}",
        "kind: commands",
        "must not be later than 'from', because an application that writes a version can also read it"
    )]
    [InlineData(
        "retry: 3",
        "kind: list-append",
        "'accounts' supports only single-key transactions, but those of 'list-append' use several keys"
    )]
    [InlineData(
        "retry: 3",
        "kind: register",
        "an event-store does not support a workload of kind 'register'"
    )]
    [InlineData(
        "expect: any, retry: 5",
        "kind: commands",
        "has no effect with 'expect: any', because appends never conflict"
    )]
    public void Invalid_event_store_options_are_rejected(string options, string workload, string problem) =>
        Assert.Contains(TestScenario.Problems(Text(options, workload, "", "lost_writes == 0")), found =>
            found.EndsWith(problem, StringComparison.Ordinal)
        );

    [Fact]
    public void Refused_command_is_not_committed_by_its_retry()
    {
        const string Slow = "faults: [{id: f, at: 2s, for: 12s, inject: latency, add: 100ms, jitter: 90ms}]";
        string text = Text("retry: 0", "kind: commands", Slow, "history(tellers) is strict-serializable");

        RunResult result = TestScenario.Run(TestScenario.Load(text.MustReplace("count: 3", "count: 40"))[0]);

        Assert.Equal(Judgement.Held, result.Expectations.Single().Judgement);
    }

    [Fact]
    public void Same_seed_gives_the_same_fingerprint()
    {
        string text = Text("snapshot-every: 4", "kind: commands", Faults, "lost_writes == 0");

        RunResult one = TestScenario.Run(TestScenario.Load(text)[0]);
        RunResult again = TestScenario.Run(TestScenario.Load(text)[0]);

        Assert.Equal(one.Fingerprint, again.Fingerprint);
    }

    private static string Text(string options, string workload, string faults, string expected) =>
        $$"""
            scenario: v1
            name: events
            seed: 3
            duration: 16s
            topology:
              regions:
                lab: {nodes: [n1, n2, n3, n4]}
              links:
                - {within: [lab], latency: 2ms}
            components:
              accounts: {kind: event-store, {{options}}}
            workload:
              - name: tellers
                target: accounts
                clients: {lab: 6}
                rate: 100/s
                keys: {count: 3}
                timeout: 3s
                retry: {max: 3, attempt-timeout: 500ms}
                {{workload.Replace(", ", "\n    ", StringComparison.Ordinal)}}
            {{faults}}
            expect:
              - that: {{expected}}
            """;
}
