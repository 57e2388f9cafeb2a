using Simulation.Components;
using Simulation.Kernel.Options;
using Simulation.Language.Yaml;

namespace Simulation.Language.Options;

/// <summary>Suggests the right key for a value that was written under another key or at another level.</summary>
internal static class KeySuggestions
{
    private const int DepthMax = 3;
    private const int SuggestionsMax = 3;

    /// <summary>Returns how to write the nested options that <paramref name="key"/> may mean, or null.</summary>
    public static string? SuggestNestedKey(Type record, string key, YamlNode value)
    {
        string text = value is YamlScalar { IsPlain: true, IsNull: false } scalar ? scalar.Text : "...";
        List<(string Path, OptionProperty Option)> level =
        [
            .. OptionProperty.Of(record).Select(option => ("", option)),
        ];
        for (int depth = 0; depth < DepthMax; depth++)
        {
            string[] forms =
            [
                .. from one in level
                where one.Option.Attribute.SuggestedFor == key || (depth > 0 && one.Option.Key == key)
                select $"'{one.Path}{one.Option.Key}: {text}{new string('}', depth)}'{MeaningOf(one.Option, key)}",
            ];
            if (forms.Length > 0)
            {
                return forms.Length > SuggestionsMax ? null : $"write {string.Join(" or ", forms)}";
            }

            level =
            [
                .. from outer in level
                where OptionProperty.IsRecord(outer.Option.Type)
                from inner in OptionProperty.Of(outer.Option.Type)
                select ($"{outer.Path}{outer.Option.Key}: {{", inner),
            ];
        }

        return null;
    }

    /// <summary>Returns the kind to write if another kind of the same products has a key, or null.</summary>
    /// <param name="component">The map that has the key.</param>
    public static string? SuggestOtherKind(KindCatalog kinds, Type record, YamlMap component, string key)
    {
        if (kinds.Components.FirstOrDefault(kind => kind.OptionsType == record) is not { } own)
        {
            return null;
        }

        ComponentKind? other = kinds
            .Models.Where(model => model.Kinds.Contains(own.Name))
            .SelectMany(model => model.Kinds)
            .Select(name => kinds.FindComponent(name)!)
            .FirstOrDefault(kind => OptionProperty.Of(kind.OptionsType).Any(option => option.Key == key));
        if (other is null)
        {
            return null;
        }

        return component[own.ProtocolKey] is null
            ? $"write 'kind: {other.Name}'"
            : $"write 'kind: {other.Name}', with '{other.ProtocolKey}' instead of '{own.ProtocolKey}'";
    }

    /// <summary>
    /// Returns how to write a choice that belongs to another key of a record with a short form, or null.
    /// </summary>
    /// <param name="option">The option that rejected the choice, under the key that the user wrote.</param>
    /// <param name="choice">The rejected choice.</param>
    public static string? SuggestForChoice(OptionProperty option, string choice)
    {
        if (option.Property.DeclaringType is not { } record || OptionProperty.ShorthandOf(record) is null)
        {
            return null;
        }

        IReadOnlyList<OptionProperty> options = OptionProperty.Of(record);
        OptionProperty? meant = options.FirstOrDefault(other =>
            other.Type.IsEnum && Enum.GetNames(other.Type).Any(name => KebabCase.Of(name) == choice)
        );
        return meant is null ? null
            : options.Contains(option) ? $"write '{meant.Key}: {choice}'"
            : $"write '{option.Key}: {{{meant.Key}: {choice}}}'";
    }

    /// <summary>Returns the definition of a count with another name, because it may count other things.</summary>
    private static string MeaningOf(OptionProperty option, string written) =>
        option.Key != written && option.Type == typeof(int)
            ? $". '{option.Key}': {option.Attribute.Summary}"
            : "";
}
