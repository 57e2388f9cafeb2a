namespace Simulation.Kernel.Options;

/// <summary>Suggests corrections for misspelled names.</summary>
internal static class Spelling
{
    private const int WordLengthMax = 64;

    /// <summary>
    /// Returns the candidate with the smallest edit distance to the word, ignoring case. The first one wins a
    /// tie. Returns null if every distance exceeds both 1 and a third of the word's length.
    /// </summary>
    /// <remarks>
    /// An edit is an insertion, deletion, substitution or transposition of adjacent characters. Source:
    /// Damerau, "A Technique for Computer Detection and Correction of Spelling Errors", CACM 1964, in its
    /// optimal string alignment form.
    /// </remarks>
    public static string? Nearest(string word, IEnumerable<string> candidates)
    {
        if (word.Length > WordLengthMax)
        {
            return null;
        }

        string folded = string.Concat(word.Select(ToHalfWidth)).ToLowerInvariant();
        string? nearest = null;
        int smallestDistance = Math.Max(1, word.Length / 3) + 1;
        foreach (string candidate in candidates.Where(candidate => candidate.Length <= WordLengthMax))
        {
            int edits = Distance(folded, candidate.ToLowerInvariant());
            if (edits < smallestDistance)
            {
                (nearest, smallestDistance) = (candidate, edits);
            }
        }

        return nearest;
    }

    /// <summary>
    /// Returns a hint for an unknown name: "did you mean" with the closest known name, or the list of all
    /// known names if none is close.
    /// </summary>
    public static string Instead(string word, IEnumerable<string> known)
    {
        string[] names = [.. known];
        return Nearest(word, names) is { } nearest ? $"did you mean '{nearest}'?" : string.Join(", ", names);
    }

    /// <summary>Converts a full-width character, as typed on East Asian keyboards, to ASCII.</summary>
    private static char ToHalfWidth(char letter) =>
        letter is >= '\uFF01' and <= '\uFF5E' ? (char)(letter - '\uFF01' + '!') : letter;

    /// <summary>Returns the edit distance between two words. The distance is symmetric.</summary>
    public static int Distance(string left, string right)
    {
        int[,] edits = new int[left.Length + 1, right.Length + 1];
        for (int row = 0; row <= left.Length; row++)
        {
            edits[row, 0] = row;
        }

        for (int column = 0; column <= right.Length; column++)
        {
            edits[0, column] = column;
        }

        for (int row = 1; row <= left.Length; row++)
        {
            for (int column = 1; column <= right.Length; column++)
            {
                int change = left[row - 1] == right[column - 1] ? 0 : 1;
                int best = Math.Min(edits[row - 1, column], edits[row, column - 1]) + 1;
                best = Math.Min(best, edits[row - 1, column - 1] + change);
                bool isSwap =
                    row > 1
                    && column > 1
                    && left[row - 1] == right[column - 2]
                    && left[row - 2] == right[column - 1];
                edits[row, column] = isSwap ? Math.Min(best, edits[row - 2, column - 2] + 1) : best;
            }
        }

        return edits[left.Length, right.Length];
    }
}
