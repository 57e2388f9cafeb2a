using System.Globalization;
using Simulation.Components.Placement;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Components.Products;

/// <summary>The settings of one component that names a product, with the vendor's defaults for the others.</summary>
/// <param name="textsOf">
/// Returns what the component has at a dotted path: a value, the items of a list, or the keys and values of a map in
/// turn. Returns null if there is no such key. The values of settings must be valid.
/// </param>
internal sealed class ProductValues(ProductModel model, Func<string, IReadOnlyList<string>?> textsOf)
{
    /// <summary>The nodes of the topology. Empty if they are not known yet.</summary>
    public IEnumerable<NodeSite> Nodes { get; init; } = [];

    /// <summary>The component's kind.</summary>
    public string Kind => Written("kind") ?? model.Kinds[0];

    /// <summary>Returns the value of a generic key such as <c>replication.mode</c>, or null if it is not set.</summary>
    public string? Written(string path) => textsOf(path) is [string text] ? text : null;

    /// <summary>Returns the integer of a generic key, or null if it is not set or is not from 1 to 10,000.</summary>
    public int? WrittenCount(string path) =>
        int.TryParse(Written(path), NumberStyles.None, CultureInfo.InvariantCulture, out int count)
        && count is >= 1 and <= 10_000
            ? count
            : null;

    /// <summary>Returns the items of a generic key, which are none if the key is not set.</summary>
    public IReadOnlyList<string> WrittenList(string path) => textsOf(path) ?? [];

    /// <summary>Returns whether the component has a setting or a generic key.</summary>
    public bool IsSet(string path) => textsOf(path) is not null;

    public SimDuration Duration(string name) => new(Number(name));

    public int Count(string name) => (int)Number(name);

    public ByteSize Size(string name) => new(Number(name));

    public bool Flag(string name) => Choice(name) == "true";

    public (int First, int Second)[] CountPairs(string name) => ModelSetting.ParsePairs(Text(name))!;

    public string Choice(string name) => Setting(name).FindChoice(Text(name))!;

    public IReadOnlyList<string> Places(string name) => WrittenList(Setting(name).Name);

    public IEnumerable<(string Place, int Value)> CountsByPlace(string name) =>
        WrittenList(name).Chunk(2).Select(pair => (pair[0], (int)Setting(name).Parse(pair[1])!.Value));

    /// <summary>Returns the value of a setting if the component does not set it.</summary>
    public string DefaultOf(ModelSetting setting) =>
        setting switch
        {
            { DefaultsTo: { } other } => Text(other),
            { ImpliedBy: { } other } when IsSet(other) => "true",
            _ => setting.Default,
        };

    private long Number(string name) => Setting(name).Parse(Text(name))!.Value;

    private string Text(string name) => Written(name) ?? DefaultOf(Setting(name));

    private ModelSetting Setting(string name) => model.Settings.First(setting => setting.Name == name);
}
