using Simulation.Catalogue;
using Simulation.Kernel.Time;
using Simulation.Language.Problems;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests;

/// <summary>Tests the key <c>ends-upon</c> of a fault.</summary>
public sealed class EndTriggerTests
{
    private const string Slow = "inject: latency, add: 1ms";

    /// <summary>A fault that ends at every full second.</summary>
    private const string Tick = $"{{id: tick, at: 500ms, for: 500ms, every: 1s, {Slow}}}";

    [Fact]
    public void A_fault_ends_after_its_trigger_within_its_age_and_keeps_its_gap()
    {
        var periods = Run(
            $"at: 1700ms, for: 3s, every: 3200ms, until: 16s, ends-upon: tick healed, {Slow}",
            Tick
        )
            .Faults[0]
            .Activations;

        Assert.InRange(periods.Count, 7, 16);
        Assert.All(periods, period =>
        {
            SimTime signal = SimTime.Zero + (1.Seconds * (1 + (period.Start.Nanoseconds / 1_000_000_000)));
            Assert.InRange((period.End!.Value - signal).Nanoseconds, 0, (signal - period.Start).Nanoseconds);
        });
        Assert.All(periods.Zip(periods.Skip(1)), pair =>
            Assert.Equal(pair.First.End + 200.Milliseconds, pair.Second.Start)
        );
    }

    [Fact]
    public void A_fault_keeps_its_times_if_the_trigger_does_not_occur() =>
        Assert.Equal(
            ["2s 5s", "6s 9s"],
            Run($"at: 2s, for: 3s, every: 4s, until: 10s, ends-upon: new-leader, {Slow}")
                .Faults[0]
                .Activations.Select(one => $"{one.Start} {one.End}")
        );

    [Fact]
    public void Jitter_lengthens_the_gap()
    {
        var periods = Run(
            "at: 1700ms, for: 3s, every: 3200ms, jitter: 50ms, ends-upon: tick healed, inject: pause",
            Tick
        )
            .Faults[0]
            .Activations;

        Assert.All(
            periods.Zip(periods.Skip(1), (one, next) => (next.Start - one.End!.Value).Nanoseconds),
            gap => Assert.InRange(gap, 200_000_001, 250_000_000)
        );
    }

    [Fact]
    public void A_fault_with_both_triggers_waits_for_its_start_again_after_the_gap() =>
        // Each activation lasts 200 to 400 ms, so the gap of 1 s skips one tick.
        Assert.Equal(
            ["1.8s", "4.8s", "7.8s"],
            Run(
                $"upon: tick healed, delay: 800ms, for: 5s, every: 6s, until: 9s, ends-upon: tick healed, {Slow}",
                Tick
            )
                .Faults[0]
                .Activations.Select(one => $"{one.Start}")
        );

    [Theory]
    [InlineData("new-leader")]
    [InlineData("leader-elected")]
    public void A_repeating_fault_moves_to_each_new_leader(string trigger)
    {
        RunResult run = Run(
            $"at: 2s, for: 4s, every: 4001ms, until: 15s, ends-upon: {trigger}, inject: pause, roles: [trigger]"
        );

        // Only a fault on the leader causes an election, and so ends early.
        var periods = run.Faults[0].Activations;
        Assert.All(periods, one => Assert.True(one.End < one.Start + 4.Seconds));
        Assert.Equal(
            run.Happened.Last(one => one.Name == "leader-elected" && one.Time <= periods[^1].Start).Node,
            run.Faults[0].Target
        );
    }

    [Theory]
    [InlineData("ends-upon: new-leader, every: 5s", "'every' requires 'for'")]
    [InlineData("for: 1s, ends-upon: new-leeder", "unknown trigger 'new-leeder'")]
    [InlineData("for: 1s, ends-upon: tested healed", "unknown trigger 'tested healed'")]
    [InlineData("for: 1s, ends-upon: new-leader", "can never end early, because no component has a leader")]
    [InlineData("for: 1s, ends-upon: leader-elected", "can never end early, because no component emits")]
    [InlineData(
        "for: 1s, ends-upon: node-restarted",
        "can never end early, because no earlier fault restarts"
    )]
    [InlineData("for: 1s, ends-upon: fault-healed", "can never end early, because no earlier fault ends")]
    [InlineData("for: 1s, ends-upon: fault-healed, roles: [trigger]", "a trigger that occurs on a node")]
    [InlineData("for: 1s, every: 1000001us, ends-upon: unsynced-data", "fault repetitions")]
    public void A_mistake_is_reported_before_the_run(string keys, string message)
    {
        LoadResult loaded = ScenarioLoader.Load(
            "test.yaml",
            Scenario("quorum", $"at: 1s, {keys}, {Slow}", ""),
            new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
        );

        Problem problem = Assert.Single(loaded.Problems);
        Assert.Contains(message, problem.Message, StringComparison.Ordinal);
        Assert.Equal(7, problem.Where.Line);
    }

    private static RunResult Run(string keys, string other = "") =>
        TestScenario.Run(TestScenario.Load(Scenario("raft", keys, other))[0]);

    private static string Scenario(string protocol, string keys, string other) =>
        $$"""
            scenario: v1
            name: ends
            duration: 20s
            topology: {regions: {lab: {nodes: [n1, n2, n3]} } }
            components: {db: {kind: kv-store, protocol: {{protocol}} } }
            workload: [{name: users, target: db, rate: 5/s}]
            faults: [{id: tested, {{keys}} }, {{other}}]
            """;
}
