using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Products;
using Simulation.Language.Names;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Products;

/// <summary>The product that a component names under <c>product</c>.</summary>
/// <param name="Entry">The key and value that name the product.</param>
/// <param name="Kind">The component's kind.</param>
internal sealed record NamedProduct(YamlEntry Entry, ProductModel Model, ComponentKind Kind)
{
    public const string Key = "product";

    /// <inheritdoc cref="ProductValues.Nodes"/>
    public IEnumerable<NodeSite> Nodes { get; init; } = [];

    /// <summary>Returns the component's product, or null if it names none that its kind can run.</summary>
    public static NamedProduct? Of(YamlMap component, KindCatalog kinds)
    {
        if (
            component.EntryOf(Key) is not { Value: YamlScalar name } entry
            || kinds.FindModel(name.Text) is not { } model
        )
        {
            return null;
        }

        string? kind = (component["kind"] as YamlScalar)?.Text;
        return kind is not null && model.Kinds.Contains(kind)
            ? new NamedProduct(entry, model, kinds.FindComponent(kind)!)
            : null;
    }

    /// <summary>Returns the component without the vendor's settings.</summary>
    public YamlMap WithoutSettings(YamlMap component) =>
        component with
        {
            Entries = [.. component.Entries.Where(entry => !IsSetting(entry))],
        };

    /// <summary>Returns whether an entry is a vendor's setting that stays in the resolved scenario.</summary>
    public bool IsSetting(YamlEntry entry) =>
        SettingOf(entry) is not null || Model.Refused.Any(one => one.IsKept && one.Name == entry.Key.Text);

    /// <summary>Returns the vendor's setting that an entry of the component sets, or null.</summary>
    public ModelSetting? SettingOf(YamlEntry entry) =>
        Model.Settings.FirstOrDefault(setting => setting.Name == entry.Key.Text);

    /// <summary>Returns the values of a component whose settings are valid.</summary>
    public ProductValues ValuesOf(YamlMap component) =>
        new(Model, path => (component[path] ?? component.At(path)) switch
            {
                null => null,
                YamlScalar value => [value.Text],
                YamlList list => [.. list.Items.OfType<YamlScalar>().Select(item => item.Text)],
                var map =>
                [
                    .. ((YamlMap)map).Entries.SelectMany(one =>
                        (string[])[one.Key.Text, (one.Value as YamlScalar)?.Text ?? ""]
                    ),
                ],
            }) { Nodes = Nodes };

    /// <summary>Returns the product's generic keys for a component whose settings are valid.</summary>
    public ProductExpansion ExpansionOf(YamlMap component) => Model.Expand(ValuesOf(component));

    /// <summary>Returns the expansion as keys of the component, at the position of the product's name.</summary>
    public YamlMap KeysFor(YamlMap component)
    {
        ProductExpansion expansion = ExpansionOf(component);
        IEnumerable<(string Path, string Value)> keys = expansion.Keys;

        // A consistency level selects a protocol too, and is checked against the product's.
        if ((component["consistency"] ?? component.At("replication.consistency")) is null)
        {
            keys = keys.Prepend((Kind.ProtocolKey, expansion.Protocol));
        }

        SourceSpan span = Entry.Value.Span;
        YamlMap options = OptionWriter.Write(expansion.Options, span);
        return new YamlMap(
            span,
            [new(new YamlScalar(span, expansion.Protocol, IsPlain: true), options)]
        ).WithDefaults(keys.Select(key => KeyValuePair.Create(key.Path, key.Value)));
    }

    /// <summary>Returns the options record into which the component's keys are bound.</summary>
    public object InitialOptions(YamlMap component)
    {
        ProductExpansion expansion = ExpansionOf(component);
        return ((IProductOptions)Activator.CreateInstance(Kind.OptionsType)!).WithProduct(
            new ChosenProduct(
                expansion.Order is { } order ? Model with { Order = order } : Model,
                expansion.Protocol
            )
            {
                Transactions = expansion.Transactions ?? Model.Transactions,
                ProtocolRules = expansion.ProtocolRules,
                HasWrittenQueue = expansion.HasWrittenQueue,
                ClientsFailOver = expansion.ClientsFailOver,
            }
        );
    }
}
