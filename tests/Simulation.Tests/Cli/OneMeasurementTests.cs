using System.Globalization;
using System.Text.Json;
using System.Xml.Linq;
using Simulation.Kernel.Metrics;
using Simulation.Measurement.Measuring;
using Simulation.Reports;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Json;
using Simulation.Reports.Surveys;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>A bound has the same verdict in every command, on files and on stored results.</summary>
public sealed class OneMeasurementTests : IDisposable
{
    private const string Store = """
        duration: 20s
        warmup: 2s
        topology:
          regions: {eu: {nodes: 2}, us: {nodes: 1}}
          links: [{between: [eu, us], latency: 40ms}]
          cost: {node-hour: $0.40/h, leaving-cloud: $0.09/GB}
        components:
          db: {kind: kv-store, protocol: primary-backup, primary-backup: {mode: async, primary: us-1}}
        faults: [{id: cut, at: 8s, for: 5s, inject: partition, groups: [[eu], [us]]}]
        workload:
          - {name: users, target: db, clients: {eu: 2, us: 2}, rate: 30/s, timeout: 500ms, keys: {count: 10, prefix: u}}

        """;

    private const string TwoWorkloads = $$"""
        {{Store}}
          - {name: jobs, target: db, clients: {eu: 1, us: 2}, rate: 20/s, timeout: 500ms, keys: {count: 10, prefix: j} }

        """;

    private const string Slo =
        "slo: [{name: up, good: any succeeded, objective: 99%, window: 20s, "
        + "alerts: [{name: page, burn: 2x, over: [4s, 1s]}]}]\n";

    /// <summary>One worker finishes at most 100 requests a second.</summary>
    private const string Overloaded = """
        duration: 10s
        components: {api: {kind: service, workers: 1, service-time: 10ms}}
        workload: [{name: load, target: api, rate: 180/s, timeout: 10s}]

        """;

    private const string NeverRecovers = """
        duration: 20s
        topology: {regions: {dc: {nodes: [n1]}}}
        components: {db: {kind: kv-store, protocol: raft}}
        workload: [{name: users, target: db, rate: 20/s, timeout: 500ms, keys: {count: 3}}]
        faults: [{id: down, at: 12s, inject: crash, nodes: [n1]}]

        """;

