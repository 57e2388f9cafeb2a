using Simulation.Kernel.Options;

namespace Simulation.Language.Problems;

/// <summary>Suggests corrections for misspelled names.</summary>
internal static class Suggestion
{
    private const string Prefix = "did you mean ";
    private const int ContainingNamesMax = 4;

    /// <inheritdoc cref="Spelling.Nearest"/>
    public static string? Nearest(string word, IEnumerable<string> candidates) =>
        Spelling.Nearest(word, candidates);

    /// <summary>
    /// Returns "did you mean" with the candidates that qualify the word, such as <c>app.lag</c> for <c>lag</c>, or
    /// else with the nearest candidate. Returns null if none is close.
    /// </summary>
    public static string? DidYouMean(string word, IEnumerable<string> candidates)
    {
        string[] names = [.. candidates];
        string[] qualified =
        [
            .. names
                .Where(name => name.EndsWith('.' + word, StringComparison.Ordinal))
                .Distinct()
                .Take(ContainingNamesMax),
        ];
        return qualified.Length > 0 ? $"{Prefix}'{string.Join("' or '", qualified)}'?"
            : Nearest(word, names) is { } nearest ? $"{Prefix}'{nearest}'?"
            : null;
    }

    /// <summary>
    /// Returns "did you mean" with the nearest candidate or with those that contain the word, if any, and
    /// the command that lists them all.
    /// </summary>
    /// <param name="word">The name that the user wrote.</param>
    /// <param name="candidates">The valid names.</param>
    /// <param name="catalogue">The argument for <c>simlab list</c>.</param>
    public static string OrList(string word, IEnumerable<string> candidates, string catalogue)
    {
        string list = $"(simlab list {catalogue})";
        string[] names = [.. candidates];
        return (DidYouMean(word, names) ?? SuggestContaining(word, names)) is { } near
            ? $"{near}   {list}"
            : list;
    }

    /// <summary>
    /// Splits text of the form "cause: suggestion" at its first colon that is neither quoted nor after a name such as
    /// TypeError.
    /// </summary>
    internal static (string Message, string? Suggestion) Split(string text)
    {
        string[] parts = text.Split(": ");
        for (int count = 1; count < parts.Length; count++)
        {
            string message = string.Join(": ", parts[..count]);
            if (message.AsSpan().Count('\'') % 2 == 0 && !message.EndsWith("Error", StringComparison.Ordinal))
            {
                return (message, text[(message.Length + 2)..]);
            }
        }

        return (text, null);
    }

    /// <summary>Suggests the names that have the word, or else one of its parts, unless many do.</summary>
    private static string? SuggestContaining(string word, string[] names) =>
        (
            from part in word.Split('_')
            let found = Array.FindAll(names, name =>
                name.Split('-', '_', '.')
                    .Any(own =>
                        own.TrimEnd('s').Equals(part.TrimEnd('s'), StringComparison.OrdinalIgnoreCase)
                    )
            )
            where found.Length is > 0 and <= ContainingNamesMax
            select $"{Prefix}'{string.Join("' or '", found)}'?"
        ).FirstOrDefault();

    /// <summary>Returns whether a problem is probably a typo of a valid name.</summary>
    public static bool IsNear(Problem problem) =>
        problem.Suggestion?.StartsWith(Prefix, StringComparison.Ordinal) == true;

    /// <inheritdoc cref="Spelling.Distance"/>
    public static int Distance(string left, string right) => Spelling.Distance(left, right);
}
