namespace Simulation.Reports.Files;

/// <summary>Matches trace records against a <c>--focus</c> filter.</summary>
internal static class TraceFocus
{
    /// <summary>
    /// Returns whether the text contains a whole word, so that <c>key-1</c> does not match <c>key-17</c>.
    /// </summary>
    /// <param name="text">A field of a trace record.</param>
    /// <param name="word">A node, key or message name. In <c>key=k1</c>, only the part after the equals sign
    /// is used.</param>
    public static bool Holds(string? text, string word) =>
        WordSearch.Holds(text, word[(word.IndexOf('=', StringComparison.Ordinal) + 1)..]);
}
