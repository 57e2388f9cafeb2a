using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding;

/// <summary>The provisioned capacity of a table, as one token bucket for each <see cref="QuotaId"/>.</summary>
/// <remarks>
/// Sources: "Burst capacity" in the guides of DynamoDB and of Cosmos DB, where an account has to enable it. The credit
/// from before the run is unknown, so a bucket starts without any, and the run reports when that matters.
/// </remarks>
internal sealed class TableQuota(Rate capacity, ProductFeatures features) : IThrottle
{
    /// <summary>The capacity that a bucket may spend in advance, because rates are per second.</summary>
    private static readonly SimDuration Advance = 1.Seconds;

    private readonly Dictionary<QuotaId, Bucket> _buckets = [];

    public bool TryAdmit(ProcessRef server, KvRequest request)
    {
        if (request is { IsOfManyKeys: false, OfState: not null })
        {
            // A global index has its own capacity.
            return true;
        }

        SimTime now = server.World.Loop.Now;
        bool isRead = request.IsOfManyKeys || KvFunctions.IsRead(request.Function);
        var id = QuotaId.Of(server, isRead, features.ThrottlesReadsApart);
        Bucket bucket = _buckets.GetValueOrDefault(id) ?? (_buckets[id] = new());
        SimDuration kept = features.HasBurstCapacity ? BurstCredit.Kept : SimDuration.Zero;
        if (now - bucket.SpentUntil >= kept)
        {
            (bucket.SpentUntil, bucket.WasFull) = (now - kept, true);
        }

        if (bucket.SpentUntil - now < Advance)
        {
            bucket.SpentUntil += capacity.Interval;
            return true;
        }

        if (!bucket.WasFull)
        {
            CircumstanceLog.Record(server, Circumstance.ThrottledWithoutEarlierCredit);
        }

        return false;
    }

    private sealed class Bucket
    {
        /// <summary>The time up to which the capacity has been spent.</summary>
        public SimTime SpentUntil { get; set; }

        /// <summary>Whether the bucket has overflowed, after which earlier credit is irrelevant.</summary>
        public bool WasFull { get; set; }
    }
}
