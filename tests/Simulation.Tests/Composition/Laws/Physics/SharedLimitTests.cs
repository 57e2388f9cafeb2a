using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition.Laws.Physics;

/// <summary>Tests what shares a link or a disk, and what does not.</summary>
public sealed class SharedLimitTests
{
    private const string Idle = "idle: {kind: message-broker}";
    private const string Writes =
        "workload: [{name: w, target: db, rate: 10/s, mix: {write: 100%}, keys: {count: 100000}}]";

    /// <summary>A link of 1 MB/s carries 20 values of 50 KB a second.</summary>
    [Theory]
    [InlineData("between: [east, west]", "")]
    [InlineData("between: [east, west]", ", zones: [a, b, c]")]
    [InlineData("between: [gcp, aws]", ", zones: [a, b, c]")]
    [InlineData("from: east, to: west", ", zones: [a, b, c]")]
    public void A_link_has_its_bandwidth_once_whatever_the_number_of_zones(string ends, string zones) =>
        Check(
            $$"""
            topology:
              regions: {east: {cloud: aws, nodes: 1{{zones}} }, west: {cloud: gcp, nodes: 3{{zones}} } }
              links: [{ {{ends}}, latency: 10ms, bandwidth: 1MB/s }]
            components: {db: {kind: service, replicas: 3, workers: 100, runs-on: [west]} }
            workload:
              - {name: w, target: db, clients: {east: 24}, think: 10ms, timeout: 5s, value: 50KB,
                 mix: {write: 100%}, roam: 100%}
            expect: [{that: throughput <= 21/s, during: 6s..14s}, {that: throughput >= 18/s, during: 6s..14s}]
            """
        );

    [Fact]
    public void The_two_directions_of_a_link_do_not_share_its_bandwidth() =>
        Check(
            """
            topology:
              regions: {east: {nodes: 1}, west: {nodes: 1}}
              links: [{between: [east, west], latency: 10ms, bandwidth: 1MB/s}]
            components: {left: {kind: service, runs-on: [east]}, right: {kind: service, runs-on: [west]}}
            workload:
              - {name: out, target: right, clients: {east: 1}, rate: 15/s, arrival: constant, value: 50KB,
                 mix: {write: 100%}}
              - {name: back, target: left, clients: {west: 1}, rate: 15/s, arrival: constant, value: 50KB,
                 mix: {write: 100%}}
            expect: [{that: availability == 100%}]
            """
        );

    [Theory]
    [InlineData("product: patroni")]
    [InlineData("kind: kv-store, protocol: raft")]
    [InlineData("kind: kv-store, protocol: chain")]
    public void An_idle_component_does_not_replace_the_disk_of_a_store_on_the_same_nodes(string store)
    {
        string db = $"db: {{{store}, disk: {{fsync: 20ms}} }}";
        foreach (string components in (string[])[$"{db}, {Idle}", $"{Idle}, {db}"])
        {
            LabScenario.Expect($"components: {{{components}}}\n{Writes}", "min(latency) >= 20ms");
        }
    }

    [Theory]
    [InlineData("fsync: 5ms", false)]
    [InlineData("fsync: 20ms", false)]
    [InlineData("rate: 1MB/s", false)]
    [InlineData("fsync: 50ms", true)]
    public void A_failure_is_unknown_if_another_component_slows_the_disk(string other, bool differs)
    {
        string scenario = LabScenario.Text(
            $$"""
            components:
              db: {product: patroni, disk: {fsync: 20ms} }
              idle: {kind: message-broker, disk: { {{other}} } }
            {{Writes}}
            expect: [{that: p50(latency) < 10ms}]
            """
        );

        RunResult run = TestScenario.RunWithNamedModels(TestScenario.Load(scenario).Single());

        Assert.Equal(differs ? Judgement.Unknown : Judgement.Failed, run.Expectations[0].Judgement);
    }

    private static void Check(string blocks) =>
        TestScenario.AssertHeld(
            TestScenario.RunWithNamedModels(
                TestScenario.Load($"scenario: v1\nname: law\nduration: 16s\n{blocks}").Single()
            )
        );
}
