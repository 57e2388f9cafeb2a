using System.Globalization;

namespace Simulation.Experiments.Sweeps;

/// <summary>An inclusive range of seeds.</summary>
internal readonly record struct SeedRange(ulong First, ulong Last)
{
    public const ulong SeedsMax = 10_000_000;

    public int Count => (int)(Last - First + 1);

    /// <summary>The seed at a zero-based index.</summary>
    public ulong this[int index] => First + (ulong)index;

    /// <summary>
    /// Parses <c>1..500</c> or a single seed. Returns null if the text is invalid or the range is too large.
    /// </summary>
    public static SeedRange? Parse(string text) =>
        ParseBounds(text) is var (first, last)
        && first <= last
        && last <= ulong.MaxValue
        && last - first < SeedsMax
            ? new SeedRange((ulong)first, (ulong)last)
            : null;

    /// <summary>Returns the error message for text that <see cref="Parse"/> rejects.</summary>
    public static string ProblemOf(string text) =>
        ParseBounds(text) switch
        {
            null => $"--seeds takes a number, or a first and a last seed such as 1..500, not '{text}'",
            var (first, last) when first > last => $"--seeds takes the smaller one first: {last}..{first}",
            var (_, last) when last > ulong.MaxValue => $"the largest seed is {ulong.MaxValue}",
            _ => $"'{text}' has too many seeds; the limit is {SeedsMax} per sweep",
        };

    /// <summary>Parses both bounds without checking their range, or returns null.</summary>
    private static (UInt128 First, UInt128 Last)? ParseBounds(string text)
    {
        string[] ends = text.Split("..");
        return
            ends.Length is 1 or 2
            && UInt128.TryParse(ends[0], NumberStyles.None, CultureInfo.InvariantCulture, out UInt128 first)
            && UInt128.TryParse(ends[^1], NumberStyles.None, CultureInfo.InvariantCulture, out UInt128 last)
            ? (first, last)
            : null;
    }

    /// <inheritdoc/>
    public override string ToString() => $"{First}..{Last}";
}
