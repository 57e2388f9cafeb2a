using static Simulation.Tests.Surveys.SurveyScenarios;

namespace Simulation.Tests.Composition;

/// <summary>Tests the steps that make their own operations on stores. The load is 10 requests a second.</summary>
public sealed class StepWriteTests
{
    private const string LoseB = "{id: f, inject: crash, nodes: [n3], at: 11s}";
    private const string StopA = "{id: f, inject: crash, service: a, at: 2s, for: 5s}";

    [Theory]
    // All 100 requests wrote to b, whose only node is lost.
    [InlineData(
        "{call: a, write: true}, {call: b, write: true}",
        LoseB,
        "lost_writes(component=b) >= 99",
        "lost_writes(component=a) == 0"
    )]
    [InlineData("{call: queue, write: true}", LoseB, "lost_writes(component=b) >= 99", "missed_writes == 0")]
    [InlineData("{call: a, write: true, repeat: 3}", "", "duplicates == 0", "lost_writes == 0")]
    // The 50 requests from 2 s to 7 s find the store down, and up to 20 more arrive before its election.
    [InlineData(
        "{call: a, write: true, fail-fast: true, optional: true}",
        StopA,
        "missed_writes >= 49",
        "missed_writes(component=web) <= 70"
    )]
    [InlineData(
        "{async: true, steps: [{call: a, fail-fast: true}, {call: b, write: true, repeat: 2}]}",
        StopA,
        "missed_writes >= 49",
        "missed_writes <= 70"
    )]
    // A failed request promises nothing, and a write whose reply is late is in effect.
    [InlineData("{call: a, write: true, fail-fast: true}", StopA, "missed_writes == 0", "availability < 55%")]
    [InlineData(
        "{call: a, write: true, async: true, store-time: 60ms, policy: {timeout: 50ms}}",
        "",
        "missed_writes == 0",
        "history(users) is exactly-once"
    )]
    // The crash ends the steps of the last two seconds.
    [InlineData(
        "{call: a, write: true, async: true, delay: 2s}",
        "{id: f, inject: crash, service: web, at: 5s, for: 1s}",
        "missed_writes >= 19",
        "missed_writes <= 21"
    )]
    // Both attempts take effect, and both time out.
    [InlineData(
        "{call: a, write: true, store-time: 60ms, policy: {timeout: 50ms, retry: {max: 1}}}",
        "",
        "duplicates >= 99",
        "availability == 0%"
    )]
    // One connection serves 1 / 200 ms = 5 requests a second.
    [InlineData("{call: a, write: true, store-time: 190ms}", "", "availability > 48%", "availability < 58%")]
    [InlineData(
        "{call: a, write: true, fail-fast: true, optional: true}",
        StopA,
        "p99(web.latency) < 20ms",
        "availability == 100%"
    )]
    // A quarter of the attempts are slow, so all six are in one of 4,096 requests.
    [InlineData(
        "{call: b, store-time: {empirical: [1ms, 1ms, 1ms, 400ms]}, policy: {hedge: {after: 20ms, max: 5}}}",
        "",
        "p99(web.latency) < 120ms",
        "availability == 100%"
    )]
    public void A_step_has_the_expected_effect(string steps, string fault, string first, string second)
    {
        string scenario =
            $"{Scenario(steps)}\nfaults: [{fault}]\nexpect: [{{that: '{first}'}}, {{that: '{second}'}}]";

        (int exit, string output, string error) = Simlab(scenario, "run", "-", "--no-report");

        Assert.True(exit == 0, output + error);
    }

    [Theory]
    [InlineData("{call: mail, write: true}", "'write' needs a store or broker")]
    [InlineData("{call: queue, write: true, fail-fast: true}", "'fail-fast' needs a key-value store")]
    [InlineData("{call: a, write: true, forward: true}", "cannot have 'forward'")]
    public void A_key_that_does_not_fit_its_call_is_an_error(string steps, string message)
    {
        (_, string output, string error) = Simlab(Scenario(steps), "validate", "-");

        Assert.Contains(message, output + error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_step_that_still_runs_at_the_end_makes_delivery_unknown()
    {
        string scenario =
            Scenario("{call: a, write: true, async: true, delay: 12s}")
            + "\nexpect: [{that: missed_writes == 0}, {that: history(users) is at-least-once}]";

        Assert.Matches(
            @"(?s)UNKNOWN +missed_writes == 0.*UNKNOWN +history\(users\) is at-least-once",
            Simlab(scenario, "run", "-", "--no-report").Output
        );
    }

    private static string Scenario(string steps) =>
        $$$$"""
            scenario: v1
            name: steps
            duration: 15s
            topology: {regions: {lab: {nodes: [n1, n2, n3]}}}
            components:
              web:
                kind: service
                runs-on: [n1]
                pools: {a: {size: 1, timeout: 200ms}}
                endpoints: {buy: {steps: [{{{{steps}}}}]}, view: {steps: [{call: a, forward: false}]}}
              a: {kind: kv-store, protocol: primary-backup, runs-on: [n2]}
              b: {kind: kv-store, protocol: primary-backup, runs-on: [n3]}
              queue: {kind: message-broker, mode: classic-queue, runs-on: [n1]}
              senders: {kind: consumers, of: queue, into: mail, endpoint: send, runs-on: [n1]}
              mail: {kind: service, runs-on: [n1], endpoints: {health: {}, send: {steps: [{call: b, write: true}]}}}
            workload: [{name: users, target: web, rate: 10/s, arrival: constant, mix: {read: 100%}, lasts: 10s}]
            """;
}
