using Simulation.Results.Running;

namespace Simulation.Reports.Capacity;

/// <summary>The result of a capacity search for every design of a scenario.</summary>
/// <param name="Scenario">The scenario's name.</param>
/// <param name="Fault">The id of the fault that was active, or null.</param>
/// <param name="Designs">At least one design, in matrix order.</param>
internal sealed record CapacityReport(string Scenario, string? Fault, IReadOnlyList<DesignCapacity> Designs)
{
    /// <summary>The ratio between two loads below which the search does not distinguish them.</summary>
    public const double Resolution = 1.045;

    /// <summary>The command that repeats the search.</summary>
    public string Command { get; init; } = "";

    /// <summary>The scenario's assumptions.</summary>
    public IReadOnlyList<AssumptionOutcome> Assumptions { get; init; } = [];

    /// <summary>The highest capacity that was found, in requests per second, or zero.</summary>
    public double BestRate => Designs.Max(design => design.HasNumber ? design.Sustained!.Rate : 0);

    /// <summary>The designs that share first place within the resolution. Empty if one design is best.</summary>
    public IReadOnlyList<DesignCapacity> Tied =>
        Designs.Where(design => design.HasNumber && design.Sustained!.Rate * Resolution >= BestRate).ToList()
            is { Count: > 1 } tied
            ? tied
            : [];

    /// <summary>The heading of the report.</summary>
    public string Title => $"Capacity of {Scenario}" + (Fault is null ? "" : $" under the fault {Fault}");

    /// <summary>The exit code. A design that sustains no load takes precedence over an unknown result.</summary>
    public ExitCode Exit =>
        Designs.Any(design => design.Verdict == CapacityVerdict.None) ? ExitCode.Failed
        : Designs.All(design => design.HasNumber) ? ExitCode.Held
        : ExitCode.Unknown;
}

/// <summary>The kind of answer that a capacity search reached.</summary>
internal enum CapacityVerdict
{
    /// <summary>The highest sustained load was found.</summary>
    Found,

    /// <summary>The highest sustained load was found, but an assumed pool may saturate earlier.</summary>
    AtMost,

    /// <summary>The search ended before it found the limit.</summary>
    AtLeast,

    /// <summary>Even the lowest load was not sustained.</summary>
    None,

    /// <summary>The scenario does not determine a capacity, or nothing was measured.</summary>
    Unknown,
}

/// <summary>The capacity of one design.</summary>
/// <param name="Cell">The design's matrix values.</param>
/// <param name="Verdict">The kind of answer.</param>
/// <param name="Points">The measured loads, in ascending order. Empty if the verdict is unknown.</param>
internal sealed record DesignCapacity(
    IReadOnlyList<CellValue> Cell,
    CapacityVerdict Verdict,
    IReadOnlyList<LoadPoint> Points
)
{
    /// <summary>The total rate of the workloads as written, in requests per second.</summary>
    public double WrittenRate { get; init; }

    /// <summary>The conditions that a sustained load meets.</summary>
    public string Criterion { get; init; } = "";

    /// <summary>Why there is no exact answer and what to do about it, or null if there is one.</summary>
    public string? Reason { get; init; }

    /// <summary>Whether the verdict is unknown because nothing in the design limits its throughput.</summary>
    public bool HasNoLimit { get; init; }

    /// <summary>The CPU's limit if it is above the highest load that is simulated, and null otherwise.</summary>
    public double? ExtrapolatedRate { get; init; }

    /// <summary>What saturates at <see cref="Limit"/>, or null if no measured resource does.</summary>
    public Bottleneck? Bottleneck { get; init; }

    /// <summary>The recovery after a stall, or null if the capacity was not found or stalls are off.</summary>
    public StallRecovery? Recovery { get; init; }

    /// <summary>Caveats, one sentence each.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>The seed of the search. Loads near the limit also run under the next two seeds.</summary>
    public ulong Seed { get; init; }

    /// <summary>Whether the report has the same cell under other seeds.</summary>
    public bool ShowsSeed { get; init; }

    /// <summary>The matrix values as text, and the seed if there are several. It may be empty.</summary>
    public string Label =>
        string.Join(
            ' ',
            Cell.Select(value => $"{value.Key}={value.Value}").Concat(ShowsSeed ? [$"seed={Seed}"] : [])
        );

    /// <summary>Whether the search found the limit.</summary>
    public bool HasNumber => Verdict is CapacityVerdict.Found or CapacityVerdict.AtMost;

    /// <summary>The highest sustained load, or null if there is none.</summary>
    public LoadPoint? Sustained => Points.LastOrDefault(point => point.IsSustained);

    /// <summary>The lowest load that was not sustained, or null if there is none.</summary>
    public LoadPoint? Limit => Points.FirstOrDefault(point => !point.IsSustained);
}

/// <summary>The component or resource that limits a design.</summary>
/// <param name="Name">A short name, such as <c>store workers</c>.</param>
/// <param name="Component">The component, or null for a node, a link or conflicts between transactions.</param>
/// <param name="Resource">The saturated resource, or null if only a backlog or aborts show the cause.</param>
internal sealed record Bottleneck(string Name, string? Component, ResourceLoad? Resource);
