using Simulation.Kernel.Faults;
using Simulation.Kernel.Randomness;
using Simulation.Reports.Designs;
using Simulation.Reports.Files;
using Simulation.Results.Running;
using Simulation.Scenarios.Blame;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition;

/// <summary>Tests blame on scenarios whose true causes follow from their construction.</summary>
public sealed class BlameTests
{
    private const string Harmless =
        "{id: noise, at: 1s, for: 5s, inject: slow-service, service: api, add: 100us}";
    private const string Available = "availability > 90%";

    [Theory]
    [InlineData("a1", "Needs fault a1:")]
    [InlineData("n1 n2", "Needs both n1 and n2:")]
    [InlineData("a1 n1 n2", "Needs a1 or n1 with n2, each of which is enough:")]
    [InlineData("n1 n2 n3", "Needs n1 with n2 or n1 with n3 or n2 with n3,")]
    public void A_failure_needs_the_only_server_or_a_majority_of_the_store(string crashed, string text)
    {
        RunResult run = Run(
            BlameScope.All,
            "availability > 60%",
            [Harmless, .. crashed.Split(' ').Select(Crash)]
        );

        Assert.StartsWith(text, BlameOf(run).Text, StringComparison.Ordinal);
        Assert.EndsWith("Also happens without noise.", BlameOf(run).Text, StringComparison.Ordinal);
        Assert.DoesNotContain(run.Causes, one => one.Fault != "noise" && one.Blame == BlameVerdict.NotNeeded);
    }

