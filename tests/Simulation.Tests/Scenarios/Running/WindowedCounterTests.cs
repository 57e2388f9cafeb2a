using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Running;

/// <summary>Checks that metrics respect their time window and location filter, and exclude the warm-up.</summary>
public sealed class WindowedCounterTests
{
    private const string World = """
        scenario: v1
        name: counted
        duration: 12s
        warmup: 4s
        topology:
          regions:
            eu: {nodes: [n1, n2]}
            us: {nodes: [n3]}
        components:
          store: {kind: kv-store, protocol: primary-backup}
        workload:
          - {name: people, clients: {eu: 2}, target: store, rate: 50/s, keys: {count: 5}}
        faults:
          - {id: early, at: 1s, for: 1s, inject: partition, groups: [[eu], [us]]}
          - {id: cut, at: 6s, for: 2s, inject: partition, groups: [[eu], [us]]}
        """;

    [Theory]
    [InlineData("messages_dropped == 0", "steady", Judgement.Held)]
    [InlineData("messages_dropped > 0", "cut", Judgement.Held)]
    [InlineData("messages_dropped == 0", "recovery", Judgement.Held)]
    [InlineData("messages_dropped{node=n2} == 0", "cut", Judgement.Held)]
    [InlineData("messages_sent{region=us} / messages_sent < 50%", "cut", Judgement.Held)]
    public void Message_counts_respect_the_window_and_location_filters(
        string that,
        string during,
        Judgement judgement
    )
    {
        RunResult run = Run(
            $"{Without(World, "early")}\nexpect:\n  - {{that: \"{that}\", during: {during}}}\n"
        );

        Assert.Equal(judgement, run.Expectations[0].Judgement);
    }

    [Fact]
    public void Counts_per_region_and_per_window_sum_to_the_total()
    {
        RunResult run = Run(
            World
                + """

                expect:
                  - that: messages_sent < 0
                  - that: messages_sent{region=eu} < 0
                  - that: messages_sent{region=us} < 0
                  - {that: messages_sent < 0, during: 4s..8s}
                  - {that: messages_sent < 0, during: 8s..12s}
                """
        );

        int[] was =
        [
            .. run.Expectations.Select(one => int.Parse(one.Was, System.Globalization.NumberStyles.Any)),
        ];
        Assert.True(was[1] > was[2] && was[2] > 0);
        Assert.Equal(was[0], was[1] + was[2]);
        Assert.Equal(was[0], was[3] + was[4]);
    }

    [Fact]
    public void The_warm_up_is_excluded_from_all_results()
    {
        RunResult run = Run(World);

        double Metric(string name) => run.Metrics.Single(metric => metric.Name == name).Value;
        WindowOutcome whole = run.Workloads[0].Windows[0];
        WindowOutcome early = run.Workloads[0].Windows[1];

        Assert.InRange(Metric("client.ok"), whole.Succeeded - 2, whole.Succeeded + 2);
        Assert.InRange(Metric("client.ok"), 300, 500);
        Assert.Equal(0, early.Succeeded + early.Refused + early.Lost);
        Assert.Equal(run.Fingerprint, Run(World.MustReplace("warmup: 4s", "warmup: 0s")).Fingerprint);
    }

    [Fact]
    public void Rolled_back_writes_are_counted_by_workload_and_window()
    {
        RunResult run = Run(
            """
            scenario: v1
            name: taken-back
            duration: 30s
            topology:
              regions:
                eu: {nodes: [n1]}
                us: {nodes: [n2, n3]}
            components:
              store: {kind: kv-store, protocol: primary-backup}
              calm: {kind: kv-store, protocol: raft}
            workload:
              - {name: people, clients: {eu: 2}, target: store, rate: 50/s}
              - {name: others, clients: {us: 2}, target: calm, rate: 10/s}
            faults:
              - {id: cut, at: 5s, for: 10s, inject: partition, groups: [[eu], [us]]}
            expect:
              - that: rolled_back_writes > 10
              - that: rolled_back_writes{workload=others} == 0
              - {that: rolled_back_writes == 0, during: steady}
              - {that: rolled_back_writes > 10, during: recovery}
            """
        );

        Assert.All(run.Expectations, one => Assert.Equal(Judgement.Held, one.Judgement));
    }

    [Fact]
    public void Clients_in_a_failed_region_are_reported_as_silent()
    {
        RunResult run = Run(
            """
            scenario: v1
            name: silent
            duration: 10s
            topology:
              regions: {eu: {nodes: 3}, us: {nodes: 3}}
            components:
              store: {kind: kv-store, protocol: raft}
            workload:
              - {name: people, clients: {eu: 2, us: 3}, target: store, rate: 50/s}
            faults:
              - {id: gone, at: 3s, for: 2s, inject: region-outage, region: eu}
            """
        );

        Assert.Equal(
            (2, 5),
            (run.Workloads[0].Windows[1].SilentClients, run.Workloads[0].Windows[1].Clients)
        );
        Assert.Equal(2, run.Workloads[0].Windows[0].SilentClients);
    }

    private static string Without(string text, string fault) =>
        string.Join('\n', text.Split('\n').Where(line => !line.Contains(fault, StringComparison.Ordinal)));

    private static RunResult Run(string text) => TestScenario.Run(TestScenario.Load(text).Single());
}
