using Simulation.Catalogue;
using Simulation.Cli.Explaining;
using Simulation.Components.Workloads;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Products;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Products;

public sealed class RealNameTests
{
    private const string Header = "scenario: v1\nname: test\nduration: 3s\n";

    private static readonly IReadOnlyList<RealSetting> Settings = RealSetting.All(LabCatalog.Kinds);

    public static TheoryData<string> Products =>
        new(LabCatalog.Kinds.Products.Select(product => product.Name));

    [SlowTheory]
    [Landing]
    [MemberData(nameof(Products))]
    public void A_product_example_runs(string name)
    {
        string example = LabCatalog.Kinds.Products.Single(product => product.Name == name).Example;

        var run = TestScenario.RunWithNamedModels(TestScenario.Load(Header + example).Single());

        Assert.All(run.Workloads, workload => Assert.NotEmpty(workload.History.Operations));
    }

    [Fact]
    public void Every_setting_refers_to_an_option_and_to_its_choices() =>
        Assert.All(Settings.Where(real => real.Setting.Option is not null), real =>
        {
            Type type =
                real.Setting.Owner == "workload"
                    ? typeof(WorkloadOptions)
                    : LabCatalog.Kinds.FindComponent(real.Setting.Owner)!.OptionsType;
            OptionRow row = Assert.Single(OptionTable.Of(type), row => row.Key == real.Setting.Option);
            Assert.All(real.Setting.Values.Where(_ => row.Choices.Count > 0), pair =>
                Assert.Contains(pair.Own, row.Choices)
            );
        });

    [Fact]
    public void Every_accepted_name_sets_its_option() =>
        Assert.All(
            Settings.Where(real =>
                real.Setting is { IsAccepted: true, Implies.Count: 0 }
                && real.Keys[^1] != real.Setting.Option!.Split('.')[^1]
            ),
            real =>
            {
                string[] steps = real.Setting.Option!.Split('.');
                int entry = Array.FindLastIndex(steps, step =>
                    step == "NAME" || step.EndsWith("[]", StringComparison.Ordinal)
                );
                string[] written = [.. steps[..(entry + 1)], .. real.Keys];

                Assert.Equal(Translated(real, steps, real.Convert("7")), Translated(real, written, "7"));
            }
        );

    [Fact]
    public void Explain_knows_every_setting() =>
        Assert.All(Settings, real => Assert.NotEmpty(ProductText.Explain(LabCatalog.Kinds, real.ShortName)));

    [Theory]
    [InlineData("maxSurge: 1", "rollout: {surge: 1}")]
    [InlineData("rollout: {maxUnavailable: 1}", "rollout: {unavailable: 1}")]
    [InlineData("spec: {replicas: 2, minReadySeconds: 5}", "replicas: 2, rollout: {ready-for: 5s}")]
    [InlineData("budget: {maxUnavailable: 1}", "budget: {max-unavailable: 1}")]
    [InlineData("livenessProbe: {periodSeconds: 5}", "liveness: {every: 5s}")]
    [InlineData("resources: {limits: {cpu: 1}}", "cpu-limit: 1")]
    [InlineData("probe: {periodSeconds: 5}", "probe: {every: 5s}")]
    [InlineData("hpa: {maxReplicas: 5, averageUtilization: 60}", "hpa: {max: 5, cpu: 60%}")]
    [InlineData("service: {max_batch_size: 4}", "service: {batch: {max: 4}}")]
    public void A_Kubernetes_name_is_accepted_at_any_enclosing_level(string real, string own) =>
        Assert.Equal(
            TestScenario.Load(Deployment(own)).Single().Resolved,
            TestScenario.Load(Deployment(real)).Single().Resolved
        );

