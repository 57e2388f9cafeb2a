using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Auditing;

/// <summary>Corrupts the writes that an outbox relay, a saga, a gateway or a cache sends to a target.</summary>
public sealed partial class SabotageTests
{
    private const string Raft = "kind: kv-store, protocol: raft";
    private const string Topic = "kind: message-broker, partitions: 1";
    private const string Sql = "kind: database, isolation: serializable";
    private const string Outbox =
        "kind: derived-store, by: outbox, source: other, sink: target, reads: source";
    private const string Gateway = "kind: gateway, routes: [{keys: 'k1*', to: other}, {to: target}]";
    private const string Cache = "kind: cache, of: target, pattern: write-through";

    /// <summary>The options of the component that the clients call, of its target, and of a second store.</summary>
    private static readonly Dictionary<string, (string Api, string Target, string Other)> Intermediaries =
        new(StringComparer.Ordinal)
        {
            ["outbox to topic"] = (Outbox, Topic, Sql),
            ["outbox to raft"] = (Outbox, Raft, Sql),
            ["first saga step"] = (Saga("target", "other"), Raft, Raft),
            ["last saga step"] = (Saga("other", "target"), Raft, Raft),
            ["publishing saga step"] = (Saga("other", "target"), Topic, Raft),
            ["gateway to raft"] = (Gateway, Raft, Raft),
            ["gateway to topic"] = (Gateway, Topic, Raft),
            ["cache to raft"] = (Cache, Raft, Raft),
            ["cache to sql"] = (Cache, Sql, Raft),
        };

    public static TheoryData<string> IntermediaryNames => [.. Intermediaries.Keys];

    [Theory]
    [MemberData(nameof(IntermediaryNames))]
    public void An_intermediary_passes_without_sabotage(string name)
    {
        RunResult run = Run(Through(name));

        TestScenario.AssertHeld(run);
        Assert.True(run.Writes.Single(row => row.Component == "target").Acknowledged > 5);
    }

    [Theory]
    [MemberData(nameof(IntermediaryNames))]
    public void A_fake_acknowledgement_to_an_intermediary_is_a_lost_write_of_its_target(string name)
    {
        RunResult run = Run(Through(name), "target", Sabotage.FakeAcknowledgement);

        AssertFailed(run, "lost in target", Lost, ExactlyOnce, AtLeastOnce);
        Assert.Equal(
            [("target", 1)],
            run.Writes.Where(row => row.Lost > 0).Select(row => (row.Component, row.Lost))
        );
    }

    /// <summary>A saga step on a store is a compare-and-set, which cannot apply twice.</summary>
    [Theory]
    [InlineData("outbox to topic")]
    [InlineData("outbox to raft")]
    [InlineData("publishing saga step")]
    [InlineData("gateway to raft")]
    [InlineData("gateway to topic")]
    [InlineData("cache to raft")]
    public void A_write_that_an_intermediary_applies_twice_is_a_duplicate_in_its_target(string name) =>
        AssertFailed(
            Run(Through(name), "target", Sabotage.ApplyTwice),
            "more than once in target",
            Duplicates,
            ExactlyOnce,
            AtMostOnce
        );

    [Theory]
    [MemberData(nameof(IntermediaryNames))]
    public void Wiping_the_target_of_an_intermediary_fails_and_names_the_target(string name)
    {
        RunResult run = Run(Through(name, "{id: gone, at: 8s, inject: wipe, nodes: [t]}"));

        // An outbox does not keep delivered rows, so it cannot rebuild the target.
        ExpectationOutcome lost = run.Expectations.Single(outcome => outcome.That == Lost);
        Assert.Equal(Judgement.Failed, lost.Judgement);
        Assert.Contains("lost in target", lost.Because, StringComparison.Ordinal);
    }

    private static string Saga(string first, string second) =>
        $"kind: saga, replicas: 1, steps: [{{call: {first}, undo: true}}, {{call: {second}}}]";

    private static string Through(string name, string faults = "") =>
        $$"""
            scenario: v1
            name: intermediary
            duration: 10s
            topology: {regions: {r: {nodes: [a, t, o]} } }
            components:
              api: { {{Intermediaries[name].Api}}, runs-on: [a]}
              target: { {{Intermediaries[name].Target}}, runs-on: [t]}
              other: { {{Intermediaries[name].Other}}, runs-on: [o]}
            workload:
              - {name: orders, target: api, rate: 20/s, mix: {write: 100%}, keys: {count: 2}, starts: 4s, lasts: 2s}
            faults: [{{faults}}]
            expect: [{{string.Join(", ", Checks.Select(check => $"{{that: {check}}}"))}}]
            """;
}
