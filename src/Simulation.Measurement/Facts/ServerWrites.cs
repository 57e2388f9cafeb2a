using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Measurement.Facts;

/// <summary>The acknowledged commits that a real server has rolled back.</summary>
/// <param name="Component">The server's name.</param>
/// <param name="Commits">The time of each loss, and its number of writes.</param>
/// <param name="UnknownBecause">Why there may be more, or null if all are known.</param>
internal sealed record ServerRollbacks(
    string Component,
    IReadOnlyList<(SimTime Time, int Writes)> Commits,
    string? UnknownBecause
)
{
    /// <summary>Whether any commit was acknowledged to an application.</summary>
    public bool HasCommits { get; init; }
}

/// <summary>The result of comparing a workload's writes with the rows of real servers.</summary>
/// <param name="Lost">The acknowledged writes that have no row.</param>
/// <param name="Duplicated">The writes that have several rows.</param>
/// <param name="UnknownBecause">Why there may be more, or null if all are known.</param>
internal sealed record StoredWrites(
    IReadOnlyList<Operation> Lost,
    IReadOnlyList<Operation> Duplicated,
    string? UnknownBecause
);