    [Theory]
    [InlineData(Available)]
    [InlineData(Available + ", during: a1")]
    [InlineData("rto < 1s, during: a1")]
    public void The_likeliest_fault_is_tested_in_the_original_window(string expectation)
    {
        RunResult run = Run(BlameScope.Likeliest, expectation, [Crash("a1"), Harmless]);

        string summary = SummaryMarkdown.Write(new Report([run]), []);
        Assert.Contains("Needs fault a1: passes without it", summary, StringComparison.Ordinal);
        Assert.Contains("caused by a1", summary, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("availability > 1%", 0)]
    [InlineData(Available + ", severity: warn", 0)]
    [InlineData(Available, 1)]
    public void By_default_only_a_failed_run_is_repeated_and_only_once(string expectation, int expected)
    {
        ScenarioCell cell = Load(expectation, [Crash("a1"), Crash("n1"), Crash("n2")]);
        FaultChoices[] choices = [.. cell.Faults.Select(_ => new FaultChoices(original: null))];
        RecordedRun Execute(ScenarioCell one) => new(TestScenario.RunWithNamedModels(one), choices);
        int count = 0;

        RunResult run = BlameTester.AddTo(new(cell, Execute(cell), BlameScope.Likeliest, (one, _) =>
            {
                count++;
                return Execute(one);
            }));

        Assert.Equal(expected, count);
        Assert.StartsWith("during ", CausesView.ChainsOf(run)[0].Lines[0], StringComparison.Ordinal);
    }

    [Fact]
    public void A_cancelled_repeat_keeps_the_result()
    {
        ScenarioCell cell = Load(Available, [Crash("a1")]);
        int pollsLeft = 0;
        ScenarioRunner.TryRun(cell, new() { IsCancelled = () => ++pollsLeft < 0 });

        RunResult? run = ScenarioRunner.TryRun(
            cell,
            new() { Blame = BlameScope.All, IsCancelled = () => --pollsLeft < -10 }
        );

        Assert.True(run?.Expectations[0] is { Judgement: Judgement.Failed, Blame: null });
    }

    [Fact]
    public void A_bound_below_the_service_time_also_fails_without_the_fault() =>
        Assert.All([BlameScope.Likeliest, BlameScope.All], scope =>
            Assert.Equal(
                BlameVerdict.NotNeeded,
                BlameOf(Run(scope, "p50(latency) < 1ms", [Harmless])).Verdict
            )
        );

    [Fact]
    public void A_fault_that_tips_a_bound_by_less_than_a_seed_is_not_blamed()
    {
        RunResult healthy = Run(BlameScope.None, Available, []);
        string bound = $"p99(latency) <= {healthy.Workloads[0].Windows[0].LatencyP99!.Value.Nanoseconds}ns";
        const string Delay = "{id: noise, at: 0s, inject: slow-service, service: api, add: 100us}";

        Assert.All([BlameScope.Likeliest, BlameScope.All], scope =>
            Assert.Equal(BlameVerdict.Inconclusive, BlameOf(Run(scope, bound, [Delay])).Verdict)
        );
    }

    [Theory]
    [InlineData("at: 6s, for: 1s, inject: crash, roles: [leader]")]
    [InlineData("at: 6s, for: 1s, inject: pause, service: db, roles: [leader]")]
    [InlineData("upon: new-leader, for: 1s, inject: pause, roles: [trigger]")]
    [InlineData("at: 2s, for: 300ms, every: 500ms, jitter: 200ms, inject: packet-loss, loss: 5%, mode: one")]
    public void Removing_a_fault_keeps_the_load_and_the_times_and_targets_of_another(string other)
    {
        ScenarioCell cell = Load(
            Available,
            ["{id: kill, at: 3s, inject: leader-kill}", $"{{id: other, {other}}}"]
        );
        (string Faults, ulong Load, FaultChoices Choices) Execute(bool isDisabled, FaultChoices? choices)
        {
            using var live = new LiveRun(
                cell with
                {
                    Faults =
                    [
                        cell.Faults[0] with
                        {
                            IsDisabled = isDisabled,
                        },
                        cell.Faults[1] with
                        {
                            Repeats = choices,
                        },
                    ],
                },
                new()
            );
            List<string> starts = [];
            live.Faults[1].Injected += fault => starts.Add($"{live.World.Loop.Now} {fault.Target}");
            live.Run(new());
            return (string.Join(", ", starts), live.LoadFingerprint, live.Faults[1].Choices);
        }

        var original = Execute(isDisabled: false, choices: null);
        var repeat = Execute(isDisabled: true, original.Choices);

        Assert.Equal((original.Faults, original.Load), (repeat.Faults, repeat.Load));
        Assert.NotEqual(original.Faults, Execute(isDisabled: true, choices: null).Faults);
    }

    [SlowFact]
    [Generator]
    public void Of_100_generated_scenarios_95_name_the_harmful_fault_and_none_the_harmless_one()
    {
        string[] stores =
        [
            "kind: kv-store, protocol: raft",
            "kind: kv-store, protocol: quorum",
            "product: etcd",
            "product: patroni",
            "product: redis-sentinel",
            "product: mongodb",
        ];
        string[] harmful =
        [
            "crash, service: api",
            "pause, service: db",
            "crash, nodes: [n1, n2, n3]",
            "partition, nodes: [a1]",
            "slow-service, service: api, add: 2s",
            "packet-loss, nodes: [a1], loss: 80%",
            "latency, nodes: [a1], add: 1s",
        ];
        string[] harmless =
        [
            "slow-service, service: api, add: 100us",
            "latency, add: 100us",
            "latency, mode: one, add: 1ms",
            "clock-drift, ppm: 10",
            "duplicate, share: 1%",
            "slow-service, service: db, add: 50us",
        ];
        List<string> missed = [];
        int[] seeds = TestScale.Seeds(100);
        foreach (int seed in seeds)
        {
            RandomStream random = new((ulong)seed);
            string Pick(params string[] values) => values[random.NextBelow(values.Length)];
            string[] faults =
            [
                $"{{id: harm, at: {3000 + random.NextBelow(2000)}ms, "
                    + $"for: {1500 + random.NextBelow(1000)}ms, inject: {Pick(harmful)}}}",
                $"{{id: noise, at: {random.NextBelow(5000)}ms, for: 3s, inject: {Pick(harmless)}}}",
            ];
            ScenarioCell cell = Load(
                Pick("availability > 97%", Available + ", during: harm"),
                seed % 2 == 0 ? faults : [faults[1], faults[0]],
                Pick(stores)
            );

            RunResult run = ScenarioRunner.Run(cell.Under((ulong)seed)!, new() { Blame = BlameScope.All });

            BlameOutcome? blame = run.Expectations[0].Blame;
            Assert.DoesNotContain("noise", blame?.Needs.SelectMany(set => set) ?? []);
            Assert.DoesNotContain(run.Causes, one => one is { Fault: "noise", Blame: BlameVerdict.Needed });
            missed.AddRange(blame?.Needs is [["harm"]] ? [] : [$"seed {seed}, {faults[0]}: {blame?.Text}"]);
        }

        string summary = $"{missed.Count} missed\n{string.Join('\n', missed)}";
        TestContext.Current.TestOutputHelper?.WriteLine(summary);
        Assert.True(missed.Count <= (seeds.Length + 19) / 20, summary);
    }

    [Theory]
    [InlineData("chase")]
    [InlineData("slow")]
    public void A_fault_that_ends_upon_a_trigger_keeps_its_times_in_a_repeat(string removed)
    {
        ScenarioCell cell = Load(
            Available,
            [
                "{id: chase, at: 2s, for: 2s, every: 2001ms, ends-upon: new-leader, inject: pause, roles: [trigger]}",
                "{id: slow, at: 1s, inject: latency, add: 20ms}",
            ]
        );
        List<RunResult> runs = [];
        RecordedRun Execute(ScenarioCell one)
        {
            IReadOnlyList<FaultChoices> choices = [];
            runs.Add(
                ScenarioRunner.Run(
                    one,
                    new() { NamesObserved = false, OnFaultsScheduled = all => choices = all }
                )
            );
            return new(runs[^1], choices);
        }

        _ = new FaultRepeats(cell, Execute(cell), BlameScope.All, (one, _) => Execute(one)).Without(removed);

        // Without early ends, only three activations fit into the run.
        Assert.True(runs[0].Faults[0].Activations.Count > 3);
        Assert.Equal(runs[0].Faults[0].Activations, runs[1].Faults[0].Activations);
    }

    private static string Crash(string node) =>
        $"{{id: {node}, at: 3s, for: 4s, inject: crash, nodes: [{node}]}}";

    private static BlameOutcome BlameOf(RunResult run) =>
        Assert.IsType<BlameOutcome>(run.Expectations[0].Blame);

    private static RunResult Run(BlameScope scope, string expectation, string[] faults) =>
        ScenarioRunner.Run(Load(expectation, faults), new() { Blame = scope, NamesObserved = false });

    private static ScenarioCell Load(
        string expectation,
        string[] faults,
        string store = "kind: kv-store, protocol: raft"
    ) =>
        TestScenario.Load(
            $$$"""
            scenario: v1
            name: blame
            duration: 8s
            warmup: 2s
            topology: {regions: {lab: {nodes: [a1, n1, n2, n3]} } }
            components:
              db: { {{{store}}}, runs-on: [n1, n2, n3]}
              api: {kind: service, runs-on: [a1], workers: 50, service-time: {p50: 5ms, p99: 30ms}, calls: [db]}
            workload: [{name: w, target: api, rate: 20/s, timeout: 500ms}]
            faults: [{{{string.Join(", ", faults)}}}]
            expect: [{that: {{{expectation}}} }]
            """
        )[0];
}
