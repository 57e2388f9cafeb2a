namespace Simulation.Platform.Monitoring.Series;

/// <summary>
/// The labels of a series, sorted by name. A label with an empty value is treated as absent.
/// </summary>
internal sealed class LabelSet : IEquatable<LabelSet>
{
    private readonly KeyValuePair<string, string>[] _pairs;

    private LabelSet(KeyValuePair<string, string>[] pairs)
    {
        _pairs = pairs;
        Text = string.Join(',', pairs.Select(pair => $"{pair.Key}={pair.Value}"));
    }

    public static LabelSet Empty { get; } = new([]);

    /// <summary>The labels as text, such as <c>code=5xx,job=web</c>.</summary>
    public string Text { get; }

    /// <summary>The labels, sorted by name.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Pairs => _pairs;

    /// <summary>The value of a label, or empty if it is absent.</summary>
    public string this[string name]
    {
        get
        {
            foreach ((string key, string value) in _pairs)
            {
                if (string.Equals(key, name, StringComparison.Ordinal))
                {
                    return value;
                }
            }

            return "";
        }
    }

    /// <summary>Creates a label set. Names must be unique.</summary>
    public static LabelSet Of(IEnumerable<KeyValuePair<string, string>> pairs)
    {
        KeyValuePair<string, string>[] sorted =
        [
            .. pairs.Where(pair => pair.Value.Length > 0).OrderBy(pair => pair.Key, StringComparer.Ordinal),
        ];
        return sorted.Length == 0 ? Empty : new LabelSet(sorted);
    }

    /// <summary>Returns the subset with the given names.</summary>
    public LabelSet KeepOnly(IReadOnlyList<string> names) =>
        names.Count == 0 ? Empty : Of(_pairs.Where(pair => names.Contains(pair.Key, StringComparer.Ordinal)));

    /// <summary>Returns the set with a label added or replaced. An empty value removes the label.</summary>
    public LabelSet With(string name, string value) => Of([.. Without(name)._pairs, new(name, value)]);

    /// <summary>Returns the set without the named label.</summary>
    public LabelSet Without(string name) =>
        this[name].Length == 0
            ? this
            : Of(_pairs.Where(pair => !string.Equals(pair.Key, name, StringComparison.Ordinal)));

    /// <inheritdoc/>
    public bool Equals(LabelSet? other) =>
        ReferenceEquals(this, other) || string.Equals(Text, other?.Text, StringComparison.Ordinal);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as LabelSet);

    /// <inheritdoc/>
    public override int GetHashCode() => Text.GetHashCode(StringComparison.Ordinal);

    /// <inheritdoc/>
    public override string ToString() => $"{{{Text}}}";
}
