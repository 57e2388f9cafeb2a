using Simulation.Catalogue;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Time;
using Simulation.Language.Problems;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Stores;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Swarms;

/// <summary>Tests the timing and settings of the swarm's draw.</summary>
public sealed class FocusedDrawTests
{
    private const string Raft = "kind: kv-store, protocol: raft";

    private static readonly int[] Seeds = [.. Enumerable.Range(1, 60)];

    [Fact]
    public void A_trial_repeats_a_few_kinds_and_uses_every_trigger()
    {
        IReadOnlyList<PlannedFault>[] trials =
        [
            .. Seeds
                .Select(seed => Load(Raft, "", seed).Faults)
                .Where(faults => faults.All(one => one.EndsUpon is null)),
        ];
        PlannedFault[] all = [.. trials.SelectMany(faults => faults)];

        // A kind that damages a disk brings a crash with it, and the background has up to three kinds.
        Assert.All(trials, faults => Assert.InRange(faults.DistinctBy(one => one.Kind).Count(), 1, 10));
        Assert.All(trials, faults => Assert.Null(faults[0].Upon));
        Assert.True(all.Count(one => one.Every is not null) > all.Length / 2);
        Assert.Equal(
            ["any-event", "fault-healed", "new-leader", "node-restarted", "unsynced-data"],
            all.Select(one => one.Upon?.Signal).OfType<string>().Distinct().Order(StringComparer.Ordinal)
        );
        Assert.Contains(all, one => one.Options is CrashOptions { LoseUnsynced: false });
        Assert.Contains(all, one => one.Options is CrashOptions { LoseUnsynced: true });
    }

    [Fact]
    public void All_faults_end_before_the_last_eighth_of_the_run() =>
        Assert.All(Seeds.SelectMany(seed => Load(Raft, "", seed).Faults), fault =>
            Assert.True(
                (fault.Every is null ? fault.At : fault.Until) + fault.Length!.Value
                    <= SimTime.Zero + 7.Seconds
            )
        );

    [Fact]
    public void The_kinds_and_the_chance_of_the_scenario_apply()
    {
        Assert.Empty(Load(Raft, "chance: 0%", 1).Faults);
        Assert.Equal(
            ["bit-rot", "pause"],
            Seeds
                .Take(10)
                .SelectMany(seed => Load(Raft, "chance: 100%, faults: [pause, bit-rot]", seed).Faults)
                .Select(one => one.Kind.Name)
                .Distinct()
                .Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public void Disks_are_not_damaged_while_members_change() =>
        Assert.Equal(
            ["membership-change"],
            Load(Raft, "chance: 100%, faults: [membership-change, bit-rot]", 1)
                .Faults.Select(one => one.Kind.Name)
        );

    [Fact]
    public void Only_settings_that_the_scenario_leaves_out_are_drawn()
    {
        KvStoreOptions[] stores =
        [
            .. Seeds.Select(seed =>
                (KvStoreOptions)Load(Raft + ", raft: {pre-vote: true}", "", seed).Components[0].Options
            ),
        ];

        Assert.All(stores, store => Assert.True(store.Raft.PreVote));
        Assert.Contains(stores, store => !store.Raft.CheckQuorum);
        Assert.Contains(stores, store => store.Raft.CheckQuorum);
    }

    [Theory]
    [InlineData(Raft, "settings: false", "snapshot-after")]
    [InlineData("product: cockroachdb", "", "snapshot-keep")]
    [InlineData("kind: kv-store, protocol: quorum", "", "snapshot-after")]
    public void No_setting_is_drawn_where_it_does_not_belong(string store, string swarm, string key) =>
        Assert.All(Seeds.Take(20), seed =>
            Assert.DoesNotContain(key, Load(store, swarm, seed).Resolved, StringComparison.Ordinal)
        );

    [Fact]
    public void The_resolved_scenario_repeats_the_run_with_its_triggers_and_settings()
    {
        ScenarioCell cell = Seeds
            .Select(seed => Load(Raft, "", seed))
            .First(one =>
                one.Resolved.Contains("upon", StringComparison.Ordinal)
                && one.Resolved.Contains("fsync:", StringComparison.Ordinal)
            );

        RunResult again = TestScenario.Run(TestScenario.Load(cell.Resolved).Single());

        Assert.Equal(TestScenario.Run(cell).Fingerprint, again.Fingerprint);
    }

    [Theory]
    [InlineData("1ms")]
    [InlineData("3ms")]
    [InlineData("8s")]
    public void Mutated_faults_are_valid_in_a_run_of_any_length(string duration) =>
        Assert.All(Seeds, seed =>
            Assert.Equal((ulong)seed, Load(Raft, "", seed, [seed, 2, 3, 4], duration).Seed)
        );

    private static ScenarioCell Load(
        string store,
        string swarm,
        int seed,
        int[]? mutations = null,
        string duration = "8s"
    )
    {
        string text = $$"""
            scenario: v1
            name: drawn
            duration: {{duration}}
            topology:
              regions: {lab: {nodes: [n1, n2, n3]} }
            components:
              store: { {{store}} }
            workload:
              - {name: clerks, clients: {lab: 2}, target: store, rate: 20/s, timeout: 500ms}
            swarm: { {{swarm}} }
            """;
        var options = new LoadOptions
        {
            Kinds = LabCatalog.Kinds,
            ReadFile = _ => null,
            Seed = (ulong)seed,
            Mutations = mutations ?? [],
        };
        LoadResult loaded = ScenarioLoader.Load("drawn.yaml", text, options);
        Assert.True(loaded.Problems.Count == 0, ProblemRenderer.Render(loaded.Problems, _ => text));
        return loaded.Cells.Single();
    }
}