    [Theory]
    [InlineData("hpa: {max: 3, averageValue: 5}", "modelled differently: name the metric")]
    [InlineData("nodeSelector: {disk: ssd}", "Kubernetes's 'nodeSelector' is modelled differently")]
    [InlineData("priorityClassName: high", "Kubernetes's 'priorityClassName' is not modelled")]
    [InlineData("livenessProbe: {httpGet: {port: 80}}", "'livenessProbe.httpGet' is not modelled")]
    [InlineData(
        "hpa: {max: 3, stabilizationWindowSeconds: 5}",
        "ambiguous here: write 'deployments: {NAME: {hpa: {up:"
    )]
    [InlineData("maxSurg: 1", "did you mean 'maxSurge'?")]
    [InlineData("maxSurge: 1, rollout: {surge: 2}", "'maxSurge' sets 'surge', which is also set")]
    [InlineData("linger.ms: 5", "belongs to a workload: there, write 'producer: {linger: 5ms}'")]
    [InlineData("resources: {requests: {cpu: 1, gpu: 1}}", "'resources.requests.gpu' is not a setting")]
    public void A_name_that_cannot_be_used_is_explained(string written, string expected) =>
        Assert.Contains(Load(Deployment(written)).Problems, problem =>
            $"{problem.Message}: {problem.Suggestion}".Contains(expected, StringComparison.Ordinal)
        );

    [Theory]
    [InlineData("message-broker", "retention.ms: -1", "retention: 36500d")]
    [InlineData("message-broker", "log.retention.hours: -1", "retention: 36500d")]
    [InlineData("consumers, of: queue", "prefetch_count: 0", "prefetch: none")]
    [InlineData("monitoring, targets: [api]", "sample_limit: 0", "sample-limit: off")]
    [InlineData("pipeline", "table.exec.source.idle-timeout: 0 ms", "idle-after: off")]
    [InlineData("database", "lock_timeout: 0", "lock-timeout: 36500d")]
    [InlineData("database", "idle_in_transaction_session_timeout: 0s", "lease: 36500d")]
    [InlineData("cluster", "max-requests-inflight: 0", "api: {reads: 1000000}")]
    [InlineData("cluster", "etcd-compaction-interval: 0", "api: {compaction: 36500d}")]
    [InlineData("service", "max_batch_size: 0", "batch: {max: 1}")]
    public void A_special_value_has_the_meaning_that_it_has_in_the_product(
        string kind,
        string real,
        string own
    ) =>
        Assert.Equal(
            TestScenario.Load(Component(kind, own)).Single().Resolved,
            TestScenario.Load(Component(kind, real)).Single().Resolved
        );

    [Theory]
    [InlineData("0")]
    [InlineData("0ms")]
    public void Disabling_periodic_watermarks_is_refused(string value) =>
        Assert.Equal(
            $"Flink's 'pipeline.auto-watermark-interval: {value}' is not modelled",
            Assert
                .Single(Load(Component("pipeline", $"pipeline.auto-watermark-interval: {value}")).Problems)
                .Message
        );

    [Fact]
    public void A_product_name_as_a_kind_shows_the_example()
    {
        string text = Header + "components: {orders: {kind: kafka}}\nworkload: []";

        Assert.Contains(
            "    kind: message-broker\n",
            ProblemRenderer.Render(Load(text).Problems, _ => text),
            StringComparison.Ordinal
        );
    }

    private static LoadResult Load(string text) =>
        ScenarioLoader.Load(
            "test.yaml",
            text,
            new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
        );

    private static string Component(string kind, string options) =>
        Header
        + "components: {api: {kind: service}, queue: {kind: message-broker, mode: classic-queue}, "
        + $"other: {{kind: {kind}, {options}}}}}\nworkload: []";

    private static string Deployment(string options) =>
        Header
        + $"components: {{shop: {{kind: cluster, deployments: {{web: {{{options}}}}}}}}}\nworkload: []";

    private static string Translated(RealSetting real, string[] keys, string value)
    {
        string entry = keys.Reverse()
            .Aggregate(value, (inner, key) =>
                key.EndsWith("[]", StringComparison.Ordinal)
                    ? $"{{{key[..^2]}: [{inner}]}}"
                    : $"{{{key}: {inner}}}"
            );
        string text =
            real.Setting.Owner == "workload"
                ? $"workload: [{entry}]"
                : $"components: {{a: {{kind: {real.Setting.Owner}, {entry[1..]}}}";
        var problems = new ProblemList();
        YamlMap translated = new RealNames(LabCatalog.Kinds, problems).Translate(
            (YamlMap)YamlReader.Read("test.yaml", text, problems)!
        );
        Assert.Empty(problems.Sorted());
        return ResolvedYamlWriter.Write(translated);
    }
}
