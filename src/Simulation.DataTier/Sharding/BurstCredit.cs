using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding;

/// <summary>Sees each request of a managed service before it is queued.</summary>
internal interface IThrottle
{
    /// <summary>Charges a request, and returns false if it is throttled.</summary>
    bool TryAdmit(ProcessRef server, KvRequest request);
}

/// <summary>
/// Records whether DynamoDB's burst capacity would have covered the requests that exceed a capacity. It throttles
/// nothing itself.
/// </summary>
/// <remarks>
/// Source: DynamoDB Developer Guide, "Burst capacity". Each region keeps up to 300 s of unused read and write capacity.
/// </remarks>
/// <param name="start">The time from which unused capacity accumulates.</param>
internal sealed class BurstCredit(Rate capacity, SimTime start) : IThrottle
{
    /// <summary>The time for which unused capacity is kept.</summary>
    public static readonly SimDuration Kept = 300.Seconds;

    /// <summary>The backlog above which requests count as exceeding the capacity.</summary>
    private static readonly SimDuration Tolerance = 1.Seconds;

    private readonly Dictionary<QuotaId, Spent> _spentUntil = [];

    /// <summary>The time at which the queue of each region would be empty.</summary>
    private readonly Dictionary<string, SimTime> _drainedAt = new(StringComparer.Ordinal);

    /// <summary>The regions whose queue has not been empty since a burst.</summary>
    private readonly HashSet<string> _drainingRegions = new(StringComparer.Ordinal);

    /// <summary>Whether the model queues the requests above the capacity. Otherwise it throttles them.</summary>
    public bool HasQueue { get; init; }

    public bool TryAdmit(ProcessRef server, KvRequest request)
    {
        Charge(server, KvFunctions.IsRead(request.Function));
        return true;
    }

    public void Charge(ProcessRef server, bool isRead)
    {
        SimTime now = server.World.Loop.Now;
        var bucket = QuotaId.Of(server, isRead, areReadsApart: true);
        if (!_spentUntil.TryGetValue(bucket, out Spent spent))
        {
            // The table existed before the run, but a partition that a split has created did not.
            spent = new(start, start, start == SimTime.Zero ? start - Kept : start);
        }

        SimTime plain = Later(spent.Plain, now);
        SimTime credited = Later(spent.Credited, now - Kept);
        SimTime afterIdling = Later(spent.AfterIdling, now - Kept);
        bool isOverPlain = plain - now >= Tolerance;
        if (credited - now >= Tolerance)
        {
            CircumstanceLog.Record(server, Circumstance.BurstBeyondCredit);
        }
        else if (isOverPlain && credited < now)
        {
            CircumstanceLog.Record(server, Circumstance.BurstOnCredit);
        }

        if (isOverPlain && afterIdling < now)
        {
            CircumstanceLog.Record(server, Circumstance.BurstOnEarlierCredit);
        }

        if (HasQueue)
        {
            Enqueue(server, isOverPlain);
        }
        else if (isOverPlain)
        {
            CircumstanceLog.RecordUntil(server, Circumstance.BurstBacklog, plain);
        }

        // A throttled request uses no capacity.
        SimTime Spend(SimTime until) => until - now >= Tolerance ? until : until + capacity.Interval;
        _spentUntil[bucket] = new(Spend(plain), Spend(credited), Spend(afterIdling));
    }

    private static SimTime Later(SimTime one, SimTime other) => one > other ? one : other;

    /// <summary>Records how long a burst delays later requests. Reads and writes share the model's queue.</summary>
    private void Enqueue(ProcessRef server, bool isBurst)
    {
        (string region, SimTime now) = (server.Node.Place.Region, server.World.Loop.Now);
        SimTime drainedAt = _drainedAt.GetValueOrDefault(region);
        if (isBurst)
        {
            _drainingRegions.Add(region);
        }
        else if (drainedAt <= now)
        {
            _drainingRegions.Remove(region);
        }

        _drainedAt[region] = Later(drainedAt, now) + capacity.Interval;
        if (_drainingRegions.Contains(region))
        {
            CircumstanceLog.RecordUntil(server, Circumstance.BurstBacklog, _drainedAt[region]);
        }
    }

    /// <summary>The time up to which a region has spent its capacity.</summary>
    /// <param name="Plain">The time without any credit.</param>
    /// <param name="Credited">The time with the credit that accumulated during the run.</param>
    /// <param name="AfterIdling">The time if the table was also idle before the run.</param>
    private readonly record struct Spent(SimTime Plain, SimTime Credited, SimTime AfterIdling);
}
