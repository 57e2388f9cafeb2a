using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Caches;

/// <summary>A client request that the application has not answered yet.</summary>
internal sealed class PendingCacheRequest(ProcessRef client, KvRequest request)
{
    private bool _hasWaitedForLease;

    public ProcessRef Client => client;

    public KvRequest Request => request;

    /// <summary>The record of the latest call to a cache node.</summary>
    public OpenWait Wait { get; set; }

    /// <summary>The number of the in-flight call to a cache node, or 0 for none.</summary>
    public int CallId { get; set; }

    public ProcessTimer? Timer { get; set; }

    public SimTime Deadline { get; set; }

    /// <summary>The outcome of the lookup, once it has ended.</summary>
    public LookupOutcome Outcome { get; set; }

    /// <summary>The cache node that received the latest lookup.</summary>
    public ProcessRef? Target { get; set; }

    /// <summary>The near cache's invalidation counter when the request arrived.</summary>
    public long NearCacheGeneration { get; set; }

    /// <summary>The cached value being revalidated against the store, or null for none.</summary>
    public Value? CachedValue { get; set; }

    /// <summary>The true time at which the request was forwarded to a cache node, or null if it was not.</summary>
    public SimTime? ForwardedAt { get; set; }

    /// <summary>Whether the cache node did not answer the forwarded request in time.</summary>
    public bool IsUnanswered { get; set; }

    /// <summary>Ends the call to a cache node, which has replied.</summary>
    public void EndCall()
    {
        CallId = 0;
        Wait.End();
    }

    /// <summary>Reports a hit that followed a wait for a lease, because the hit ratio hides that wait.</summary>
    public void RecordLeaseWait(LookupResult result, ProcessRef application)
    {
        _hasWaitedForLease |= result == LookupResult.Wait;
        if (_hasWaitedForLease && result == LookupResult.Hit)
        {
            MechanismLog
                .Record(application, "lease-wait", Symptoms.Difference)
                ?.Text = "a miss waited for another reader's lease, and then counted as a hit";
        }
    }

    /// <summary>Returns the reply for the client. A failure is unknown if the cache node may apply a copy.</summary>
    public KvReply ToClientReply(KvReply reply, ProcessRef application) =>
        reply.Status is not (KvStatus.Done or KvStatus.Unknown)
        && !KvFunctions.IsRead(request.Function)
        && (IsUnanswered || application.LastDuplicatedAt >= ForwardedAt)
            ? KvReply.Unknown(request.Operation, "the cache node may have applied the write")
            : reply;
}
