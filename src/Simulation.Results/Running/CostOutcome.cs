using Simulation.Kernel.Quantities;

namespace Simulation.Results.Running;

/// <summary>The estimated cost of a design.</summary>
/// <param name="Nodes">The monthly cost of the nodes.</param>
/// <param name="Traffic">The monthly cost of traffic, extrapolated from the run.</param>
/// <param name="Egress">The bytes that left a zone during the run.</param>
public sealed record CostOutcome(Money Nodes, Money Traffic, ByteSize Egress)
{
    /// <summary>The traffic cost of each link, in topology order. Free links are omitted.</summary>
    public IReadOnlyList<LinkCost> Links { get; init; } = [];

    /// <summary>The servers that components added to the topology. <see cref="Nodes"/> leaves them out.</summary>
    internal IReadOnlyList<string> UnbilledNodes { get; init; } = [];

    /// <summary>The total monthly cost of nodes and traffic.</summary>
    public Money Month => new(Nodes.Micros + Traffic.Micros);
}

/// <summary>The cost of traffic from one region to another, or between the zones of one region.</summary>
/// <param name="Source">The sending region, which is billed.</param>
/// <param name="Target">The receiving region.</param>
/// <param name="Traffic">The monthly cost, extrapolated from the run.</param>
/// <param name="Egress">The bytes sent during the run.</param>
public sealed record LinkCost(string Source, string Target, Money Traffic, ByteSize Egress);
