using Simulation.Histories;

namespace Simulation.Measurement.Facts;

/// <summary>An anomaly that the write audit found for one client operation in one component.</summary>
/// <param name="Component">The component's name.</param>
/// <param name="Workload">The workload that issued the operation.</param>
/// <param name="Operations">The operations of the workload's whole history.</param>
/// <param name="OriginIndex">The index of the client operation.</param>
internal sealed record WriteFinding(
    WriteAnomaly Kind,
    string Component,
    string Workload,
    IReadOnlyList<Operation> Operations,
    int OriginIndex
)
{
    /// <summary>The client operation. Reading it may load a page of the history.</summary>
    public Operation Origin => Operations[OriginIndex];

    /// <summary>
    /// The other component involved: the one that lacks an orphan's parent, or the one that a write did not reach.
    /// </summary>
    public string Other { get; init; } = "";

    /// <summary>The setting that removed a missed write from its broker, or null if it did not expire.</summary>
    public string? ExpiryCause { get; init; }

    /// <summary>
    /// Whether the anomaly affects the delivery guarantee. A duplicate that is filtered out later does not, and
    /// neither does the loss of a write that was already passed on or that the client was not promised.
    /// </summary>
    public bool AffectsDelivery { get; init; }

    /// <summary>Whether a lost write had already reached every component that it must be passed on to.</summary>
    public bool WasPassedOn { get; init; }

    /// <summary>Whether a lost write is a concurrent overwrite.</summary>
    public bool IsOverwritten { get; init; }

    /// <summary>Whether a missed or pending write is that of a service's write step.</summary>
    public bool IsOfStep { get; init; }
}

/// <summary>The anomalies that the write audit distinguishes.</summary>
internal enum WriteAnomaly
{
    /// <summary>The write was acknowledged, and is neither present nor superseded.</summary>
    Lost,

    /// <summary>The write took effect more than once.</summary>
    Duplicated,

    /// <summary>The write is present, but an earlier component lacks it.</summary>
    Orphaned,

    /// <summary>The write will never be passed on, or a write step never took effect.</summary>
    Missed,

    /// <summary>The write had not been passed on when the run ended.</summary>
    Pending,
}
