using Simulation.Results.Running;

namespace Simulation.Measurement.Measuring;

/// <summary>The observations that a metric rests on. <see cref="MetricEvidence"/> looks for them in a run.</summary>
internal enum Basis
{
    /// <summary>Traffic, events or states. Their absence is an observation too.</summary>
    Activity,

    /// <summary>The number of successful operations, which may be zero.</summary>
    Throughput,

    /// <summary>The outcome of each operation.</summary>
    Outcomes,

    /// <summary>The fraction of operations with some outcome.</summary>
    Fractions,

    /// <summary>The successful operations.</summary>
    Latencies,

    /// <summary>The operations that an SLO counts.</summary>
    SloEvents,

    /// <summary>The requests that follow each fault.</summary>
    Recoveries,

    /// <summary>The reads of written keys.</summary>
    Reads,

    /// <summary>The queries over written keys.</summary>
    Queries,

    /// <summary>The writes that were sent in the window.</summary>
    Writes,

    /// <summary>Those writes, and the earlier ones if a fault begins in the window.</summary>
    WritesAtRisk,

    /// <summary>Those writes, and the earlier ones if any fault has begun.</summary>
    Rollbacks,

    /// <summary>The writes of the whole run.</summary>
    AllWrites,

    /// <summary>The operations of the window, or the final state if the window reaches the end of the run.</summary>
    Deletes,
}

/// <summary>What a built-in metric is about, which decides the evidence that a pass needs.</summary>
internal sealed record MetricNature(Subjects Subjects, Better Better, Basis Basis)
{
    /// <summary>Whether worse service improves the value, as it makes an alert fire sooner.</summary>
    public bool ImprovesWithOutage { get; init; }

    /// <summary>Whether a request counts as a success only if its reply arrives within the window.</summary>
    public bool NeedsReplyInWindow { get; init; }

    /// <summary>Whether the metric summarizes the requests that were sent in the window.</summary>
    public bool IsOfRequests { get; init; } =
        Basis is Basis.Throughput or Basis.Outcomes or Basis.Fractions or Basis.Latencies;

    /// <summary>Whether the metric accounts for acknowledged writes.</summary>
    public bool IsOfWrites =>
        Basis is Basis.Writes or Basis.WritesAtRisk or Basis.Rollbacks or Basis.AllWrites;
}
