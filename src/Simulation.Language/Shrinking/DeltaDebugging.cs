namespace Simulation.Language.Shrinking;

/// <summary>
/// Reduces a failing list until no single element can be removed. This is <c>ddmin</c> from Zeller and
/// Hildebrandt, "Simplifying and Isolating Failure-Inducing Input" (2002), section 3.
/// </summary>
internal static class DeltaDebugging
{
    /// <summary>Returns a 1-minimal failing list, with the elements in their original order.</summary>
    /// <param name="whole">A list that fails.</param>
    /// <param name="failing">
    /// Returns the index of the first failing candidate, or -1. It may test a round's candidates in parallel,
    /// but the result must not depend on that. Always returning -1 ends the search.
    /// </param>
    public static IReadOnlyList<T> Minimize<T>(
        IReadOnlyList<T> whole,
        Func<IReadOnlyList<IReadOnlyList<T>>, int> failing
    )
    {
        if (
            whole.Count == 0
            || failing([
                [],
            ]) == 0
        )
        {
            return [];
        }

        IReadOnlyList<T> current = whole;
        int parts = 2;
        while (current.Count >= 2)
        {
            List<IReadOnlyList<T>> candidates = Candidates(current, parts);
            int found = failing(candidates);
            if (found >= 0)
            {
                current = candidates[found];
                parts = found < parts ? 2 : Math.Max(parts - 1, 2);
            }
            else if (parts < current.Count)
            {
                parts = Math.Min(parts * 2, current.Count);
            }
            else
            {
                break;
            }

            parts = Math.Min(parts, Math.Max(current.Count, 1));
        }

        return current;
    }

    /// <summary>
    /// Returns the chunks followed by their complements. With two chunks, the complements are redundant.
    /// </summary>
    private static List<IReadOnlyList<T>> Candidates<T>(IReadOnlyList<T> list, int parts)
    {
        List<IReadOnlyList<T>> candidates = [];
        for (int part = 0; part < parts; part++)
        {
            (int start, int end) = PartBounds(list.Count, part, parts);
            candidates.Add([.. list.Skip(start).Take(end - start)]);
        }

        for (int part = 0; part < parts && parts > 2; part++)
        {
            (int start, int end) = PartBounds(list.Count, part, parts);
            candidates.Add([.. list.Take(start), .. list.Skip(end)]);
        }

        return candidates;
    }

    private static (int Start, int End) PartBounds(int count, int part, int parts) =>
        (count * part / parts, count * (part + 1) / parts);
}
