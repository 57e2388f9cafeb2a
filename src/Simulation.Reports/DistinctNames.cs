using Simulation.Kernel.Tracing;

namespace Simulation.Reports;

/// <summary>Keeps names distinct in a destination that allows only some characters.</summary>
internal static class DistinctNames
{
    /// <summary>Returns the encoding of each name. Names that would collide get their hash as a suffix.</summary>
    /// <param name="encode">Replaces the characters that the destination does not allow.</param>
    /// <param name="comparer">How the destination compares names.</param>
    public static Dictionary<string, string> Encode(
        IEnumerable<string> names,
        Func<string, string> encode,
        StringComparer comparer
    ) =>
        (
            from same in names.Distinct(StringComparer.Ordinal).GroupBy(encode, comparer)
            from name in same
            select (name, same.Skip(1).Any() ? encode($"{name}-{Trace.Hash(name):x16}") : same.Key)
        ).ToDictionary(StringComparer.Ordinal);
}
