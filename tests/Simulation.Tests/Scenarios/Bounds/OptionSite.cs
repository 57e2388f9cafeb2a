using System.Text.Json.Nodes;
using Simulation.Catalogue;
using Simulation.Components.Workloads;
using Simulation.Language.Format;
using Simulation.Language.Options;

namespace Simulation.Tests.Scenarios.Bounds;

/// <summary>An option and the keys that lead to it.</summary>
/// <param name="Block">The top-level block, or an empty string for the scenario itself.</param>
/// <param name="Kind">The component or fault kind, or null for any.</param>
/// <param name="Path">The options from the entry of the block down to this option.</param>
internal sealed record OptionSite(string Block, string? Kind, IReadOnlyList<OptionProperty> Path)
{
    /// <summary>Every option that a scenario can set. An option that several faults share is listed once.</summary>
    public static IReadOnlyList<OptionSite> All { get; } =
    [
        .. Find("", null, typeof(ScenarioOptions), []),
        .. Find("workload", null, typeof(WorkloadOptions), []),
        .. Find("faults", null, typeof(FaultOptions), []),
        .. LabCatalog.Kinds.Components.SelectMany(kind =>
            Find("components", kind.Name, kind.OptionsType, [])
        ),
        .. LabCatalog
            .Kinds.Faults.SelectMany(kind => Find("faults", kind.Name, kind.OptionsType, []))
            .DistinctBy(site => (site.Option.Property.DeclaringType, site.Option.Key)),
    ];

    public OptionProperty Option => Path[^1];

    /// <summary>The type of the value, or of the elements of a list or map.</summary>
    public Type Type => OptionBounds.ScalarTypeOf(Option.Type);

    /// <summary>The theory row that tests the option: its component kind, or else its block.</summary>
    public string Row =>
        Block switch
        {
            "" => "scenario",
            "components" => Kind!,
            _ => Block,
        };

    /// <summary>Whether <c>SIMLAB_OPTIONS</c> is unset, or lists a prefix of this option.</summary>
    public bool IsSelected =>
        (Environment.GetEnvironmentVariable("SIMLAB_OPTIONS") ?? "")
            .Split(' ')
            .Any(prefix => ToString().StartsWith(prefix, StringComparison.Ordinal));

    /// <summary>Returns the theory rows that have a selected option.</summary>
    public static TheoryData<string> RowsOf(IEnumerable<OptionSite> sites) =>
        [.. sites.Where(site => site.IsSelected).Select(site => site.Row).Distinct(StringComparer.Ordinal)];

    /// <summary>Returns whether the option is selected and belongs to a theory row.</summary>
    public bool IsIn(string row) => Row == row && IsSelected;

    public override string ToString() =>
        string.Join('.', Path.Select(option => option.Key).Prepend(Kind ?? Block)).TrimStart('.');

    /// <summary>Returns the maps in a scenario at which <see cref="Path"/> can start.</summary>
    public IEnumerable<JsonObject> EntriesIn(JsonObject scenario) =>
        Block.Length == 0
            ? [scenario]
            : Children(scenario[Block])
                .OfType<JsonObject>()
                .Where(entry => Kind is null || (string?)(entry["inject"] ?? entry["kind"]) == Kind);

    /// <summary>Returns how many keys of <see cref="Path"/> an entry already sets.</summary>
    public int DepthIn(JsonNode? entry, int from = 0) =>
        from < Path.Count && (entry as JsonObject)?[Path[from].Key] is { } value
            ? 1
                + Records(Path[from], value)
                    .Select(record => DepthIn(record, from + 1))
                    .DefaultIfEmpty()
                    .Max()
            : 0;

    /// <summary>Sets the option in an entry, and adds the records on the way that are missing.</summary>
    public void Set(JsonObject entry, JsonNode value)
    {
        for (int depth = 0; depth < Path.Count - 1; depth++)
        {
            OptionProperty step = Path[depth];
            if (!Records(step, entry[step.Key]).Any())
            {
                entry[step.Key] = Wrap(step.Type, SampleValues.Record(OptionBounds.ScalarTypeOf(step.Type)));
            }

            entry = Records(step, entry[step.Key]).MaxBy(record => DepthIn(record, depth + 1))!;
        }

        if (
            Type != Option.Type
            && Children(entry[Option.Key]).FirstOrDefault() is { } first
            && value is JsonValue
        )
        {
            first.ReplaceWith(value);
        }
        else
        {
            entry[Option.Key] = value is JsonValue ? Wrap(Option.Type, value) : value;
        }
    }

    private static IEnumerable<OptionSite> Find(
        string block,
        string? kind,
        Type record,
        OptionProperty[] path
    ) =>
        OptionProperty
            .Of(record)
            .SelectMany(option =>
            {
                var site = new OptionSite(block, kind, [.. path, option]);
                return OptionProperty.IsRecord(site.Type) && site.Type != record
                    ? Find(block, kind, site.Type, [.. path, option]).Prepend(site)
                    : [site];
            });

    private static IEnumerable<JsonObject> Records(OptionProperty option, JsonNode? value) =>
        (OptionProperty.ElementOf(option.Type) is null ? [value] : Children(value)).OfType<JsonObject>();

    private static IEnumerable<JsonNode?> Children(JsonNode? node) =>
        node switch
        {
            JsonObject map => map.Select(entry => entry.Value),
            JsonArray list => list,
            _ => [],
        };

    private static JsonNode Wrap(Type type, JsonNode value) =>
        OptionProperty.MapValueOf(type) is not null ? new JsonObject { ["a"] = value }
        : OptionProperty.ElementOf(type) is not null ? new JsonArray(value)
        : value;
}
