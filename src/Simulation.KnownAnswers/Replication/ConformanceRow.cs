namespace Simulation.KnownAnswers.Replication;

/// <summary>A fault of the conformance test, with the quantity that is measured under it.</summary>
internal enum ConformanceFault
{
    /// <summary>The primary crashes permanently: the outage.</summary>
    PrimaryCrash,

    /// <summary>A standby crashes permanently: the outage.</summary>
    StandbyCrash,

    /// <summary>The primary is cut off together with its clients: how long it still acknowledges writes.</summary>
    IsolatedPrimary,

    /// <summary>The <c>move-leaders</c> fault: the outage.</summary>
    Handover,

    /// <summary>The primary is stopped gracefully and stays down: the outage.</summary>
    GracefulStop,

    /// <summary>Two of the arbiter's three members crash: how long writes are still acknowledged.</summary>
    LostArbiter,

    /// <summary>The home region of a multi-region row is lost: the outage for clients in the next region.</summary>
    RegionLoss,

    /// <summary>No fault, in a multi-region row: the median write latency in the home region.</summary>
    None,
}

/// <summary>The range in which a product's result under one fault must lie for every seed.</summary>
/// <param name="MinSeconds">The inclusive lower bound, or 0 for none.</param>
/// <param name="MaxSeconds">The exclusive upper bound, or <see cref="WholeFault"/>.</param>
/// <param name="Source">The document or measurement that gives the range, or "assumed".</param>
internal sealed record ConformanceCell(
    ConformanceFault Fault,
    double MinSeconds,
    double MaxSeconds,
    string Source
)
{
    /// <summary>The upper bound of a product that serves for as long as the fault lasts.</summary>
    public const double WholeFault = double.PositiveInfinity;

    /// <summary>The bound below which the median must lie, or null.</summary>
    public double? MedianSeconds { get; init; }

    /// <summary>Whether every acknowledged write must survive.</summary>
    public bool LosesNothing { get; init; }

    /// <summary>The exclusive bound on lost writes, which is the RPO times the write rate, or null.</summary>
    public int? LostWritesBelow { get; init; }
}

/// <summary>The documented or measured behaviour of a product in its smallest deployment.</summary>
/// <param name="Name">The prefix of the row's cases.</param>
/// <param name="Keys">The component's keys, such as <c>product: patroni</c>.</param>
/// <param name="Nodes">The number of data nodes. The first one is the initial primary.</param>
/// <param name="Cells">The expected results. A fault that does not apply to the product is left out.</param>
internal sealed record ConformanceRow(string Name, string Keys, int Nodes, params ConformanceCell[] Cells)
{
    /// <summary>
    /// Whether the arbiter shares the data nodes by default, so that it needs its own nodes to fail alone.
    /// </summary>
    public bool HostsArbiter { get; init; }

    /// <summary>
    /// Whether the row runs on <see cref="ConformanceScenario.ThreeRegions"/>, with <c>us</c> as its home. The whole
    /// home region is then isolated, and the standby that crashes is the farthest region.
    /// </summary>
    public bool IsMultiRegion { get; init; }
}
