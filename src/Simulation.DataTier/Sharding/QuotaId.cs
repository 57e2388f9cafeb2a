using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Sharding;

/// <summary>Identifies the requests that share one capacity of a managed service.</summary>
/// <param name="Region">The region that serves them, or null for the writes of all regions.</param>
internal readonly record struct QuotaId(string? Region)
{
    /// <summary>Returns the quota that a request uses.</summary>
    /// <remarks>
    /// Source: DynamoDB Developer Guide, "Best practices and requirements for managing global tables". A write uses
    /// the write capacity of every region.
    /// </remarks>
    /// <param name="areReadsApart">Whether reads and writes have separate quotas, as in DynamoDB.</param>
    public static QuotaId Of(ProcessRef server, bool isRead, bool areReadsApart) =>
        new(areReadsApart && !isRead ? null : server.Node.Place.Region);
}
