using System.Text.Json.Nodes;
using Simulation.DataTier.Transactions;
using Simulation.Language.Options;
using Simulation.Scenarios.Loading;
using Simulation.Stores;

namespace Simulation.Tests.Scenarios.Bounds;

/// <summary>
/// Checks that no product overrides or ignores an option. <see cref="OptionEffectTests"/> shows that a protocol
/// uses each of its settings, so different values only have to reach the protocol that runs, or be reported.
/// </summary>
public sealed class ProductEffectTests
{
    private static readonly string[] Blocks = ["raft", "primary-backup", "replication", "promote"];

    private static readonly string[] Modes = ["auto", "async", "semi-sync"];

    [SlowTheory]
    [InlineData("kv-store", "")]
    [InlineData("kv-store", "primary-backup: {witnesses: [n3]}")]
    [InlineData("database", "")]
    [InlineData("database", "isolation: serializable")]
    [InlineData("database", "primary: n1, replicas: [n2, n3]")]
    public void Every_accepted_option_reaches_the_protocol(string kind, string options)
    {
        string[] products = ["patroni", "rds-multi-az-cluster", "kubernetes-eviction", "mongodb", "etcd"];
        var hosts = (
            from product in products
            from mode in Modes
            let component = $"kind: {kind}, product: {product}, replication: {{mode: {mode}}}, {options}"
            from cell in HostScenarios.Load(Scenario(component)).Cells
            select (Name: $"{product}, {mode}", Cell: cell)
        ).ToArray();
        IEnumerable<string> failures =
            from host in hosts
            from site in OptionSite.All
            where
                site.Kind == kind
                && Blocks.Contains(site.Path[0].Key)
                && site.Type != typeof(string)
                && !OptionProperty.IsRecord(site.Type)
            where ValuesOf(site).Length > 1
            let finding = Compare(site, host.Name, host.Cell)
            where finding.Effect is OptionEffect.None or OptionEffect.Untested
            select $"{site} ({host.Name}): {finding.Obstacle ?? "accepted, but ignored"}";

        Assert.NotEmpty(hosts);
        string found = string.Join('\n', failures);
        Assert.True(
            found.Length == 0,
            $"These options neither reach the protocol nor are reported:\n{found}"
        );
    }

    private static OptionFinding Compare(OptionSite site, string name, ScenarioCell host)
    {
        string Write(JsonNode value)
        {
            JsonObject scenario = HostScenarios.ToHost(host);
            site.Set(site.EntriesIn(scenario).Single(), value);
            return scenario.ToJsonString();
        }

        return OptionEffects.Compare(
            site,
            new OptionHost(name, "", Write, HostScenarios.ToHost(host)),
            ValuesOf(site),
            [cell => ProtocolSettings(cell.Components[0].Options)]
        );
    }

    /// <summary>Returns the values of an option without <c>auto</c>, which selects one of the others.</summary>
    private static string[] ValuesOf(OptionSite site) =>
        [.. OptionEffects.ValuesOf(site).Where(value => value.Trim('"') != "auto")];

    private static string ProtocolSettings(object options)
    {
        KvStoreOptions store = options switch
        {
            DatabaseOptions database => database.Plan.Store.Settings,
            _ => StorePlan.Resolve((KvStoreOptions)options).Settings,
        };
        return $"{store.Replication.Factor} {store.PrimaryBackup.AckAcross} "
            + Describe(store.Protocol == "raft" ? store.Raft : store.PrimaryBackup);
    }

    private static string Describe(object record) =>
        string.Join(
            ' ',
            OptionProperty
                .Of(record.GetType())
                .Select(option =>
                    option.Property.GetValue(record) switch
                    {
                        IReadOnlyList<object> members => string.Join(", ", members),
                        { } nested when OptionProperty.IsRecord(option.Type) => Describe(nested),
                        var value => option.DescribeValue(value),
                    }
                )
        );

    /// <summary>With only three nodes, a witness would cause a warning that the store survives no failure.</summary>
    private static string Scenario(string component) =>
        $$"""
            scenario: v1
            name: products
            duration: 1s
            topology: {regions: {lab: {zones: [a, b, c], nodes: [n1, n2, n3, n4, n5]} } }
            components: {db: { {{component}} } }
            workload: []
            """;
}
