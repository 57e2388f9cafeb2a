using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Simulation.Histories;
using Simulation.Language.Format;

namespace Simulation.Scenarios.Running;

/// <summary>Replaces the placeholders of an HTTP request with the values of one operation.</summary>
/// <param name="identity">An ID that only the attempts of this operation share, from which {uuid} is derived.</param>
internal sealed partial class RequestFiller(string key, Value value, Value expected, string identity)
{
    private readonly List<string> _usedFields = [];

    /// <summary>The JSON argument of a script's call, whose fields are further placeholders. Otherwise null.</summary>
    public JsonNode? Argument { get; init; }

    /// <summary>The first placeholder that had no value and was left as it is, or null.</summary>
    public string? Missing { get; private set; }

    /// <summary>Returns the request. If the template has no body, a script's argument is sent as one.</summary>
    public FilledRequest Fill(RealRequestOptions template)
    {
        List<KeyValuePair<string, string>> headers =
        [
            .. template.Headers.Select(one => KeyValuePair.Create(one.Key, Expand(one.Value, EscapeHeader))),
        ];
        if (template.Cookies.Count > 0)
        {
            headers.Add(
                new(
                    "Cookie",
                    string.Join(
                        "; ",
                        template.Cookies.Select(one => $"{one.Key}={Expand(one.Value, EscapeHeader).Trim()}")
                    )
                )
            );
        }

        string? body =
            template.Body is { } text
                ? FillBody(
                    text,
                    template.Headers.Any(one =>
                        one.Value.Contains("form-urlencoded", StringComparison.Ordinal)
                    )
                )
            : template.Json.Count > 0
                ? FillJson(
                        new JsonObject(
                            template.Json.Select(one => KeyValuePair.Create(one.Key, (JsonNode?)one.Value))
                        )
                    )!
                    .ToJsonString()
            : template.Get is null ? WithoutUsedFields()?.ToJsonString()
            : null;
        return new(template.Line.Method, Expand(template.Line.Path, Uri.EscapeDataString), body)
        {
            Headers = headers,
        };
    }

    private static string EscapeHeader(string text) =>
        text.Any(letter => letter is < ' ' or > '~') ? Uri.EscapeDataString(text) : text;

    [GeneratedRegex(@"\{[A-Za-z_][A-Za-z0-9_]*\}")]
    private static partial Regex Placeholder();

    /// <summary>Returns the argument without the fields that have gone into headers and cookies.</summary>
    private JsonNode? WithoutUsedFields()
    {
        JsonNode? rest = Argument?.DeepClone();
        _usedFields.ForEach(name => rest!.AsObject().Remove(name));
        return rest;
    }

    private string FillBody(string text, bool isForm)
    {
        try
        {
            return FillJson(JsonNode.Parse(text, documentOptions: new() { AllowDuplicateProperties = false }))
                ?.ToJsonString()
                ?? text;
        }
        catch (JsonException)
        {
            return Expand(text, isForm ? Uri.EscapeDataString : null);
        }
    }

    private JsonNode? FillJson(JsonNode? node)
    {
        if (node?.GetValueKind() != JsonValueKind.String)
        {
            return node switch
            {
                JsonObject map => new JsonObject(
                    map.Select(one => KeyValuePair.Create(Expand(one.Key), FillJson(one.Value)))
                        .DistinctBy(one => one.Key, StringComparer.Ordinal)
                ),
                JsonArray list => new JsonArray([.. list.Select(FillJson)]),
                _ => node?.DeepClone(),
            };
        }

        string text = node.GetValue<string>();
        return text.Length == 0 || Placeholder().Match(text).Length < text.Length ? Expand(text)
            : TryGetField(text, out JsonNode? field) ? field?.DeepClone()
            : text is "{value}" or "{expected}" ? JsonNode.Parse(Expand(text))
            : Expand(text, unchanged => unchanged);
    }

    /// <summary>Replaces the placeholders in a string.</summary>
    /// <param name="escape">Encodes a script's field. Null for free text, which may have other braces.</param>
    private string Expand(string text, Func<string, string>? escape = null) =>
        Placeholder()
            .Replace(text, match =>
            {
                if (TryGetField(match.Value, out JsonNode? field))
                {
                    string plain =
                        field?.GetValueKind() == JsonValueKind.String
                            ? field.GetValue<string>()
                            : field?.ToJsonString() ?? "null";
                    return escape?.Invoke(plain) ?? plain;
                }

                string? known = match.Value switch
                {
                    "{key}" => key,
                    "{value}" => value.ToString(),
                    "{expected}" => expected.ToString(),
                    "{uuid}" => CreateUuid(),
                    _ => null,
                };
                Missing ??= known is null && escape is not null ? match.Value : null;
                return known ?? match.Value;
            });

    private bool TryGetField(string placeholder, out JsonNode? field)
    {
        if (Argument is JsonObject fields && fields.TryGetPropertyValue(placeholder[1..^1], out field))
        {
            _usedFields.Add(placeholder[1..^1]);
            return true;
        }

        field = Argument;
        return placeholder == "{value}" && Argument is not null;
    }

    /// <summary>Returns a UUID with the version and variant bits of a random one, which some APIs require.</summary>
    private string CreateUuid()
    {
        byte[] bits = SHA256.HashData(Encoding.UTF8.GetBytes(identity));
        (bits[6], bits[8]) = ((byte)((bits[6] & 0x0F) | 0x40), (byte)((bits[8] & 0x3F) | 0x80));
        return new Guid(bits.AsSpan(0, 16), bigEndian: true).ToString();
    }
}
