using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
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
    /// <summary>The depth value that disables line breaks and indentation.</summary>
    private const int SingleLineDepth = -1;

    /// <summary>Returns the document with two-space indentation and a final line feed.</summary>
    public static string Write(JsonMap document)
    {
        StringBuilder text = new();
        Append(text, document, 0);
        return text.Append('\n').ToString();
    }

    /// <summary>Returns the document as one line with a final line feed, for JSON Lines.</summary>
    public static string Line(JsonMap document)
    {
        StringBuilder text = new();
        Append(text, document, SingleLineDepth);
        return text.Append('\n').ToString();
    }

    /// <summary>Returns a JSON string literal, in which the secrets of loaded scenarios are masked.</summary>
    public static string Quote(string text) =>
        $"\"{JavaScriptEncoder.UnsafeRelaxedJsonEscaping.Encode(Redaction.Mask(text))}\"";

    private static void Append(StringBuilder text, object? value, int depth)
    {
        switch (value)
        {
            case null:
                text.Append("null");
                break;
            case string words:
                text.Append(Quote(words));
                break;
            case RawJson raw:
                text.Append(raw.Text);
                break;
            case bool truth:
                text.Append(truth ? "true" : "false");
                break;
            case double number:
                text.Append(double.IsFinite(number) ? Figures.Number(number) : "null");
                break;
            case int or long or ulong:
                text.Append(((IFormattable)value).ToString(null, CultureInfo.InvariantCulture));
                break;
            case JsonMap map:
                Append(text, '{', '}', depth, [.. map.Members], (member, inner) =>
                {
                    text.Append(Quote(member.Key)).Append(inner == SingleLineDepth ? ":" : ": ");
                    Append(text, member.Value, inner);
                });
                break;
            case IEnumerable<object?> list:
                Append(text, '[', ']', depth, [.. list], (item, inner) => Append(text, item, inner));
                break;
            default:
                throw new ArgumentException(
                    $"{value.GetType().Name} cannot be written as JSON",
                    nameof(value)
                );
        }
    }

    private static void Append<T>(
        StringBuilder text,
        char open,
        char close,
        int depth,
        List<T> items,
        Action<T, int> append
    )
    {
        int inner = depth == SingleLineDepth ? SingleLineDepth : depth + 1;
        text.Append(open);
        for (int index = 0; index < items.Count; index++)
        {
            text.Append(index == 0 ? "" : ",");
            AppendLineBreak(text, inner);
            append(items[index], inner);
        }

        if (items.Count > 0)
        {
            AppendLineBreak(text, depth);
        }

        text.Append(close);
    }

    private static void AppendLineBreak(StringBuilder text, int depth)
    {
        if (depth != SingleLineDepth)
        {
            text.Append('\n').Append(' ', depth * 2);
        }
    }
}
