using System.Text.Json;
using Simulation.Campaigns;
using Simulation.Catalogue;
using Simulation.Cli.Sweeps;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Sweeps;
using Simulation.Reports.Documents;
using Simulation.Results.Running;
using Simulation.Scenarios.Search;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

public sealed class SweepTalliesTests
{
    private static readonly SweepPlan Plan = new(
        "sample",
        [
            [new("level", "a")],
            [new("level", "b")],
        ],
        new SeedRange(1, 3),
        new SweepBrief("1", "sample.yaml", [], null, [], 1, 2) { IsSwarm = true },
        []
    );

    [Fact]
    public void Failure_rates_are_tallied_with_and_without_each_fault_kind_and_class()
    {
        string[] lines =
        [
            .. new SweepTallies(
                Plan,
                [
                    Trial(0, TrialVerdict.Failed, "crash", "partition"),
                    Trial(1, TrialVerdict.Held, "crash"),
                    Trial(2, TrialVerdict.Held),
                    Trial(3, TrialVerdict.Failed, "pause"),
                ],
                LabCatalog.Kinds
            )
                .Sections()
                .SelectMany(section => section.Blocks.OfType<ReportTable>())
                .SelectMany(table => table.RowsIn(Formats.Brief))
                .Select(row => string.Join('|', row.Select(cell => cell.Text))),
        ];

        Assert.Contains("network|any|1|1|1 (100%)|1 (33.3%)", lines);
        Assert.Contains("node|any|3|3|2 (66.7%)|0 (0%)", lines);
        Assert.Contains("|crash|2|2|1 (50%)|1 (50%)", lines);
        Assert.Contains("leader-elected|4|2 (50%)", lines);
        Assert.Contains("1|1/2|crash partition", lines);
        Assert.Contains("2|1/2|pause", lines);
    }

    [Fact]
    public void No_tables_are_printed_without_faults()
    {
        Assert.Empty(new SweepTallies(Plan, [Trial(0, TrialVerdict.Failed)], LabCatalog.Kinds).Sections());
    }

    [Theory]
    [InlineData(0, 1, 2, 3)]
    [InlineData(3, 1, 0, 2)]
    public void Coverage_names_what_no_trial_reached_in_any_order_of_results(params int[] order)
    {
        TrialResult[] trials =
        [
            Covering(0, "pause", hasEffect: false),
            Covering(1, "crash", hasEffect: true, "leader-lost"),
            Covering(2, "crash", hasEffect: true, "leader-lost"),
            Covering(3, "pause", hasEffect: false),
        ];

        Assert.Equal(
            [
                "1 of 3 fault kinds had an effect. Never injected: partition. No effect: pause.",
                "1 of 2 replica states were seen: leader-lost. Never seen: two-leaders.",
                "1 of 8 events occurred. Never occurred: damage-found, damage-repaired, leader-stepped-down, "
                    + "leadership-transferred, members-changed, snapshot-installed, snapshot-taken.",
                "The last new coverage appeared in trial 2 of 4.",
            ],
            CoverageOf([.. order.Select(index => trials[index])])!.Describe()
        );
    }

    [Fact]
    public void A_late_fault_in_a_new_state_asks_for_more_seeds()
    {
        TrialResult late = Covering(2, "crash", hasEffect: true);

        SweepCoverage coverage = CoverageOf(
            Covering(0, "crash", hasEffect: true),
            Covering(1, "crash", hasEffect: true),
            late with
            {
                Reach = late.Reach! with { StatesAtFaults = RunCoverage.Write([7]) },
            }
        )!;

        Assert.Equal(
            "The last new coverage appeared in trial 3 of 3. Run more seeds.",
            coverage.Describe().Last()
        );
    }

    [Fact]
    public void Coverage_says_that_it_observed_no_state()
    {
        var coverage = new SweepCoverage();
        var silent = new TrialCoverage(["crash"], ["crash"], [], [], [], []);

        coverage.Add(0, silent);
        coverage.Add(1, silent);

        Assert.Contains("no replica state or event", coverage.Describe().Last(), StringComparison.Ordinal);
    }

    [Fact]
    public void Coverage_is_omitted_if_an_older_version_stored_a_trial()
    {
        const string Stored = """
            {"trial":0,"verdict":"Held","runId":"abcdef","fingerprint":"00","signature":"","because":"","events":1,
             "reach":{"injected":["crash"],"inForce":["crash"],"happened":[],"coverage":""}}
            """;

        TrialResult old = JsonSerializer.Deserialize(Stored, CampaignJson.Default.TrialResult)!;

        Assert.Equal(["crash"], old.Reach!.Injected);
        Assert.Null(CoverageOf(old, Covering(1, "crash", hasEffect: true)));
    }

    [Fact]
    public void The_printed_command_reproduces_a_mutated_trial()
    {
        SweepPlan drawn = Plan.WithDraws([new(Cell: 1, Seed: 17, Mutations: [3, 1])]);

        Assert.Equal(
            "simlab run sample.yaml --seed 17 --swarm --mutate 3+1 --set level=b",
            drawn.CommandFor("run", 0)
        );
        Assert.Equal("17+3+1", drawn.DrawOf(0));
        Assert.NotEqual(Plan.Id, drawn.Id);
    }

    [Fact]
    public void A_sweep_specification_with_mutated_trials_round_trips()
    {
        SweepBrief brief = Plan.WithDraws([new(Cell: 1, Seed: 17, Mutations: [3, 1])]).Brief with
        {
            Engine = SimlabExecutable.Version,
        };

        SweepBrief read = SweepBrief.Read(brief.Write())!;

        Assert.Equal((17ul, 1), (read.SeedOf(0), read.CellOf(0)));
        Assert.Equal([3, 1], read.Source(0).Mutations);
        Assert.True(read.Source(0).IsSwarm);
    }

    private static SweepCoverage? CoverageOf(params TrialResult[] trials) =>
        new SweepTallies(Plan, trials, LabCatalog.Kinds).CoverageOf(
            TestScenario.Load(
                """
                scenario: v1
                name: sample
                duration: 9s
                components: {store: {kind: kv-store, protocol: raft}}
                workload: [{name: clerks, target: store, rate: 20/s}]
                swarm: {faults: [crash, partition, pause]}
                """
            )
        );

    private static TrialResult Covering(int trial, string kind, bool hasEffect, params string[] states) =>
        Trial(trial, TrialVerdict.Held) with
        {
            Reach = new TrialReach([kind], [kind], ["leader-elected"], "")
            {
                Affected = hasEffect ? [kind] : [],
                States = states,
                MissedStates = [.. ((string[])["leader-lost", "two-leaders"]).Except(states)],
            },
        };

    private static TrialResult Trial(int trial, TrialVerdict verdict, params string[] kinds) =>
        new(trial, verdict, "abcdef", "00", "", "", 1)
        {
            Reach = new TrialReach(kinds, kinds, ["leader-elected"], ""),
        };
}
