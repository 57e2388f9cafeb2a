using Simulation.Catalogue;
using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Running;

public sealed class FaultTriggerTests
{
    private const string Scenario = """
        scenario: v1
        name: triggers
        seed: 4
        duration: 40s
        warmup: 5s
        topology:
          regions: {lab: {nodes: [n1, n2, n3, n4, n5]}}
        components:
          store: {kind: kv-store, protocol: raft}
        workload:
          - {name: people, clients: {lab: 2}, target: store, rate: 20/s, timeout: 2s}
        faults:
          - {id: second, upon: leader-elected, inject: pause, nodes: [n5], for: 35s}
          - {id: third, upon: first healed, delay: 3s, inject: pause, nodes: [n5], for: 1s}
          - {id: never, upon: snapshot-taken, inject: pause, nodes: [n5]}
          - {id: first, at: 10s, for: 5s, inject: crash, roles: [leader], mode: one}
        expect:
          - {that: availability > 1%, during: never}
        """;

    [Fact]
    public void A_triggered_fault_starts_on_its_event_after_the_warm_up()
    {
        RunResult run = Run(Scenario);

        FaultOutcome first = Of(run, "first");
        Assert.True(Of(run, "second").Start > first.Start + 100.Milliseconds);
        Assert.True(Of(run, "second").Start < first.Start + 2.Seconds);
        Assert.Null(Of(run, "second").End);
        Assert.Equal(first.End + 3.Seconds, Of(run, "third").Start);
        Assert.Equal(first.End + 4.Seconds, Of(run, "third").End);
    }

    [Fact]
    public void A_fault_that_is_never_triggered_reports_it()
    {
        RunResult run = Run(Scenario);

        FaultOutcome never = Of(run, "never");
        Assert.Equal(Judgement.Unknown, run.Expectations[0].Judgement);
        Assert.Empty(never.Activations);
        Assert.True(never.TouchedNothing);
        Assert.Equal("never started: event 'snapshot-taken' did not occur", never.Effect);
    }

    [Fact]
    public void Trigger_times_do_not_affect_the_fault_plan_fingerprint()
    {
        RunResult one = Run(Scenario);
        RunResult other = Run(Scenario.MustReplace("seed: 4", "seed: 5"));

        Assert.NotEqual(Of(one, "second").Start, Of(other, "second").Start);
        Assert.Equal(FaultPlan.Fingerprint(one), FaultPlan.Fingerprint(other));
    }

    [Fact]
    public void A_repeating_triggered_fault_strikes_each_new_leader()
    {
        RunResult run = Run(
            WithFaults(
                "{id: first, at: 10s, for: 1s, inject: crash, roles: [leader]}",
                "{id: each, upon: new-leader, for: 1s, every: 1001ms, until: 20s, inject: crash, roles: [trigger]}"
            )
        );

        SimTime[] elections =
        [
            .. run.Happened.Where(one => one.Name == "leader-elected").Select(one => one.Time),
        ];
        var activations = Of(run, "each").Activations;
        Assert.NotEmpty(activations);
        Assert.All(activations, one => Assert.Contains(one.Start, elections));
        Assert.All(activations, one => Assert.Equal(one.Start + 1.Seconds, one.End));
        Assert.Equal(
            run.Happened.Last(one => one.Name == "leader-elected" && one.Time == activations[^1].Start).Node,
            Of(run, "each").Target
        );
    }

    [Fact]
    public void A_triggered_fault_waits_for_its_interval_and_stops_at_its_end()
    {
        // Another fault ends at every full second from 6 s, so the trigger is used at 6, 9, 12, 15 and 18 s.
        RunResult run = Run(
            WithFaults(
                "{id: tick, at: 5500ms, for: 500ms, every: 1s, inject: latency, add: 1ms}",
                "{id: slow, upon: tick healed, for: 2400ms, every: 2500ms, until: 19s, inject: pause, nodes: [n5]}"
            )
        );

        Assert.Equal(
            ["6s", "9s", "12s", "15s", "18s"],
            Of(run, "slow").Activations.Select(one => one.Start.ToString())
        );
        Assert.Equal("20.4s", Of(run, "slow").End.ToString());
    }

