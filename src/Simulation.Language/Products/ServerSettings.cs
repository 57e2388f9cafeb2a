using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Kernel.Quantities;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Products;

/// <summary>Reads the keys of a real server with the names, units and spellings that its model defines.</summary>
internal sealed class ServerSettings(ComponentKind kind, ProductModel model)
{
    /// <summary>The model's settings that the real server has too.</summary>
    public IEnumerable<ModelSetting> Supported =>
        model.Settings.Where(setting => OptionOf(setting) is not null);

    /// <summary>The vendor's name for the model.</summary>
    public string Title => model.Title;

    /// <summary>Returns the settings of a kind, or null if it is not a real server.</summary>
    public static ServerSettings? Of(ComponentKind? kind, KindCatalog kinds) =>
        kind?.Programs?.Server is { } server && kinds.FindModel(server.Model) is { } model
            ? new(kind, model)
            : null;

    /// <summary>Returns the component with the kind's own keys and values in place of the vendor's.</summary>
    public YamlMap Translate(YamlMap component, ProblemList problems) =>
        component with
        {
            Entries =
            [
                .. component
                    .Entries.Select(entry => Translate(entry, component, problems))
                    .OfType<YamlEntry>(),
            ],
        };

    /// <summary>Returns the entry for the kind's option, or null after reporting an error.</summary>
    private YamlEntry? Translate(YamlEntry entry, YamlMap component, ProblemList problems)
    {
        if (model.Settings.FirstOrDefault(one => one.Name == entry.Key.Text) is not { } setting)
        {
            return entry;
        }

        if (OptionOf(setting) is not { } option)
        {
            problems.Error(
                ProblemCode.UnknownKey,
                entry.Key.Span,
                $"'{setting.Name}' of {model.Title} is not a key of 'kind: {kind.Name}'",
                $"put a setting of the server itself under 'settings', or use 'product: {model.Name}'"
            );
            return null;
        }

        if (option.Key != setting.Name && component.EntryOf(option.Key) is { } other)
        {
            problems.Error(
                ProblemCode.DuplicateKey,
                entry.Key.Span,
                $"'{setting.Name}' sets '{option.Key}', which is also set in line {other.Key.Span.Line}",
                "keep one of them"
            );
            return null;
        }

        return new YamlEntry(
            entry.Key with
            {
                Text = option.Key,
            },
            entry.Value is YamlScalar value ? value with { Text = Respell(value.Text, setting) } : entry.Value
        );
    }

    private static string Respell(string text, ModelSetting setting) =>
        setting.FindChoice(text) ?? (QuantityText.TryNumber(text, out _) ? text + setting.Unit : text);

    private OptionProperty? OptionOf(ModelSetting setting) =>
        OptionProperty
            .Of(kind.OptionsType)
            .FirstOrDefault(option =>
                option.Key == setting.Name || option.Attribute.SuggestedFor == setting.Name
            );
}
