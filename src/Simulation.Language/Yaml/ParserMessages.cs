namespace Simulation.Language.Yaml;

/// <summary>Translates the YAML parser's error messages for scenario authors.</summary>
internal static class ParserMessages
{
    /// <summary>Returns a message about keys and indentation instead of grammar rules, with a suggestion.</summary>
    public static (string Message, string? Suggestion) Reword(string message) =>
        message switch
        {
            _ when message.Contains("quoted", StringComparison.Ordinal) => ("a quote is never closed", null),
            _ when message.Contains("expected key", StringComparison.Ordinal) => (
                "expected a key or the end of the map",
                "write key: value, indented like the other keys"
            ),
            _ when message.Contains("expected '-'", StringComparison.Ordinal) => (
                "expected a list item or the end of the list",
                "start each item with -, and indent its keys equally"
            ),
            _ when message.Contains("cannot start any token", StringComparison.Ordinal) => (
                "a value cannot start with this character",
                "put the value in quotes"
            ),
            _ => (LowerFirst(message), null),
        };

    private static string LowerFirst(string text) =>
        text.Length == 0 ? "the file is not valid YAML" : char.ToLowerInvariant(text[0]) + text[1..];
}