    [Fact]
    public void A_fault_can_strike_a_node_while_it_recovers()
    {
        RunResult run = Run(
            WithFaults(
                "{id: first, at: 10s, for: 5s, inject: crash, nodes: [n2]}",
                "{id: again, upon: node-restarted, delay: 3ms, for: 1s, inject: crash, roles: [trigger]}"
            )
        );

        Assert.Equal(("15.003s", "n2"), (Of(run, "again").Start.ToString(), Of(run, "again").Target));
    }

    [Theory]
    [InlineData("none", Judgement.Held)]
    [InlineData("acknowledge-before-sync", Judgement.Failed)]
    public void A_power_failure_with_unsynced_data_loses_only_writes_that_were_acknowledged_early(
        string bug,
        Judgement expected
    )
    {
        // The write is acknowledged within a few milliseconds, and its fsync takes 50.
        string text = WithFaults("{id: cut, upon: unsynced-data, delay: 40ms, for: 1s, inject: crash}")
            .MustReplace("protocol: raft", $"protocol: raft, disk: {{fsync: 50ms}}, raft: {{planted: {bug}}}")
            .MustReplace("20/s", "1/s");

        Assert.Equal(expected, Run(text + "expect: [{that: lost_writes == 0}]").Expectations[0].Judgement);
    }

    [Theory]
    [InlineData(
        "raft",
        "upon: b healed, for: 1s",
        "upon: a healed, for: 1s",
        "fault 'b' never starts: it waits for 'a healed'"
    )]
    [InlineData("raft", "upon: b healed", "at: 9s", "fault 'b' never ends")]
    [InlineData("raft", "upon: node-restarted", "at: 9s, for: 1s", "no earlier fault restarts a node")]
    [InlineData(
        "raft",
        "upon: fault-healed, for: 1s",
        "upon: fault-healed, for: 1s",
        "no earlier fault ends"
    )]
    [InlineData("quorum", "upon: new-leader", "at: 9s", "no component has a leader")]
    [InlineData(
        "quorum",
        "upon: leader-elected",
        "at: 9s",
        "no component emits 'leader-elected' with its protocol"
    )]
    [InlineData("raft", "upon: b healed", "upon: new-leader, for: 1s", null)]
    [InlineData("primary-backup", "upon: new-leader", "upon: unsynced-data", null)]
    public void A_trigger_that_can_never_occur_is_reported_before_the_run(
        string protocol,
        string a,
        string b,
        string? cause
    )
    {
        string text = WithFaults(
                $"{{id: a, {a}, inject: blackhole, nodes: [n1]}}",
                $"{{id: b, {b}, inject: blackhole, nodes: [n2]}}"
            )
            .MustReplace("protocol: raft", "protocol: " + protocol);

        LoadResult loaded = ScenarioLoader.Load(
            "test.yaml",
            text,
            new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
        );

        Assert.Equal(
            cause is null ? null : "fault 'a' can never start, because " + cause,
            loaded.Problems.Select(problem => problem.Message).FirstOrDefault()
        );
    }

    [Theory]
    [InlineData("")]
    [InlineData("swarm: {}")]
    public void Faults_that_wait_for_each_other_are_an_error(string swarm)
    {
        string text = WithFaults(
            "{id: a, upon: b healed, for: 1s, inject: crash}",
            "{id: b, upon: a healed, for: 1s, inject: pause}"
        );

        LoadResult loaded = ScenarioLoader.Load(
            "test.yaml",
            text + swarm,
            new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
        );

        Assert.Empty(loaded.Cells);
        Assert.Equal(2, loaded.Problems.Count);
    }

    [Fact]
    public void The_trigger_selects_the_replica_of_a_component()
    {
        RunResult run = Run(
            WithFaults(
                "{id: first, at: 10s, for: 5s, inject: crash, nodes: [n2]}",
                "{id: again, upon: node-restarted, delay: 1s, for: 1s, inject: crash, service: store, roles: [trigger]}"
            )
        );

        Assert.False(Of(run, "again").TouchedNothing);
        Assert.Contains("n2", Of(run, "again").Target, StringComparison.Ordinal);
    }

    private static string WithFaults(params string[] faults) =>
        Scenario[..Scenario.IndexOf("faults:", StringComparison.Ordinal)]
        + $"faults: [{string.Join(", ", faults)}]\n";

    private static RunResult Run(string scenario) => TestScenario.Run(TestScenario.Load(scenario)[0]);

    private static FaultOutcome Of(RunResult run, string id) => run.Faults.Single(fault => fault.Id == id);
}
