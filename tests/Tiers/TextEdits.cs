namespace Simulation.Tiers;

/// <summary>Derives one test input from another.</summary>
internal static class TextEdits
{
    /// <summary>
    /// Replaces every occurrence of <paramref name="old"/>, and fails the test if there is none. Otherwise a change
    /// to the original would silently leave the test with the unedited input.
    /// </summary>
    public static string MustReplace(this string text, string old, string replacement)
    {
        Assert.True(
            text.Contains(old, StringComparison.Ordinal),
            $"there is no '{old}' to replace in:\n{text}"
        );
        return text.Replace(old, replacement, StringComparison.Ordinal);
    }
}
