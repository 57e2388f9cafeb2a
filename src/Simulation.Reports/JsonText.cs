using System.Buffers;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using Simulation.Results.Problems;

namespace Simulation.Reports;

/// <summary>Builds a JSON object whose keys are written in ordinal order.</summary>
internal sealed class JsonMap
{
    private readonly SortedDictionary<string, object?> _members = new(StringComparer.Ordinal);

    /// <summary>The members, sorted by key.</summary>
    public IEnumerable<KeyValuePair<string, object?>> Members => _members;

    /// <summary>Adds a member.</summary>
    /// <param name="key">The key, which must be unique.</param>
    /// <param name="value">Null, a string, a Boolean, a number, a <see cref="JsonMap"/> or a list of
    /// these.</param>
    public JsonMap With(string key, object? value)
    {
        _members.Add(key, value);
        return this;
    }

    /// <summary>Adds a member only if the condition is true.</summary>
    public JsonMap WithOnly(bool isSaid, string key, object? value) => isSaid ? With(key, value) : this;
}

/// <summary>A value that <see cref="JsonText"/> writes unchanged.</summary>
internal sealed record RawJson(string Text);

/// <summary>
/// Serializes JSON deterministically, with sorted keys, a fixed number format and line feeds.
/// </summary>
internal static class JsonText
{
    /// <summary>Returns the document with two-space indentation and a final line feed.</summary>
    public static string Write(JsonMap document) => Format(document, isIndented: true);

    /// <summary>Returns the document as one line with a final line feed, for JSON Lines.</summary>
    public static string Line(JsonMap document) => Format(document, isIndented: false);

    /// <summary>Returns a JSON string literal, in which the secrets of loaded scenarios are masked.</summary>
    public static string Quote(string text) =>
        $"\"{JavaScriptEncoder.UnsafeRelaxedJsonEscaping.Encode(Redaction.Mask(text))}\"";

    private static string Format(JsonMap document, bool isIndented)
    {
        ArrayBufferWriter<byte> bytes = new();
        JsonWriterOptions options = new()
        {
            Indented = isIndented,
            NewLine = "\n",
            Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        };
        using (Utf8JsonWriter json = new(bytes, options))
        {
            Write(json, document);
        }

        bytes.Write("\n"u8);
        return Encoding.UTF8.GetString(bytes.WrittenSpan);
    }

    /// <summary>Writes a value of any supported type.</summary>
    /// <param name="rawPrefix">The line break before a raw value, which the writer omits in an array.</param>
    private static void Write(Utf8JsonWriter json, object? value, string rawPrefix = "")
    {
        switch (value)
        {
            case null or double.NaN or double.PositiveInfinity or double.NegativeInfinity:
                json.WriteNullValue();
                break;
            case string words:
                json.WriteStringValue(Redaction.Mask(words));
                break;
            case bool truth:
                json.WriteBooleanValue(truth);
                break;
            case RawJson raw:
                json.WriteRawValue(rawPrefix + raw.Text, skipInputValidation: true);
                break;
            case double number:
                json.WriteRawValue(rawPrefix + Figures.Number(number), skipInputValidation: true);
                break;
            case int or long or ulong:
                json.WriteRawValue($"{rawPrefix}{value}", skipInputValidation: true);
                break;
            case JsonMap map:
                json.WriteStartObject();
                foreach ((string key, object? member) in map.Members)
                {
                    json.WritePropertyName(Redaction.Mask(key));
                    Write(json, member);
                }

                json.WriteEndObject();
                break;
            case IEnumerable<object?> list:
                json.WriteStartArray();
                string lineBreak = json.Options.Indented ? "\n".PadRight(1 + (2 * json.CurrentDepth)) : "";
                foreach (object? item in list)
                {
                    Write(json, item, lineBreak);
                }

                json.WriteEndArray();
                break;
            default:
                throw new ArgumentException(
                    $"{value.GetType().Name} cannot be written as JSON",
                    nameof(value)
                );
        }
    }
}
