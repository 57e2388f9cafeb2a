using System.Text.Json.Nodes;
using Simulation.Catalogue;
using Simulation.Components;
using Simulation.Language.Options;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Bounds;

/// <summary>An entry of a scenario in which an option can be set.</summary>
/// <param name="Name">The scenario's name and the entry's index. The cells of a matrix share it.</param>
/// <param name="Mode">The choice that selects the entry's implementation, or an empty string.</param>
/// <param name="Write">Returns the scenario with a value for the option.</param>
/// <param name="Original">The scenario before the option is set, or null if there is none.</param>
internal sealed record OptionHost(
    string Name,
    string Mode,
    Func<JsonNode, string> Write,
    JsonObject? Original = null
)
{
    /// <summary>
    /// Whether the original scenario has no obstacle, so that setting the option causes any that appears.
    /// </summary>
    public bool IsSound =>
        Original is not null
        && !HostScenarios.Load(Original.ToJsonString()).Problems.Any(OptionVariant.IsObstacle);
}

/// <summary>
/// The scenarios in which options are tried: those in <c>tests/data/bounds</c>, then the bundled ones at a low load.
/// </summary>
internal static class HostScenarios
{
    public const string FileName = "test.yaml";

    private const int HostsPerOption = 12;

    private static readonly string[] DatabaseModeKeys = ["isolation", "primary"];

    private static readonly Lazy<JsonObject[]> AllHosts = new(() =>
        [.. Dedicated, .. CellsIn(Repository.PathOf("scenarios")).Select(ToHost).Select(Lighten)]
    );

    /// <summary>The cells of the scenarios in <c>tests/data/bounds</c>.</summary>
    public static IEnumerable<JsonObject> Dedicated =>
        CellsIn(Repository.PathOf("tests", "data", "bounds")).Select(ToHostWithScript);

    private static JsonObject[] Hosts => AllHosts.Value;

    public static LoadResult Load(string text) =>
        ScenarioLoader.Load(
            FileName,
            text,
            new LoadOptions
            {
                IsDerived = true,
                Kinds = LabCatalog.Kinds,
                ReadFile = _ => null,
            }
        );

    /// <summary>
    /// Returns functions that write a scenario with a value for an option. Scenarios that already set the option, or
    /// the records around it, come first.
    /// </summary>
    public static IReadOnlyList<Func<JsonNode, string>> For(OptionSite site) =>
        [.. Find(site).Take(HostsPerOption).Select(host => host.Write)];

    /// <summary>Returns the same functions as <see cref="For"/>, grouped by the mode of the option's owner.</summary>
    public static ILookup<string, Func<JsonNode, string>> ByMode(OptionSite site) =>
        Find(site).ToLookup(host => host.Mode, host => host.Write);

    /// <summary>Returns whether some host already has all the records around an option.</summary>
    public static bool HaveRecordOf(OptionSite site) =>
        Hosts.SelectMany(site.EntriesIn).Any(entry => site.DepthIn(entry) >= site.Path.Count - 1);

    /// <summary>Returns the cells of a folder's scenarios, shortest first.</summary>
    public static IEnumerable<ScenarioCell> CellsIn(string folder) =>
        Directory
            .GetFiles(folder, "*.yaml", SearchOption.AllDirectories)
            .Order(StringComparer.Ordinal)
            .SelectMany(file => Load(File.ReadAllText(file)).Cells)
            .Where(cell => cell.Isolation == Isolation.None && cell.Options.Swarm is null)
            .OrderBy(cell => cell.Options.Duration);

    /// <summary>Returns a cell's scenario, with options in place of real setting names.</summary>
    public static JsonObject ToHost(ScenarioCell cell) => (JsonObject)ToJson(cell.Written!)!;

    /// <summary>Returns all hosts of an option, in the order of <see cref="For"/>.</summary>
    public static IEnumerable<OptionHost> Find(OptionSite site)
    {
        IEnumerable<JsonObject> hosts = Hosts;
        if (site is { Block: "faults", Kind: { } kind } && !Hosts.Any(host => site.EntriesIn(host).Any()))
        {
            hosts = Hosts.DistinctBy(ComponentKinds).Select(host => WithFault(host, kind));
        }

        return hosts
            .SelectMany(host => site.EntriesIn(host).Select((entry, index) => (host, entry, index)))
            .OrderByDescending(found => site.DepthIn(found.entry))
            .DistinctBy(found => (Shape(found.entry), ComponentKinds(found.host)))
            .Select(found => new OptionHost(
                $"{found.host["name"]}/{found.index}",
                ModeOf(site, found.host, found.entry),
                value => Write(found.host, site, found.index, value),
                found.host
            ));
    }

