using Simulation.Language.Matrix;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loader;

/// <summary>Reads the <c>seed</c> axis of a matrix.</summary>
internal static class MatrixSeeds
{
    public static ulong? Of(MatrixCell cell, ProblemList problems)
    {
        if (cell["seed"] is not { } seed)
        {
            return null;
        }

        if (ulong.TryParse(seed.Text, out ulong value))
        {
            return value;
        }

        problems.Error(
            ProblemCode.BadNumber,
            seed.Span,
            $"'{seed.Text}' is not a valid seed",
            $"write an integer from 0 to {ulong.MaxValue}"
        );
        return null;
    }

    /// <summary>Returns a matrix without its seeds, or null if it has no other axis.</summary>
    public static YamlNode? Remove(YamlNode? matrix) =>
        matrix is not YamlMap map ? matrix
        : map.Without("seed") is { Entries.Count: > 0 } rest ? rest
        : null;
}
