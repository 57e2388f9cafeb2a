using Simulation.Catalogue;
using Simulation.Experiments.Comparisons;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Surveys;
using Simulation.Kernel.Time;
using Simulation.Reports;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Surveys;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition.Laws;

/// <summary>The spelling of a setting or a metric changes no verdict, in any command.</summary>
[Landing]
public sealed class VerdictSpellingLawTests
{
    private const string Restart = "for: 1s, inject: crash, roles: [primary], mode: one";
    private const string Crash = "inject: crash, nodes: [a1]";

    private static readonly string[] True = ["true", "True", "TRUE", "on", "ON", "yes", "1"];
    private static readonly string[] False = ["false", "False", "FALSE", "off", "OFF", "no", "0"];

    /// <summary>The settings that decide whether a run meets a gap of the model. VALUE represents a spelling.</summary>
    private static readonly (string Store, string Load, string Fault, string[] Values)[] Gaps =
    [
        ("mongodb, w: 1, j: VALUE", "", Restart, True),
        ("vitess, shards: 1, enable_buffer: VALUE", "", "inject: crash, roles: [primary]", True),
        ("mongodb", ", writes: {ack: VALUE}", Restart, ["1", "one", "ONE", "01"]),
        ("cassandra", ", reads: {level: VALUE}", Crash, ["EACH_QUORUM", "each-quorum", "each-majority"]),
        (
            "mongodb, VALUE",
            "",
            Restart,
            ["w: 1", "replication: {mode: async}", "primary-backup: {mode: async}"]
        ),
        (
            "cassandra, VALUE",
            "",
            Crash,
            [
                "read_consistency_level: EACH_QUORUM",
                "read_consistency_level: each_quorum",
                "quorum: {read-level: each-majority}",
            ]
        ),
    ];

    private static readonly (string Store, string Load, string Fault, string[] Values)[] Choices =
    [
        .. from product in LabCatalog.Kinds.Models.DistinctBy(one => one.Name, StringComparer.Ordinal)
        from setting in product.Settings
        from choice in setting.Choices
        let spellings = SpellingsOf(choice)
        where spellings.Length > 1
        select ($"{product.Name}, {setting.Name}: VALUE", "", Crash, spellings),
    ];

    /// <summary>Rules that no run breaks, each with the names of its metric. METRIC represents a name.</summary>
    private static readonly (string Rule, string[] Names)[] Rules =
    [
        ("METRIC > 9999", ["lost_writes", "acknowledged_but_lost"]),
        ("METRIC > 9999", ["stale_reads"]),
        ("METRIC < 1%", ["availability"]),
        ("p99(METRIC) > 1h", ["latency", "response_time"]),
        ("METRIC > 9999", ["destroyed_writes"]),
        ("METRIC > 9999", ["concurrent_overwrites"]),
        ("METRIC > 9999", ["rolled_back_writes"]),
        ("METRIC > 9999", ["stale_queries"]),
        ("max(METRIC) > 1h", ["staleness"]),
        ("METRIC > 1h", ["rpo", "recovery_point"]),
        ("METRIC > 1h", ["rto", "recovery_time"]),
        ("METRIC > 1h", ["unavailability", "downtime"]),
        ("METRIC > 99%", ["error_rate"]),
        ("METRIC < 1%", ["served"]),
        ("METRIC < 1/s", ["throughput"]),
        ("METRIC > 9999", ["lost"]),
        ("METRIC > 9999", ["refused"]),
        ("METRIC > 9999", ["aborted"]),
        ("METRIC > 9999", ["operations"]),
    ];

    private static readonly (string Store, string Fault)[] Systems =
    [
        ("mongodb, w: 1", Restart),
        ("cassandra, consistency_level: EACH_QUORUM", Crash),
        ("etcd", Crash),
    ];

    [SlowFact]
    [Generator]
    public void Two_spellings_of_a_setting_give_the_same_verdicts() => Law.AssertHolds(CheckSetting);

    [SlowFact]
    [Generator]
    public void All_commands_agree_on_the_evidence_for_each_spelling_of_a_metric() =>
        Law.AssertHolds(CheckMetric);

    [SlowTheory]
    [InlineData("5ms", false)]
    [InlineData("1s", true)]
    public void No_command_passes_a_staleness_that_a_standby_can_exceed_while_it_replays(
        string limit,
        bool passes
    )
    {
        string text = $$"""
            scenario: v1
            name: replay
            duration: 20s
            components: {db: {product: patroni, synchronous_mode: true, synchronous_node_count: 2} }
            workload: [{name: w, target: db, rate: 100/s, keys: {count: 1}, reads: {from: replica} }]
            expect: [{that: max(staleness) <= {{limit}} }]
            """;

        Assert.Equal(
            [passes, passes, passes],
            VerdictsOf(TestScenario.Load(text)[0], [$"max(staleness) > {limit}"]).Select(one => one.Passes)
        );
    }

    private static string[] SpellingsOf(string choice) =>
        choice switch
        {
            "true" => True,
            "false" => False,
            _ =>
            [
                .. new[] { choice, choice.ToUpperInvariant(), choice.ToLowerInvariant() }.Distinct(
                    StringComparer.Ordinal
                ),
            ],
        };