    /// <summary>Returns the choice that selects an entry's implementation, or an empty string.</summary>
    private static string ModeOf(OptionSite site, JsonObject host, JsonObject entry) =>
        (site.Kind ?? site.Block) switch
        {
            "workload" => (string?)entry["kind"] is "messages" ? "messages" : "",
            "kv-store" => (string?)entry["protocol"] ?? "",
            "database" => string.Join(' ', DatabaseModeKeys.Where(entry.ContainsKey)),
            "message-broker" => (string?)entry["mode"] is null or "log" ? "" : $"{entry["mode"]}",
            "consumers" => (string?)host["components"]![$"{entry["of"]}"]?["mode"] is null or "log"
                ? ""
                : "queue",
            "derived-store" or "saga" => (string?)entry["by"] ?? "",
            _ => "",
        };

    private static string Write(JsonObject host, OptionSite site, int index, JsonNode value)
    {
        var copy = (JsonObject)host.DeepClone();
        JsonObject entry = site.EntriesIn(copy).ElementAt(index);
        if (site is { Block: "faults", Kind: not null } && !entry.ContainsKey("upon"))
        {
            // The fault must begin before the run has used its event budget.
            entry["at"] = "1s";
        }

        site.Set(entry, value.DeepClone());
        return copy.ToJsonString();
    }

    /// <summary>Returns the keys of an entry and its choices, which decide which other keys it accepts.</summary>
    private static string Shape(JsonObject entry) =>
        string.Join(
            ' ',
            entry.Select(pair => pair.Key is "name" or "id" ? "" : pair.Key + ChoiceIn(pair.Value))
        );

    private static JsonNode? ChoiceIn(JsonNode? value) =>
        value is JsonObject block ? block["mode"] : value as JsonValue;

    private static string ComponentKinds(JsonObject host) =>
        string.Join(
            ' ',
            host["components"]!.AsObject().Select(entry => (string?)entry.Value!["kind"]).Distinct().Order()
        );

    private static JsonObject WithFault(JsonObject host, string kind)
    {
        Type options = LabCatalog.Kinds.FindFault(kind)!.OptionsType;
        JsonObject fault = SampleValues.Record(options);
        (fault["id"], fault["inject"], fault["at"], fault["for"]) = ("tested", kind, "1s", "2s");
        if (OptionProperty.Of(options).Any(option => option.Key == "regions"))
        {
            fault["regions"] = host["topology"]!["regions"]!.AsObject().First().Key;
        }

        var copy = (JsonObject)host.DeepClone();
        copy["faults"] = new JsonArray(fault);
        return copy;
    }

    private static JsonObject ToHostWithScript(ScenarioCell cell)
    {
        JsonObject host = ToHost(cell);
        if (cell.Script is { } plan)
        {
            host["script"] = plan.Script.Source.Text;
        }

        return host;
    }

    private static JsonObject Lighten(JsonObject scenario)
    {
        foreach (string key in (string[])["expect", "reached", "warmup", "description"])
        {
            scenario.Remove(key);
        }

        (scenario["report"] as JsonObject)?.Remove("compare");
        foreach (JsonObject workload in scenario["workload"]!.AsArray().OfType<JsonObject>())
        {
            if (workload.ContainsKey("rate"))
            {
                workload["rate"] = "10/s";
            }
        }

        return scenario;
    }

    private static JsonNode? ToJson(YamlNode node) =>
        node switch
        {
            YamlMap map => new JsonObject(
                map.Entries.Select(entry => KeyValuePair.Create(entry.Key.Text, ToJson(entry.Value)))
            ),
            YamlList list => new JsonArray([.. list.Items.Select(ToJson)]),
            YamlScalar { IsNull: false } scalar => scalar.Text,
            _ => null,
        };
}
