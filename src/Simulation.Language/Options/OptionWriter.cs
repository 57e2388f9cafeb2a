using System.Collections;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Options;

/// <summary>Writes an options record as the YAML map that <see cref="OptionsBinder"/> reads it from.</summary>
internal static class OptionWriter
{
    /// <summary>Returns the keys whose values differ from the type's defaults, all at one source position.</summary>
    public static YamlMap Write(object record, SourceSpan span)
    {
        object defaults = Activator.CreateInstance(record.GetType())!;
        return new YamlMap(
            span,
            [
                .. from option in OptionProperty.Of(record.GetType())
                let value = WriteValue(option.Property.GetValue(record), span)
                where
                    option.IsRequired || !AreSame(value, WriteValue(option.Property.GetValue(defaults), span))
                select new YamlEntry(new YamlScalar(span, option.Key, IsPlain: true), value),
            ]
        );
    }

    /// <summary>Returns whether two values have the same text, ignoring positions and quotes.</summary>
    public static bool AreSame(YamlNode? left, YamlNode? right) =>
        (left, right) switch
        {
            (YamlScalar one, YamlScalar other) => one.Text == other.Text,
            (YamlList one, YamlList other) => one.Items.Count == other.Items.Count
                && one.Items.Zip(other.Items).All(pair => AreSame(pair.First, pair.Second)),
            (YamlMap one, YamlMap other) => one
                .Keys.Union(other.Keys)
                .All(key => AreSame(one[key], other[key])),
            _ => left is null && right is null,
        };

    private static YamlNode WriteValue(object? value, SourceSpan span) =>
        value switch
        {
            IEnumerable<KeyValuePair<string, int>> counts => new YamlMap(
                span,
                [
                    .. counts.Select(count => new YamlEntry(
                        new YamlScalar(span, count.Key, IsPlain: true),
                        WriteValue(count.Value, span)
                    )),
                ]
            ),
            IEnumerable items and not string => new YamlList(
                span,
                [.. items.Cast<object>().Select(item => WriteValue(item, span))]
            ),
            not null when OptionProperty.IsRecord(value.GetType()) => Write(value, span),
            _ => new YamlScalar(span, QuantityParsers.Write(value), IsPlain: true),
        };
}
