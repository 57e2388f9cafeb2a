using Simulation.Kernel.Options;

namespace Simulation.Language.Options;

/// <summary>A row of an option reference table.</summary>
/// <param name="Key">The full key path, such as <c>replication.mode</c>.</param>
/// <param name="Kind">The value's type, such as <c>a duration</c> or <c>one of a, b</c>.</param>
/// <param name="Default">The default value, or <c>required</c>.</param>
/// <param name="Range">The allowed range, or empty.</param>
/// <param name="Summary">The option's description.</param>
/// <param name="Choices">The allowed values of an enum option. Empty for other types.</param>
internal sealed record OptionRow(
    string Key,
    string Kind,
    string Default,
    string Range,
    string Summary,
    IReadOnlyList<string> Choices
);

/// <summary>Builds the reference table for an options record.</summary>
internal static class OptionTable
{
    /// <summary>Returns one row per key. The keys of a nested record follow its row, unless it nests itself.</summary>
    public static IReadOnlyList<OptionRow> Of(Type optionsType)
    {
        var rows = new List<OptionRow>();
        AddRows(rows, optionsType, "");
        return rows;
    }

    private static void AddRows(List<OptionRow> rows, Type type, string prefix)
    {
        object defaults = Activator.CreateInstance(type)!;
        foreach (OptionProperty option in OptionProperty.Of(type))
        {
            string key = prefix + option.Key;
            string initial = DescribeDefault(option, defaults);
            IReadOnlyList<string> choices = ChoicesOf(option.Type);
            string kind =
                choices.Count == 0
                    ? QuantityParsers.NameOf(option.Type)
                    : "one of " + string.Join(", ", choices);
            string range = OptionBounds.Of(option)?.ToString() ?? "";
            string others =
                option.OtherKeys.Count == 0
                    ? ""
                    : $" Also written '{string.Join("' or '", option.OtherKeys)}'.";
            rows.Add(new OptionRow(key, kind, initial, range, option.Attribute.Summary + others, choices));
            if (NestedRecord(option.Type) is { } nested && nested.Type != type)
            {
                AddRows(rows, nested.Type, key + nested.Step + ".");
            }
        }
    }

    private static string DescribeDefault(OptionProperty option, object defaults) =>
        option.MustBeWritten ? "required" : option.DescribeValue(option.Property.GetValue(defaults));

    private static (Type Type, string Step)? NestedRecord(Type type)
    {
        if (OptionProperty.MapValueOf(type) is { } value)
        {
            return OptionProperty.IsRecord(value) ? (value, ".NAME") : null;
        }

        if (OptionProperty.ElementOf(type) is { } element)
        {
            return OptionProperty.IsRecord(element) ? (element, "[]") : null;
        }

        return OptionProperty.IsRecord(type) ? (type, "") : null;
    }

    private static IReadOnlyList<string> ChoicesOf(Type type) =>
        type.IsEnum ? [.. Enum.GetNames(type).Select(KebabCase.Of)] : [];
}
