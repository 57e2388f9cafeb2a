using System.Text.Json;

namespace Simulation.Reports.Benchmarks;

/// <summary>The result of one benchmark.</summary>
/// <param name="Name">The suite and benchmark, such as <c>kernel/message</c>.</param>
/// <param name="Nanoseconds">The time per operation in the fastest round of each launch. Rounds in one
/// process are correlated, so they count as one sample.</param>
/// <param name="AllocatedBytes">The bytes allocated per operation.</param>
internal sealed record BenchmarkFigure(string Name, IReadOnlyList<double> Nanoseconds, long AllocatedBytes)
{
    /// <summary>The median over all launches, in nanoseconds.</summary>
    public double Median => BenchmarkRecord.Median(Nanoseconds);
}

/// <summary>The environment in which benchmarks were measured.</summary>
/// <param name="Machine">The processor model and core count.</param>
/// <param name="Runtime">The .NET runtime and operating system.</param>
/// <param name="Rounds">The number of rounds per launch.</param>
/// <param name="Load">A description of the machine's background load.</param>
internal sealed record BenchmarkConditions(string Machine, string Runtime, int Rounds, string Load)
{
    /// <summary>The version of simlab that took the measurement, or null if it was not recorded.</summary>
    internal string? Version { get; init; }

    internal JsonMap ToJson() =>
        new JsonMap()
            .With("load", Load)
            .With("machine", Machine)
            .With("rounds", Rounds)
            .With("runtime", Runtime)
            .With("version", Version);

    internal static BenchmarkConditions Parse(JsonElement conditions) =>
        new(
            conditions.GetProperty("machine").GetString()!,
            conditions.GetProperty("runtime").GetString()!,
            conditions.GetProperty("rounds").GetInt32(),
            conditions.GetProperty("load").GetString()!
        )
        {
            Version = conditions.TryGetProperty("version", out JsonElement version)
                ? version.GetString()
                : null,
        };
}
