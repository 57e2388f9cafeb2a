using Simulation.Kernel.Options;

namespace Simulation.Experiments.Invocation;

/// <summary>Finds "did you mean" suggestions by edit distance.</summary>
internal static class Likeness
{
    /// <summary>Returns the most similar known word, or null if none is similar enough.</summary>
    public static string? Nearest(string word, IEnumerable<string> known)
    {
        string? nearest = null;
        int least = Math.Max(word.Length / 3, 1) + 1;
        foreach (string candidate in known.Order(StringComparer.Ordinal))
        {
            int distance = Spelling.Distance(word, candidate);
            if (distance < least)
            {
                least = distance;
                nearest = candidate;
            }
        }

        return nearest;
    }
}
