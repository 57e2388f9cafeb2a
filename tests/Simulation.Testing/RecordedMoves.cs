namespace Simulation.Testing;

/// <summary>What real servers did in interrupted moves, from <c>results/validation/real-resharding.md</c>.</summary>
public static class RecordedMoves
{
    /// <summary>The number of keys in the moving slot or chunk.</summary>
    public const int KeyCount = 1000;

    /// <summary>Returns the observations of an experiment, in the order of the table's columns.</summary>
    public static string[] Of(string product, string fault) =>
        File.ReadLines(Repository.PathOf("results", "validation", "real-resharding.md"))
            .Single(line => line.StartsWith($"| {product} | {fault} |", StringComparison.Ordinal))
            .Split('|', StringSplitOptions.TrimEntries)[3..^1];
}