    private const string Restart = """
        duration: 40s
        components: {api: {kind: service, replicas: 1, service-time: 1ms}}
        workload: [{name: users, target: api, rate: 20/s, timeout: 200ms}]
        faults: [{id: restart, at: 5s, inject: restart, nodes: [api-1], takes: 4s}]

        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-once-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [SlowTheory]
    [InlineData(Store + Slo)]
    [InlineData(Overloaded)]
    [InlineData(NeverRecovers + Slo)]
    public void Every_metric_has_one_verdict_in_expect_and_in_compare(string system)
    {
        string baseline = Record(system);
        MeasuredRun stored = StoredDesigns.Runs(File.ReadAllText(baseline))[0];
        (string Expect, string Rule)[] bounds =
        [
            .. from metric in MetricCatalog.All
            let name = metric.IsDistribution ? $"p99({metric.Name})" : metric.Name
            let value = stored.FindRecorded(new(name))?.Value ?? 0
            from limit in new[] { value * 0.9, (value * 1.1) + 1 }.Select(one => Format(one, metric.Unit))
            from sides in new[] { (Holds: "<=", Fails: ">"), (Holds: ">=", Fails: "<") }
            let expect = $"{name} {sides.Holds} {limit}"
            select (expect, $"{name} {sides.Fails} {limit}"),
        ];
        bounds = [.. bounds.Distinct()];

        string[] expected = VerdictsOfExpect(system, bounds);

        Assert.Contains(expected, one => one.EndsWith("failed", StringComparison.Ordinal));
        Assert.Contains(expected, one => one.EndsWith("held", StringComparison.Ordinal));
        string file = Write(system);
        string[] rules = [.. bounds.Select(one => one.Rule)];
        Assert.Empty(VerdictsOfCompare(rules, file, file, "--seeds", "1").Except(expected));
        Assert.Empty(VerdictsOfCompare(rules, baseline, file).Except(expected));
    }

    [SlowTheory]
    [InlineData(Overloaded, "throughput", null, "150/s", "failed")]
    [InlineData(Overloaded, "throughput", null, "90/s", "held")]
    [InlineData(Restart, "availability", "restart", "80%", "failed")]
    public void A_corrected_definition_reaches_every_side_of_a_comparison(
        string system,
        string metric,
        string? fault,
        string limit,
        string verdict
    )
    {
        string[] rules = [$"{metric}{(fault is null ? "" : $" during {fault}")} < {limit}"];
        (string baseline, string file) = (Record(system), Write(system));

        Assert.All(
            [
                [file, file, "--seeds", "1"],
                [baseline, file],
                [baseline, baseline],
            ],
            (string[] inputs) => Assert.Equal([$"{rules[0]}: {verdict}"], VerdictsOfCompare(rules, inputs))
        );
    }

    [SlowFact]
    public void A_bound_on_lost_writes_also_applies_to_their_total()
    {
        (string baseline, string file) = (Record(TwoWorkloads), Write(TwoWorkloads));
        int[] lost =
        [
            .. JsonElement
                .Parse(File.ReadAllText(baseline))
                .GetProperty("runs")[0]
                .GetProperty("workloads")
                .EnumerateArray()
                .Select(one => one.GetProperty("lost_writes").GetArrayLength()),
        ];
        int ExitOf(int limit, params string[] words) =>
            InProcessCli.Run("", [.. words, "--fail-on", $"lost_writes > {limit}"]).Exit;

        Assert.DoesNotContain(0, lost);
        Assert.All(
            [
                ["compare", file, file, "--seeds", "1"],
                ["compare", baseline, file],
                ["compare", baseline, baseline],
            ],
            (string[] words) =>
                Assert.Equal((1, 0), (ExitOf(lost.Sum() - 1, words), ExitOf(lost.Sum(), words)))
        );
    }

    [Theory]
    [InlineData("lost_writes > 70", Judgement.Failed)]
    [InlineData("lost_writes > 75", Judgement.Held)]
    [InlineData("lost_writes(users) > 70", Judgement.Held)]
    public void A_survey_adds_the_lost_writes_of_all_workloads(string rule, Judgement expected)
    {
        static SurveyCell Cell(string name, int lost) =>
            new(
                name,
                [new(1000, 0, null) { LostWrites = lost, AcknowledgedWrites = 500 }],
                Certainty.Measured
            );
        SurveyRow row = new("cut", "", "", RowStatus.Measured, [Cell("users", 45), Cell("jobs", 30)]);

        row = row with { Verdict = SurveyRule.Check([SurveyRule.Parse(rule)!], row) };

        Assert.Equal(expected, row.Verdict!.Judgement);
        Assert.Equal(
            expected == Judgement.Failed ? ["all workloads: lost writes 75"] : (string[])[],
            SurveyGrid.NotesOf(row)
        );
    }

    [SlowTheory]
    [InlineData("any worse")]
    [InlineData("any worse", "--during", "cut")]
    [InlineData("rto worse")]
    public void An_unchanged_scenario_has_exactly_the_values_of_its_baseline(
        string rule,
        params string[] options
    )
    {
        var result = InProcessCli.Run(
            "",
            ["compare", Record(TwoWorkloads), Write(TwoWorkloads), "--fail-on", rule, .. options]
        );

        Assert.True(result.Exit == 0, result.Error);
    }

    [SlowTheory]
    [InlineData("p90(latency) > 1s", 0)]
    [InlineData("p90(latency) > 1us", 1)]
    public void Any_worse_leaves_a_metric_that_the_baseline_lacks_to_its_bound(string bound, int exit)
    {
        var result = InProcessCli.Run(
            "",
            ["compare", Record(Restart), Write(Restart), "--fail-on", "any worse", "--fail-on", bound]
        );

        Assert.True(result.Exit == exit, result.Error);
        Assert.Equal(exit == 1, result.Error.Contains("the limit is 1us", StringComparison.Ordinal));
    }

    [SlowTheory]
    [InlineData(true, "failed")]
    [InlineData(false, "held")]
    public void A_design_that_never_recovers_has_the_worse_rto(bool isBaselineReplicated, string verdict)
    {
        string replicated = NeverRecovers.Replace(
            "{nodes: [n1]}",
            "{nodes: [n1, n2, n3]}",
            StringComparison.Ordinal
        );
        string baseline = Record(isBaselineReplicated ? replicated : NeverRecovers);

        Assert.Equal(
            [$"rto worse: {verdict}"],
            VerdictsOfCompare(
                ["rto worse"],
                baseline,
                Write(isBaselineReplicated ? NeverRecovers : replicated)
            )
        );
    }

    [Fact]
    public void A_metric_that_an_older_baseline_lacks_is_refused_with_the_command_that_records_it()
    {
        string old = Repository.PathOf("tests/data/stored/d017478d/baseline.json");

        var result = InProcessCli.Run("", "compare", old, old, "--fail-on", "rto > 10s");

        Assert.Equal(64, result.Exit);
        Assert.Contains("record it again with 'simlab run FILE", result.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(TwoWorkloads + Slo)]
    [InlineData(NeverRecovers)]
    [InlineData(Overloaded)]
    public void A_stored_result_keeps_each_measurement_with_its_evidence(string system)
    {
        RunResult run = ScenarioRunner.Run(
            TestScenario.Load($"scenario: v1\nname: test\n{system}")[0],
            new() { IsStored = true }
        );
        static (MetricRequest, MetricValue) Comparable(KeyValuePair<MetricRequest, MetricValue> one) =>
            (
                one.Key,
                one.Value with
                {
                    Evidence = one.Value.Evidence is { } own ? own with { Filters = [] } : null,
                }
            );

        var stored = MeasuredRun.Of(JsonElement.Parse(JsonText.Write(RunJson.Of(run))));

        Assert.NotNull(stored.FindRecorded(new("rto")));
        Assert.Equal(run.Measurements.Select(Comparable), stored.Recorded.Select(Comparable));

        // A run that is not stored, such as one of the library, has only its counts. They must say the same.
        Assert.Equal(
            stored.Values,
            MeasuredRun.Of(run with { Measurements = new Dictionary<MetricRequest, MetricValue>() }).Values
        );
    }

    private static string Format(double value, MetricUnit unit) =>
        unit switch
        {
            MetricUnit.Duration => string.Create(CultureInfo.InvariantCulture, $"{value:0}ns"),
            MetricUnit.Ratio => string.Create(CultureInfo.InvariantCulture, $"{value * 100:0.###}%"),
            MetricUnit.Rate => string.Create(CultureInfo.InvariantCulture, $"{value:0.###}/s"),
            MetricUnit.Bytes => string.Create(CultureInfo.InvariantCulture, $"{value:0}B"),
            MetricUnit.Money => string.Create(CultureInfo.InvariantCulture, $"${value / 1e6:0.##}"),
            _ => string.Create(CultureInfo.InvariantCulture, $"{value:0}"),
        };

    /// <summary>Returns the verdict of each bound, with the text of its rule.</summary>
    private static string[] VerdictsOfExpect(string system, (string Expect, string Rule)[] bounds)
    {
        string checks = string.Concat(bounds.Select(one => $"  - that: '{one.Expect}'\n"));
        var result = InProcessCli.Run($"{system}expect:\n{checks}", "run", "-", "--no-report", "-o", "json");
        Assert.True(result.Exit == 1, result.Error);
        return
        [
            .. JsonElement
                .Parse(result.Output)
                .GetProperty("runs")[0]
                .GetProperty("expectations")
                .EnumerateArray()
                .Zip(bounds, (check, bound) => $"{bound.Rule}: {check.GetProperty("judgement")}"),
        ];
    }

    private static string[] VerdictsOfCompare(string[] rules, params string[] inputs)
    {
        var result = InProcessCli.Run(
            "",
            ["compare", .. inputs, "--jobs", "1", "-o", "junit", .. rules.Select(rule => $"--fail-on={rule}")]
        );
        Assert.True(result.Exit <= 2, result.Error);
        ILookup<string, XElement> cases = XDocument
            .Parse(result.Output)
            .Descendants("testcase")
            .ToLookup(one => one.Attribute("name")!.Value.Split(':')[0]);
        string VerdictOf(string rule) =>
            !cases[rule].Any() ? "missing"
            : cases[rule].Elements("failure").Any() ? "failed"
            : cases[rule].Elements("error").Any() ? "unknown"
            : "held";
        return [.. rules.Select(rule => $"{rule}: {VerdictOf(rule)}")];
    }

    private string Write(string system)
    {
        string path = Path.Combine(_folder, "test.yaml");
        File.WriteAllText(path, $"scenario: v1\nname: test\n{system}");
        return path;
    }

    private string Record(string system)
    {
        var result = InProcessCli.Run(system, "run", "-", "--events", "none", "--out", _folder);
        Assert.True(result.Exit <= 2, result.Error);
        return Directory.GetFiles(Path.Combine(_folder, "test"), "result.json", SearchOption.AllDirectories)[
            0
        ];
    }
}
