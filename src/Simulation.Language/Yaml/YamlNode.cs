using System.Runtime.CompilerServices;
using Simulation.Language.Problems;

namespace Simulation.Language.Yaml;

/// <summary>A map, list or scalar of a scenario file, with its source position.</summary>
public closed record YamlNode
{
    private protected YamlNode(SourceSpan span) => Span = span;

    /// <summary>The source position. For a map or list, this is its first character.</summary>
    public SourceSpan Span { get; init; }

    /// <summary>
    /// Returns the position of a substring of this node's text. Returns the whole span if the text is folded or
    /// has escapes, because its offsets then differ from the file's.
    /// </summary>
    public SourceSpan PartOf(string text, int offset, int length)
    {
        int quote = this is YamlScalar { IsPlain: true } ? 0 : 1;
        return Span.Length == text.Length + (2 * quote) ? Span.Part(offset + quote, length) : Span;
    }

    /// <summary>The node's type for use in messages, such as <c>a map</c>.</summary>
    public string Shape =>
        this switch
        {
            YamlMap => "a map",
            YamlList => "a list",
            YamlScalar { IsNull: true } => "an empty value",
            YamlScalar => "a single value",
        };
}

/// <summary>A single value.</summary>
/// <param name="Span">The source position.</param>
/// <param name="Text">The value without quotes.</param>
/// <param name="IsPlain">Whether the value was written without quotes.</param>
public sealed record YamlScalar(SourceSpan Span, string Text, bool IsPlain) : YamlNode(Span)
{
    /// <summary>Whether the value was left out.</summary>
    public bool IsNull => IsPlain && Text is "" or "~" or "null";

    /// <summary>Whether nothing follows the key, not even <c>null</c>.</summary>
    internal bool IsBlank => IsPlain && Text.Length == 0;
}

/// <summary>A list.</summary>
internal sealed record YamlList(SourceSpan Span, IReadOnlyList<YamlNode> Items) : YamlNode(Span);

/// <summary>A map in the order of the file; no key occurs twice.</summary>
public sealed record YamlMap(SourceSpan Span, IReadOnlyList<YamlEntry> Entries) : YamlNode(Span)
{
    private const int IndexedEntriesMin = 64;

    /// <summary>The entries of large maps by key. An instance field would be copied by <c>with</c>.</summary>
    private static readonly ConditionalWeakTable<
        IReadOnlyList<YamlEntry>,
        ILookup<string, YamlEntry>
    > Indexes = [];

    /// <summary>The value of a key, or null.</summary>
    public YamlNode? this[string key] => EntryOf(key)?.Value;

    /// <summary>The keys in the order of the file.</summary>
    public IEnumerable<string> Keys => Entries.Select(entry => entry.Key.Text);

    /// <summary>A key with its value, or null.</summary>
    public YamlEntry? EntryOf(string key) =>
        Entries.Count < IndexedEntriesMin
            ? Entries.FirstOrDefault(entry => string.Equals(entry.Key.Text, key, StringComparison.Ordinal))
            : Indexes
                .GetValue(Entries, static all =>
                    all.ToLookup(entry => entry.Key.Text, StringComparer.Ordinal)
                )[key]
                .FirstOrDefault();

    /// <summary>The map without a key.</summary>
    public YamlMap Without(string key) =>
        this with
        {
            Entries =
            [
                .. Entries.Where(entry => !string.Equals(entry.Key.Text, key, StringComparison.Ordinal)),
            ],
        };

    /// <summary>The map with a key's value replaced, or added at the end.</summary>
    public YamlMap With(YamlScalar key, YamlNode value)
    {
        var entry = new YamlEntry(key, value);
        return EntryOf(key.Text) is null
            ? this with
            {
                Entries = [.. Entries, entry],
            }
            : this with
            {
                Entries = [.. Entries.Select(old => old.Key.Text == key.Text ? entry : old)],
            };
    }
}

/// <summary>A key and its value.</summary>
public sealed record YamlEntry(YamlScalar Key, YamlNode Value)
{
    /// <summary>Whether a design added the key to a map of the shared scenario.</summary>
    internal bool IsFromDesign { get; init; }
}
