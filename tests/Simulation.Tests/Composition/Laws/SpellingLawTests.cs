using System.Text.RegularExpressions;
using Simulation.Catalogue;
using Simulation.Components.Products;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using Simulation.Tests.Scenarios.FaultEffects;

namespace Simulation.Tests.Composition.Laws;

/// <summary>Two spellings of one design give the same requests, with the same results at the same times.</summary>
[Landing]
public sealed class SpellingLawTests
{
    private const string Crash = "{id: f, at: 3s, for: 4s, inject: crash, nodes: [a1]}";

    private static readonly FaultHost[] Kinds = [.. FaultHost.Models];

    private static readonly ProductModel[] Products =
    [
        .. LabCatalog.Kinds.Models.DistinctBy(one => one.Name, StringComparer.Ordinal),
    ];

    private static readonly (string First, string Second)[] EqualStores =
    [
        .. from product in Products select ($"product: {product.Name}", $"failover: {product.Name}"),
        ("kind: database, consistency: causal", "kind: database, replication: {consistency: causal}"),
        .. from mode in new[] { "async", "sync" }
        select (
            $"kind: kv-store, replication: {{mode: {mode}}}",
            $"kind: kv-store, protocol: primary-backup, primary-backup: {{mode: {mode}}}"
        ),
        .. from shape in new[] { "shards: 1", "shards: 2", "isolation: read-committed" }
        select (
            $"kind: database, {shape}, replication: {{mode: async}}",
            $"kind: database, {shape}, replication: {{mode: async, protocol: primary-backup}}"
        ),
        (
            "kind: kv-store, replication: {mode: async, lag: 1s}",
            "kind: kv-store, protocol: primary-backup, primary-backup: {mode: async, lag: 1s}"
        ),
        ("kind: kv-store, consistency: linearizable", "kind: kv-store, protocol: raft"),
        ("kind: database, isolation: snapshot", "kind: database, isolation: snapshot-isolation"),
        ("kind: database, isolation: strong-serializable", "kind: database, isolation: strict-serializable"),
        ("product: patroni, synchronous_mode: on", "product: patroni, replication: {mode: semi-sync}"),
        ("product: mongodb, w: 1", "product: mongodb, replication: {mode: async}"),
    ];

    /// <summary>The vendors' names that are another name for a component's option.</summary>
    private static readonly ProductSetting[] Aliases =
    [
        .. LabCatalog
            .Kinds.Products.SelectMany(product => product.Settings)
            .Where(one => one is { IsAccepted: true, Implies.Count: 0, Owner: not ProductSetting.Workload })
            .Where(one =>
                !one.Option!.Contains('.', StringComparison.Ordinal)
                && !one.Name.Contains('/', StringComparison.Ordinal)
            ),
    ];

    /// <summary>Each entry returns two spellings for a number.</summary>
    private static readonly Func<int, (string First, string Second)>[] Spellings =
    [
        number => Respell(AnyScenario(number), text => LawDesign.TryLoad(text)?.Resolved ?? text),
        number => Respell(AnyScenario(number), text => WithDefaults(text, number)),
        number => Respell(AnyScenario(number), InOtherUnits),
        number => Respell(AnyScenario(number), number / 2 % 2 == 0 ? AsDesign : WithParameter),
        number => Respell(Graph(number), WithSteps),
        number =>
            Respell(Graph(number * 3).MustReplace("nodes: [a1]", "roles: [leader]"), text =>
                text.MustReplace("[leader]", "[primary]")
            ),
        number =>
            (
                Store(EqualStores[number % EqualStores.Length].First),
                Store(EqualStores[number % EqualStores.Length].Second)
            ),
        number => WithVendorDefaults(Products[number % Products.Length]),
        number => WithAlias(Aliases[number * 7919 % Aliases.Length]),
    ];

    [SlowFact]
    [Generator]
    public void Two_spellings_of_a_design_give_the_same_result() => Law.AssertHolds(Check);

    private static LawCase? Check(int seed)
    {
        (string first, string second) = Spellings[seed % Spellings.Length](seed / Spellings.Length);
        return first == second || LawDesign.TryLoad(first) is not { } cell
            ? null
            : new LawCase(
                LawDesign.FindDifference(Describe(cell), Describe(TestScenario.Load(second)[0])),
                first,
                second
            );
    }

    private static IEnumerable<string> Describe(ScenarioCell cell)
    {
        RunResult run = TestScenario.RunWithNamedModels(cell);
        return
        [
            .. LawDesign.RequestsOf(run),
            .. run.Happenings.Select(one => one.ToString()),
            .. run.Workloads.Select(one =>
                $"{one.LostWrites.Count} lost writes, {one.StaleReads.Count} stale reads"
            ),
        ];
    }

    private static (string, string) Respell(string text, Func<string, string> respell) =>
        (text, respell(text));

    private static string AnyScenario(int number) =>
        number % 2 == 0 ? Graph(number / 2) : TextOf(Kinds[number / 2 % Kinds.Length]);

