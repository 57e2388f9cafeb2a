using Simulation.Kernel.Time;

namespace Simulation.Components;

/// <summary>What a real server knows about its writes at the end of a run.</summary>
internal sealed record ServerContents
{
    /// <summary>The acknowledged commits that the final primary lacks, each with the time of the loss.</summary>
    public required IReadOnlyList<(SimTime Time, int Writes)> RolledBack { get; init; }

    /// <summary>Whether any commit was acknowledged to an application.</summary>
    public required bool HasCommits { get; init; }

    /// <summary>Why more commits may have been rolled back, or null if all are known.</summary>
    public required string? RollbacksUnknownBecause { get; init; }

    /// <summary>The rows of the query that lists the stored writes, or null if the scenario has none.</summary>
    public required IReadOnlyList<string[]>? Rows { get; init; }

    /// <summary>The error of that query, or null if it succeeded.</summary>
    public required string? RowsError { get; init; }

    /// <summary>The workload whose writes the query lists, or null for all.</summary>
    public required string? Workload { get; init; }
}
