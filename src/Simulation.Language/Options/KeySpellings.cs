using Simulation.Kernel.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Options;

/// <summary>Replaces the other spellings of keys with the options' own, so that later steps see only one.</summary>
internal static class KeySpellings
{
    /// <summary>Returns the key of the option that a spelling names, or else the spelling itself.</summary>
    public static string StandardKey(Type record, string spelling) =>
        OptionProperty
            .Of(record)
            .FirstOrDefault(option => option.OtherKeys.Contains(spelling, StringComparer.Ordinal))
            ?.Key
        ?? spelling;

    /// <summary>Returns the plural of a required place such as <c>region</c>, or null.</summary>
    public static string? PluralOf(OptionProperty option) =>
        option is { IsRequired: true, Attribute.Names: NameKind.Zone or NameKind.Region or NameKind.Cloud }
        && option.Type == typeof(string)
            ? option.Key + "s"
            : null;

    /// <summary>Returns the map of a record with standard keys. Nested maps are not changed.</summary>
    public static YamlMap Normalize(YamlMap map, Type record, ProblemList problems)
    {
        foreach (OptionProperty option in OptionProperty.Of(record))
        {
            if (option.OtherKeys.Any(key => map[key] is not null))
            {
                map = WithStandardKey(map, option, problems);
            }
            else if (PluralOf(option) is { } plural && map.EntryOf(plural) is { } places)
            {
                map = WithSinglePlace(map, option.Key, places, problems);
            }
        }

        return map;
    }

    /// <summary>A change overrides a design, which overrides the shared scenario.</summary>
    public static int PrecedenceOf(YamlEntry entry) =>
        entry.Key.Span.IsOutside ? 2
        : entry.IsFromDesign ? 1
        : 0;

    private static YamlMap WithStandardKey(YamlMap map, OptionProperty option, ProblemList problems)
    {
        YamlEntry[] written =
        [
            .. option
                .OtherKeys.Prepend(option.Key)
                .Select(map.EntryOf)
                .OfType<YamlEntry>()
                .OrderByDescending(PrecedenceOf),
        ];
        (YamlScalar key, YamlNode value) = written[0];
        if (written is [var first, var second, ..] && PrecedenceOf(first) == PrecedenceOf(second))
        {
            problems.Error(
                ProblemCode.DuplicateKey,
                second.Key.Span,
                $"'{second.Key.Text}' and '{key.Text}' are the same setting",
                "keep one of them"
            );
        }

        problems.WrittenNames.Add(
            new(key.Text, option.Key, value.Span, map.Entries.Select(one => one.Value.Span).ToHashSet())
        );
        return written
            .Aggregate(map, (rest, one) => rest.Without(one.Key.Text))
            .With(key with { Text = option.Key }, value);
    }

    private static YamlMap WithSinglePlace(YamlMap map, string key, YamlEntry plural, ProblemList problems)
    {
        IReadOnlyList<YamlNode> places = (plural.Value as YamlList)?.Items ?? [plural.Value];
        if (map.EntryOf(key) is { } single)
        {
            if (PrecedenceOf(single) > PrecedenceOf(plural))
            {
                return map.Without(plural.Key.Text);
            }

            problems.Error(
                ProblemCode.DoesNotFit,
                plural.Key.Span,
                $"'{plural.Key.Text}' has no effect, because '{key}' is set",
                $"use only '{key}'"
            );
            return map;
        }

        if (places.Count > 1)
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                places[1].Span,
                $"this fault takes one {key}",
                $"write one fault for each {key}"
            );
        }

        return places.Count == 0
            ? map
            : map.Without(plural.Key.Text).With(plural.Key with { Text = key }, places[0]);
    }
}
