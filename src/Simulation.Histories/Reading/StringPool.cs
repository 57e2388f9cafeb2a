namespace Simulation.Histories.Reading;

/// <summary>
/// Interns short strings, so that a long file does not allocate the same names repeatedly. The table has a
/// fixed size, and a colliding string replaces the previous entry.
/// </summary>
internal sealed class StringPool
{
    private const int MaxWordLength = 24;

    private readonly string?[] _words = new string?[1 << 12];

    /// <summary>The field names of the file, which all of its readers share.</summary>
    public FieldNames FieldNames { get; } = new();

    /// <summary>Returns the pooled string for the characters.</summary>
    public string this[ReadOnlySpan<char> word]
    {
        get
        {
            if (word.Length > MaxWordLength)
            {
                return word.ToString();
            }

            // FNV-1a. Collisions affect only memory use.
            uint hash = 2166136261;
            foreach (char c in word)
            {
                hash = unchecked((hash ^ c) * 16777619);
            }

            ref string? entry = ref _words[(hash ^ (hash >> 16)) & (_words.Length - 1)];
            if (entry is null || !word.SequenceEqual(entry))
            {
                entry = word.ToString();
            }

            return entry;
        }
    }
}
