using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Reports.Capacity;

/// <summary>Says which designs of a scenario carry a stated load.</summary>
/// <param name="Scenario">The scenario's name.</param>
/// <param name="Load">The total requests per second.</param>
/// <param name="Designs">Each design under each seed, in matrix order.</param>
internal sealed record SizingReport(string Scenario, double Load, IReadOnlyList<DesignSizing> Designs)
{
    /// <summary>The user's limit on the p99 latency, or null.</summary>
    public SimDuration? P99Max { get; init; }

    /// <summary>The failure domains of which any one member may be down, such as <c>zone</c>.</summary>
    public IReadOnlyList<string> Survives { get; init; } = [];

    /// <summary>The id of a further fault under which the load must be carried, or null.</summary>
    public string? Fault { get; init; }

    /// <inheritdoc cref="CapacityReport.Command"/>
    public string Command { get; init; } = "";

    /// <inheritdoc cref="CapacityReport.Assumptions"/>
    public IReadOnlyList<AssumptionOutcome> Assumptions { get; init; } = [];

    /// <summary>Whether any design carries the load.</summary>
    public Judgement Verdict =>
        Named(Judgement.Held).Count > 0 ? Judgement.Held
        : Named(Judgement.Unknown).Count > 0 ? Judgement.Unknown
        : Judgement.Failed;

    /// <summary>The exit code. One design that carries the load is enough.</summary>
    public ExitCode Exit =>
        Verdict switch
        {
            Judgement.Held => ExitCode.Held,
            Judgement.Failed => ExitCode.Failed,
            _ => ExitCode.Unknown,
        };

    /// <summary>The answer in one line.</summary>
    public string Answer
    {
        get
        {
            string goal =
                CapacityText.Rate(Load)
                + (P99Max is { } p99 ? $" within a p99 of {p99}" : "")
                + (Survives.Count > 0 ? $" through the loss of one {string.Join(" or ", Survives)}" : "")
                + (Fault is null ? "" : $", also under the fault {Fault}");
            string unknown = string.Join(", ", Named(Judgement.Unknown));
            string rest = unknown.Length > 0 ? $" Unknown: {unknown}." : "";
            return Named(Judgement.Held) switch
            {
                [] when unknown.Length > 0 => $"No design is known to carry {goal}.{rest}",
                [] => $"No design carries {goal}.",
                [var only] => $"{only} carries {goal}.{rest}",
                [.. var others, var last] => $"{string.Join(", ", others)} and {last} carry {goal}.{rest}",
            };
        }
    }

    /// <summary>Returns the name of a design, which is the scenario's if there is no matrix.</summary>
    public string NameOf(DesignSizing design) =>
        design.Cell.Count == 0
            ? Scenario
            : string.Join(' ', design.Cell.Select(one => $"{one.Key}={one.Value}"));

    /// <summary>Returns the names of the designs whose worst verdict under any seed is the given one.</summary>
    public List<string> Named(Judgement verdict) =>
        [
            .. Designs
                .GroupBy(NameOf, StringComparer.Ordinal)
                .Where(seeds => SizingCase.WorstOf(seeds.Select(one => one.Worst)).Verdict == verdict)
                .Select(seeds => seeds.Key),
        ];
}

/// <summary>The load tests of one design under one seed.</summary>
/// <param name="Cases">At least one. Outages are tried only if the healthy design carries the load.</param>
/// <param name="Notes">The criterion and the caveats, in full sentences.</param>
internal sealed record DesignSizing(
    IReadOnlyList<CellValue> Cell,
    ulong Seed,
    IReadOnlyList<SizingCase> Cases,
    IReadOnlyList<string> Notes
)
{
    /// <summary>The case that decides the design's verdict.</summary>
    public SizingCase Worst => SizingCase.WorstOf(Cases);

    /// <summary>The worst case of each condition that was tried.</summary>
    public IEnumerable<SizingCase> WorstByCondition =>
        Cases.GroupBy(one => one.Condition, StringComparer.Ordinal).Select(same => SizingCase.WorstOf(same));
}

/// <summary>One load test.</summary>
/// <param name="Condition">The kind of test, such as <c>healthy</c> or <c>node down</c>.</param>
/// <param name="Verdict">Whether the design carried the load.</param>
/// <param name="Reason">Why it did not or why that is unknown, in full sentences. Null if it did.</param>
internal sealed record SizingCase(string Condition, Judgement Verdict, string? Reason)
{
    public const string Healthy = "healthy";

    /// <summary>The node, zone or region that was down, or null.</summary>
    public string? Lost { get; init; }

    /// <summary>The measurements, or null if nothing ran.</summary>
    public LoadPoint? Point { get; init; }

    /// <summary>What is saturated, or the busiest resource if the load was carried. Null if there is none.</summary>
    public Bottleneck? Bottleneck { get; init; }

    /// <summary>The verdict as <c>yes</c>, <c>no</c> or <c>unknown</c>.</summary>
    public string Word =>
        Verdict switch
        {
            Judgement.Held => "yes",
            Judgement.Failed => "no",
            _ => "unknown",
        };

    /// <summary>Returns the case with the worst verdict and then the least headroom.</summary>
    public static SizingCase WorstOf(IEnumerable<SizingCase> cases) =>
        cases.MaxBy(one =>
            (
                one.Verdict == Judgement.Failed,
                one.Verdict != Judgement.Held,
                one.Bottleneck?.Resource?.Utilization ?? 0
            )
        )!;
}