    private static string Graph(int number) => (LawDesign.Generate(number) with { Faults = Crash }).Text;

    private static string TextOf(FaultHost host) =>
        host.Template.MustReplace("FAULT", "{id: f, at: 3s, for: 1s, inject: crash, nodes: [n1]}");

    /// <summary>Returns a scenario that is long enough for most failovers.</summary>
    private static string Store(string options) =>
        new LawDesign([LawDesign.Store(options)], "target: db, rate: 3/s, keys: {count: 4}")
        {
            DurationSeconds = 45,
            Faults = "{id: f, at: 4s, for: 37s, inject: crash, nodes: [a1]}",
        }.Text;

    private static string Replace(string text, string pattern, string replacement) =>
        Regex.Replace(text, pattern, replacement, RegexOptions.None, TimeSpan.FromSeconds(10));

    private static string InOtherUnits(string text) =>
        Replace(Replace(text, @": ([1-9]\d*)ms\b", ": ${1}000us"), @": ([1-9]\d*)s\b", ": ${1}000ms")
            .Replace("rate: 5/s", "rate: 300/m", StringComparison.Ordinal)
            .Replace(": 1GiB", ": 1024MiB", StringComparison.Ordinal);

    private static string WithSteps(string text) =>
        Replace(text, @"calls: \[([\w-]+)\]", "endpoints: {main: {steps: [{call: $1}]}}");

    private static string WithParameter(string text) =>
        text.MustReplace("at: 3s", "at: '${start}'") + "\nparams: {start: 3s}";

    private static string AsDesign(string text)
    {
        YamlMap root = Parse(text);
        YamlMap withFaults = Set(root.Without("faults"), ["designs", "only", "faults"], root["faults"]!);
        return ResolvedYamlWriter.Write(
            Set(withFaults.Without("components"), ["designs", "only", "components"], root["components"]!)
        );
    }

    /// <summary>Writes out some defaults of one component, apart from those that its mode rejects.</summary>
    private static string WithDefaults(string text, int number)
    {
        if (LawDesign.TryLoad(text) is not { } cell)
        {
            return text;
        }

        ArchitectureBuilder choices = LawDesign.ChoicesOf(number);
        PlannedComponent component = choices.Pick(cell.Components);
        (string[] Path, string Value)[] values =
        [
            .. ValuesOf(component.Options, ["components", component.Name]),
        ];
        for (int count = Math.Min(12, values.Length); count > 0; count--)
        {
            (string[] path, string value) = choices.Pick(values);
            string longer = Set(text, path, value);
            text = LawDesign.TryLoad(longer) is null ? text : longer;
        }

        return text;
    }

    private static IEnumerable<(string[] Path, string Value)> ValuesOf(object options, string[] path) =>
        OptionProperty
            .Of(options.GetType())
            .SelectMany(option =>
                option.Property.GetValue(options) is not { } value
                || OptionProperty.ElementOf(option.Type) is not null
                    ? []
                : OptionProperty.IsRecord(option.Type) ? ValuesOf(value, [.. path, option.Key])
                : [([.. path, option.Key], QuantityParsers.Write(value))]
            );

    private static (string, string) WithVendorDefaults(ProductModel product) =>
        Respell(Store($"product: {product.Name}"), plain =>
            product
                .Settings.Where(one =>
                    one.Type is not (SettingType.Places or SettingType.CountsByPlace)
                    && one.Accepts(one.Default)
                )
                .Aggregate(plain, (text, setting) =>
                    Set(text, ["components", "db", setting.Name], setting.Default)
                )
        );

    private static (string, string) WithAlias(ProductSetting alias)
    {
        YamlMap host = Parse(TextOf(FaultHost.OfKind(alias.Owner)[0]));
        var component = (YamlMap)((YamlMap)host["components"]!)["it"]!;
        string text = ResolvedYamlWriter.Write(
            Set(host, ["components", "it"], component.Without(alias.Option!))
        );
        string number = alias.Unit == "ms" ? "700" : "2";
        (string real, string own) = alias is { Unit: null, Values: [.., var last] }
            ? last
            : (number, number + alias.Unit);
        return (
            Set(text, ["components", "it", alias.Option!], own),
            Set(text, ["components", "it", alias.Name], real)
        );
    }

    private static YamlMap Parse(string text) =>
        (YamlMap)YamlReader.Read("law.yaml", text, new ProblemList())!;

    private static string Set(string text, string[] path, string value) =>
        ResolvedYamlWriter.Write(Set(Parse(text), path, Parse($"value: {value}")["value"]!));

    private static YamlMap Set(YamlMap map, string[] path, YamlNode value) =>
        map.With(
            new YamlScalar(map.Span, path[0], IsPlain: true),
            path.Length == 1
                ? value
                : Set(map[path[0]] as YamlMap ?? new YamlMap(map.Span, []), path[1..], value)
        );
}
