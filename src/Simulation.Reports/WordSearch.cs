namespace Simulation.Reports;

/// <summary>Searches for whole words, so that key-1 does not match key-17.</summary>
internal static class WordSearch
{
    /// <summary>Returns whether the text contains the word, delimited by non-word characters.</summary>
    public static bool Holds(string? text, string word)
    {
        for (int from = 0; text is not null && from <= text.Length - word.Length && word.Length > 0; )
        {
            int found = text.IndexOf(word, from, StringComparison.Ordinal);
            if (found < 0)
            {
                return false;
            }

            int end = found + word.Length;
            if (
                (found == 0 || !IsWordCharacter(text[found - 1]))
                && (end == text.Length || !IsWordCharacter(text[end]))
            )
            {
                return true;
            }

            from = found + 1;
        }

        return false;
    }

    private static bool IsWordCharacter(char letter) =>
        char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_';
}