    private static LawCase? CheckSetting(int seed)
    {
        (string store, string load, string fault, string[] values) =
            seed % 2 == 1 ? Gaps[seed / 2 % Gaps.Length] : Choices[seed / 2 % Choices.Length];
        string template =
            new LawDesign(
                [$"db: {{product: {store}, runs-on: [a1, a2, a3, b1, b2, b3]}}"],
                $"target: db, rate: 2/s, keys: {{count: 2}}{load}"
            )
            {
                DurationSeconds = 20,
                Faults = $"{{id: f, at: 3s, {fault}}}",
            }.Text + $"\nseed: {seed}\nexpect: [{{that: lost_writes < 99}}, {{that: availability > 1%}}]";
        string first = template.MustReplace("VALUE", values[0]);
        string second = template.MustReplace("VALUE", LawDesign.ChoicesOf(seed).Pick(values[1..]));
        return (LawDesign.TryLoad(first), LawDesign.TryLoad(second)) is ({ } one, { } other)
            ? new LawCase(LawDesign.FindDifference(Describe(one), Describe(other)), first, second)
            : null;
    }

    private static IEnumerable<string> Describe(ScenarioCell cell)
    {
        RunResult run = TestScenario.RunWithNamedModels(cell);
        return
        [
            .. run.Expectations.Select(one => $"{one.That}: {one.Judgement}"),
            .. LawDesign.RequestsOf(run),
        ];
    }

    /// <summary>The workload r only reads the store of w, and x uses another store, whose model has no gap.</summary>
    private static LawCase CheckMetric(int seed)
    {
        const string Load = "rate: 10/s, starts: 1s, keys: {count: 4}, timeout: 500ms";
        (string store, string fault) = Systems[seed % Systems.Length];
        (string rule, string[] names) = Rules[seed / Systems.Length % Rules.Length];
        string[] filters = LawDesign.ChoicesOf(seed).Pick(["", "w", "r", "x"]) is [_, ..] workload
            ?
            [
                rule.Contains('(', StringComparison.Ordinal)
                    ? $", workload={workload}"
                    : $"(workload={workload})",
                $"{{workload={workload}}}",
            ]
            : [""];
        string[] rules =
        [
            .. from name in names from filter in filters select rule.MustReplace("METRIC", name + filter),
        ];
        IEnumerable<string> claims = rules.Select(one =>
            one.Contains('>', StringComparison.Ordinal)
                ? one.MustReplace(">", "<=")
                : one.MustReplace("<", ">=")
        );
        string text = $$"""
            scenario: v1
            name: law
            seed: {{seed}}
            duration: 20s
            topology: {regions: {lab: {nodes: [a1, a2, a3, b1]} } }
            components:
              db: {product: {{store}}, runs-on: [a1, a2, a3]}
              other: {kind: kv-store, protocol: raft, runs-on: [b1]}
            workload:
              - {name: w, target: db, {{Load}} }
              - {name: r, target: db, mix: {read: 100%}, {{Load}} }
              - {name: x, target: other, {{Load}} }
            faults: [{id: f, at: 18s, {{fault}} }]
            expect: [{{string.Join(", ", claims.Select(one => $"{{that: '{one}'}}"))}}]
            """;
        (string Name, bool Passes)[] verdicts = [.. VerdictsOf(TestScenario.Load(text)[0], rules)];
        return new LawCase(
            verdicts.DistinctBy(one => one.Passes).Count() == 1 ? null : string.Join("; ", verdicts),
            text
        );
    }

    /// <summary>Applies the expectations and both gates to one run, which is also its own baseline.</summary>
    private static IEnumerable<(string Name, bool Passes)> VerdictsOf(ScenarioCell cell, string[] rules)
    {
        PlannedRun planned = new("law", cell.Seed, cell.Resolved, _ => null) { Scenario = cell };
        SurveyPlan plan = new(planned, new SurveySettings(null, SimDuration.Zero, cell.Options.Duration));
        SurveyRule[] surveyed = [.. rules.Select(rule => SurveyRuleReader.Read(rule, [plan]))];

        MetricSelection selection = new([], null, rules.Select(rule => FailureRule.ParseAnyMetric(rule)!));
        string[] workloads = [.. cell.Workloads.Select(one => one.Name)];
        selection.Validate(workloads, cell.Measuring(selection.RequestsFor(workloads)).RequestedMetrics);
        IEnumerable<MetricRequest> requests = SurveyRuleReader
            .RequestsFor(surveyed, cell, plan.Schedule)
            .Union(selection.RequestsFor(workloads));

        RunResult run = TestScenario.RunWithNamedModels(cell.Measuring([.. requests]));

        MeasuredRun measured = selection.Apply(MeasuredRun.Of(run), request =>
            run.RequestedMetrics.FirstOrDefault(one => one.Request == request).Value
        );
        ComparisonSet set = ComparisonSet.AcrossInputs(
            [new("old", null) { Runs = [measured] }, new("new", null) { Runs = [measured] }],
            null
        );
        SingleFault fault = SingleFault.Down("db");
        FaultMeasurement seen = FaultMeasurement.Of(run, cell, plan.Schedule, fault);
        SettlingTrial trial = new(new(plan, new(), [fault]), fault, null, seen.RelativeTo(seen));
        SurveyRow row = new SurveyRows(plan, surveyed, (_, _) => "").Of(
            [fault],
            [
                [new(trial.Result(), null)],
            ]
        )[0];
        return
        [
            .. run.Expectations.Select(one => ($"expect {one.That}", one.Judgement == Judgement.Held)),
            .. selection.Rules.Select(rule =>
                (
                    $"compare {rule.Bound}",
                    RegressionGate.ExitCodeOf(RegressionGate.Check(set, [rule])) == ExitCode.Held
                )
            ),
            .. surveyed.Select(rule =>
                ($"survey {rule.Text}", SurveyRule.Check([rule], row)!.Judgement == Judgement.Held)
            ),
        ];
    }
}
