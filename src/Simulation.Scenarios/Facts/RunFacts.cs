using Simulation.Components;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Facts;

/// <summary>
/// All that a run left behind, before it is judged. Of a run that was not simulated only the workloads, the faults and
/// the load are needed: what is missing is unknown in all that asks for it.
/// </summary>
public sealed record RunFacts
{
    /// <summary>Where it took place; see <see cref="RunResult.World"/>.</summary>
    public string World { get; init; } = RunResult.SimulatedWorld;

    /// <summary>The hash of everything observable; 0 where nobody saw everything.</summary>
    public ulong Fingerprint { get; init; }

    /// <summary>The hash of the load alone.</summary>
    public required ulong LoadFingerprint { get; init; }

    /// <summary>How many events the simulation took.</summary>
    public long EventCount { get; init; }

    /// <summary>When the world stopped.</summary>
    public required SimTime WorldEnd { get; init; }

    /// <summary>The condition of <c>stop:</c> that ended it early; null when it ran to its end.</summary>
    public string? StoppedBecause { get; init; }

    /// <summary>The workloads, in the order of the file.</summary>
    public required IReadOnlyList<WorkloadRecord> Records { get; init; }

    /// <summary>The faults, in the order of the file.</summary>
    public required IReadOnlyList<FaultOutcome> Faults { get; init; }

    /// <summary>The measured numbers, sorted by name.</summary>
    public IReadOnlyList<MetricOutcome> Metrics { get; init; } = [];

    /// <summary>What components measured, by time.</summary>
    public IReadOnlyList<MetricSeries> Series { get; init; } = [];

    /// <summary>What components count, as <c>db.rejected</c>: without a series it never happened.</summary>
    public IReadOnlyList<string> Counts { get; init; } = [];

    /// <summary>The regions between which messages went without a link that says how.</summary>
    public IReadOnlyList<(string One, string Other)> Unlinked { get; init; } = [];

    /// <summary>What it costs a month; null where the scenario names no prices.</summary>
    public CostOutcome? Cost { get; init; }

    /// <summary>The same for a part of the run; null where nothing was counted by time.</summary>
    public Func<Expressions.Window, CostOutcome?>? CostIn { get; init; }

    /// <summary>The messages by node and time; null where no expectation asks for them.</summary>
    public MessageCounts? Messages { get; init; }

    /// <summary>What components told of, in order; null where they cannot.</summary>
    public IReadOnlyList<Happening>? Happenings { get; init; }

    /// <summary>Which of that ends a phase of a recovery.</summary>
    public RecoveryMarks Recovery { get; init; } = new();

    /// <summary>Who took part, in the order of the topology.</summary>
    public IReadOnlyList<NodeOutcome> Nodes { get; init; } = [];

    /// <summary>Where replicas were at the start of the run.</summary>
    public IReadOnlyList<PlacementOutcome> Placements { get; init; } = [];

    /// <summary>The ways of the requests that were followed.</summary>
    public IReadOnlyList<SpanOutcome> Spans { get; init; } = [];

    /// <summary>How often each thing happened, sorted by name.</summary>
    public IReadOnlyList<HappeningCount> HappeningCounts() =>
        [
            .. (Happenings ?? [])
                .GroupBy(happening => happening.Name)
                .Select(group => new HappeningCount(group.Key, group.Count()))
                .OrderBy(count => count.Name, StringComparer.Ordinal),
        ];
}
