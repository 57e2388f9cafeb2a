using System.Text;
using System.Text.Json;

namespace Simulation.Histories.Reading;

/// <summary>Inspects the beginning of a JSON file to detect its format, whatever its key order and spacing.</summary>
internal static class JsonPreview
{
    /// <summary>
    /// Returns the top-level keys of the first object, up to the end of the text or its first syntax error.
    /// </summary>
    public static HashSet<string> KeysOf(ReadOnlySpan<char> beginning)
    {
        HashSet<string> keys = new(StringComparer.Ordinal);
        if (beginning.TrimStart() is not ['{', ..] text)
        {
            return keys;
        }

        JsonReaderOptions options = new() { AllowTrailingCommas = true };
        Utf8JsonReader reader = new(
            Encoding.UTF8.GetBytes(text.ToString()),
            isFinalBlock: false,
            new(options)
        );
        try
        {
            while (reader.Read() && reader is not { TokenType: JsonTokenType.EndObject, CurrentDepth: 0 })
            {
                if (reader is { TokenType: JsonTokenType.PropertyName, CurrentDepth: 1 })
                {
                    keys.Add(Encoding.UTF8.GetString(reader.ValueSpan));
                }
            }
        }
        catch (JsonException)
        {
            // The text may be EDN. Otherwise the format's reader reports the error with its position.
        }

        return keys;
    }

    /// <summary>Returns whether the input begins with an array of arrays of objects.</summary>
    public static bool IsNestedArray(ReadOnlySpan<char> beginning) =>
        beginning.TrimStart() is ['[', .. var outer]
        && outer.TrimStart() is ['[', .. var inner]
        && inner.TrimStart("[], \t\r\n") is ['{', .. var first]
        && first.TrimStart() is ['"', ..];
}
