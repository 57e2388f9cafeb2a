using System.Text.Json.Nodes;
using Simulation.Catalogue;
using Simulation.Components.Products;
using Simulation.Language.Options;
using Simulation.Scenarios.Loading;
using Simulation.Testing;
using Simulation.Tests.Scenarios.Bounds;

namespace Simulation.Tests.Scenarios.Products;

/// <summary>
/// Adds each real setting name to the example that <c>simlab explain</c> prints for its product. A data-tier setting
/// must change the run of the example, or of a host scenario if it needs a failure or a load that the example lacks.
/// For the other settings, <see cref="OptionEffectTests"/> already runs the option that they are translated to.
/// </summary>
public sealed class ProductExampleTests
{
    private const int RunLength = 3_000;

    private const string Marker = "@value";

    /// <summary>An option that acts only on a lock wait, which the first events of the example do not have.</summary>
    private const string NeedsContention = "database.deadlock-timeout";

    private const string Topology = "topology: {regions: {lab: {nodes: [n1, n2, n3]}}}\n";

    private const string Surroundings = """
        scenario: v1
        name: example
        duration: 60s
        faults: [{id: cut, at: 500ms, for: 40s, inject: partition, groups: [[n1], [n2, n3]]}]

        """;

    /// <summary>The options that need a component or another setting that the product's example lacks.</summary>
    private static readonly string[] BeyondExamples =
    [
        "cluster.deployments.budget.max-unavailable",
        "gateway.",
        "gitops.analyses.",
        "gitops.blue-green.",
        "kv-store.raft.heartbeat-interval",
        "mesh.retries.budget",
        "mesh.retries.more",
        "message-broker.dead-letter-strategy",
        "message-broker.from",
        "message-broker.overflow",
        "model-registry.poll",
        "operator.",
        "pipeline.steps.requests.",
        "pipeline.transaction-timeout",
        "service.autoscale.",
    ];

    public static TheoryData<string> Products =>
        new(LabCatalog.Kinds.Products.Select(product => product.Name));

    [SlowTheory]
    [MemberData(nameof(Products))]
    public void Every_setting_is_accepted_and_changes_the_run(string name)
    {
        Product product = LabCatalog.Kinds.Products.Single(product => product.Name == name);
        string topology = product.Example.StartsWith("topology:", StringComparison.Ordinal) ? "" : Topology;
        ScenarioCell example = TestScenario.Load(Surroundings + topology + product.Example).Single();

        IEnumerable<string> failures =
            from setting in product.Settings
            where setting.IsAccepted
            let failure = FindFailure(setting, example)
            where failure is not null
            select $"{setting.Name} ({setting.Owner}.{setting.Option}) {failure}";

        string found = string.Join('\n', failures);
        Assert.True(found.Length == 0, found);
    }

    /// <summary>Returns why a setting does not work, or null if it does.</summary>
    private static string? FindFailure(ProductSetting setting, ScenarioCell example)
    {
        string path = $"{setting.Owner}.{setting.Option}"
            .Replace(".NAME", "", StringComparison.Ordinal)
            .Replace("[]", "", StringComparison.Ordinal);
        OptionSite site = OptionSite.All.Single(site => $"{site}" == path);
        string[] values = ValuesOf(setting, site);
        LoadResult[][] results =
        [
            .. site.EntriesIn(HostScenarios.ToHost(example))
                .Select(
                    (_, entry) =>
                        Array.ConvertAll(values, value =>
                            HostScenarios.Load(
                                WithRealName(Write(example, site, entry), site, setting, value)
                            )
                        )
                ),
        ];
        if (
            values.Length > 0
            && !results.Any(entry => entry.Any(result => result.Cells.Count > 0))
            && !BeyondExamples.Any(prefix => path.StartsWith(prefix, StringComparison.Ordinal))
        )
        {
            return $"is not accepted: {results.FirstOrDefault()?[^1].Problems[0].Message ?? "no such component"}";
        }

        return
            setting.Owner is not ("kv-store" or "database" or "cache")
            || path == NeedsContention
            || Array.Exists(results, ChangesRun)
            || ChangesHost(site, setting)
            ? null
            : "changes nothing";
    }

    private static bool ChangesRun(LoadResult[] results) =>
        results.Where(result => result.Problems.Count == 0).ToArray() is [var first, .., var last]
        && OptionEffects.Differ([first.Cells[0], last.Cells[0]], RunLength);

    private static bool ChangesHost(OptionSite site, ProductSetting setting) =>
        HostScenarios
            .ByMode(site)
            .Select(hosts =>
                hosts.Select<Func<JsonNode, string>, Func<JsonNode, string>>(host =>
                    value => WithRealName(host(Marker), site, setting, $"{value}")
                )
            )
            .Any(hosts =>
                OptionEffects.Measure(site, hosts, ValuesOf(setting, site)) == OptionEffect.ChangesRun
            );

    /// <summary>Returns values in the product's spelling, or none if the option takes free text or a record.</summary>
    private static string[] ValuesOf(ProductSetting setting, OptionSite site) =>
        setting.Unit == ProductSetting.Fraction ? ["0.01", "0.5", "0.9"]
        : setting.Unit is not null ? ["1", "20", "5000", "60000", "1073741824"]
        : setting.Values.Count > 1 ? [.. setting.Values.Select(value => value.Real)]
        : site.Type == typeof(string) || OptionProperty.IsRecord(site.Type) ? []
        : site.Type == typeof(int) ? ["1", "3", "5", "100"]
        : OptionEffects.ValuesOf(site);

    private static string Write(ScenarioCell example, OptionSite site, int entry)
    {
        JsonObject scenario = HostScenarios.ToHost(example);
        site.Set(site.EntriesIn(scenario).ElementAt(entry), Marker);
        return scenario.ToJsonString();
    }

    /// <summary>Replaces the option that has <see cref="Marker"/> as its value with a real name and a value.</summary>
    private static string WithRealName(string scenario, OptionSite site, ProductSetting setting, string value)
    {
        string key = $"\"{site.Option.Key}\":";
        int start = scenario.LastIndexOf(
            key,
            scenario.IndexOf(Marker, StringComparison.Ordinal),
            StringComparison.Ordinal
        );
        return $"{scenario[..start]}\"{setting.Name}\":{scenario[(start + key.Length)..]}".Replace(
            Marker,
            value,
            StringComparison.Ordinal
        );
    }
}
