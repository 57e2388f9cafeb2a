using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Writes the structured body of an HTTP request as JSON text, in which 1 and "1" stay different.</summary>
internal static partial class RequestBodies
{
    /// <summary>
    /// Returns a request whose <c>body</c> is text. A flat map under <c>json</c> keeps its own rules.
    /// </summary>
    public static YamlMap Normalize(YamlMap request)
    {
        YamlEntry? entry = request.EntryOf("body") ?? request.EntryOf("json");
        if (
            entry is null or { Value: YamlScalar }
            || (
                entry is { Key.Text: "json", Value: YamlMap map }
                && map.Entries.All(one => one.Value is YamlScalar { IsNull: false })
            )
        )
        {
            return request;
        }

        var text = new YamlScalar(entry.Value.Span, ToJson(entry.Value)!.ToJsonString(), IsPlain: false);
        return request.Without(entry.Key.Text).With(entry.Key with { Text = "body" }, text);
    }

    private static JsonNode? ToJson(YamlNode node) =>
        node switch
        {
            // YAML reads a placeholder without quotes as a map.
            YamlMap { Entries: [{ Value: YamlScalar { IsPlain: true, Text: "" } } only] }
                when only.Key.Span.Column > node.Span.Column => $"{{{only.Key.Text}}}",
            YamlMap map => new JsonObject(
                map.Entries.Select(one => KeyValuePair.Create(one.Key.Text, ToJson(one.Value)))
            ),
            YamlList list => new JsonArray([.. list.Items.Select(ToJson)]),
            YamlScalar { IsNull: true } => null,
            YamlScalar { IsPlain: true } plain when Literal().IsMatch(plain.Text) => JsonNode.Parse(
                plain.Text.ToLowerInvariant()
            ),
            _ => ((YamlScalar)node).Text,
        };

    [GeneratedRegex(
        @"^(true|false|-?(0|[1-9][0-9]*)(\.[0-9]+)?(e[+-]?[0-9]+)?)$",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase
    )]
    private static partial Regex Literal();
}
