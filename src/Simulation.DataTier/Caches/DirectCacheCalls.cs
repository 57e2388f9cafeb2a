using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Caches;

/// <summary>
/// Sends an application's <see cref="CacheAccess.Direct"/> requests to the cache nodes, and never to the store. A read
/// uses the near cache, and then the nearest responsive holder. An update runs on the first responsive holder in ring
/// order, and is acknowledged once the other holders have it or have timed out.
/// </summary>
internal sealed class DirectCacheCalls(
    CacheLayout layout,
    CallContext context,
    CacheNodeSelector selector,
    NearCache? near,
    CacheCoherence coherence
)
{
    private const string TimedOut = "no cache node answered within the cache's 'timeout'";

    private readonly Dictionary<int, DirectCall> _callsByOperation = [];
    private bool _hasBegun;

    private TimerPool<DirectCall> Timers =>
        field ??= new(context, "cache", call => OnFailure(call, isRefused: false));

    public void Begin(ProcessRef client, KvRequest request)
    {
        if (!_hasBegun && layout.Options.StoreSetting is { } setting)
        {
            RunNotes
                .Of(context.Address.World)
                .Add(
                    "idle-key",
                    $"A script uses only the entries of '{layout.Name}', so '{setting}' does not apply to its calls."
                );
        }

        _hasBegun = true;
        var call = new DirectCall(client, request, near?.Generation ?? 0);
        if (!TryServeFromNearCache(call) && _callsByOperation.TryAdd(request.Operation, call))
        {
            Send(call);
        }
    }

    /// <summary>Handles a cache node's reply. Returns false if it belongs to no open call.</summary>
    public bool TryHandle(ProcessRef source, KvReply reply)
    {
        if (!_callsByOperation.TryGetValue(reply.Operation, out DirectCall? call))
        {
            return false;
        }

        call.Reply = reply;
        call.Awaited.Remove(source);
        if (call.IsRead || call.Awaited.Count == 0 || reply.Status != KvStatus.Done)
        {
            Timers.Stop(call.Timer!);
            End(call, reply);
        }

        return true;
    }

    /// <summary>Ends the wait for a cache node that has refused the connection.</summary>
    public void OnRefused(ProcessRef node, KvRequest request)
    {
        if (
            _callsByOperation.TryGetValue(request.Operation, out DirectCall? call)
            && call is { Reply: null }
            && call.Awaited[0] == node
        )
        {
            Timers.Stop(call.Timer!);
            OnFailure(call, isRefused: true);
        }
    }

    private void OnFailure(DirectCall call, bool isRefused)
    {
        KvRequest request = call.Request;
        if (call.Reply is { } reply)
        {
            call.Awaited.ForEach(holder => selector.TryFailOver(holder, request.Key));
            End(call, reply);
        }
        else if (
            selector.TryFailOver(call.Awaited[0], request.Key)
            && call.IsRead
            && ++call.RetryCount < layout.Options.Replicas
        )
        {
            call.Wait.End(OpenWait.NoReply);
            Send(call);
        }
        else
        {
            End(
                call,
                isRefused ? KvReply.Refused(request.Operation, "connection refused")
                    : call.IsRead ? KvReply.Refused(request.Operation, TimedOut)
                    : KvReply.Unknown(request.Operation, TimedOut)
            );
        }
    }

    private bool TryServeFromNearCache(DirectCall call)
    {
        if (near is null || !call.IsRead)
        {
            return false;
        }

        layout.NearCacheMetrics!.Gets.Add();
        if (near.Find(call.Request.Key, context.Clock.Now) is not { } entry)
        {
            return false;
        }

        layout.NearCacheMetrics.Hits.Add();
        entry.ServedAt = context.Address.World.Loop.Now;
        context.Send(call.Client, DirectEntries.ReplyToRead(call.Request, entry));
        return true;
    }

    private void Send(DirectCall call)
    {
        KvRequest request = call.Request;
        call.Awaited = call.IsRead
            ? [selector.SelectNode(request.Key)]
            :
            [
                .. layout
                    .ReplicasOf(request.Key)
                    .Where(holder => !selector.IsUnresponsive(holder))
                    .DefaultIfEmpty(layout.OwnerOf(request.Key)),
            ];
        call.Timer = Timers.Start(call, layout.Options.LookupTimeoutFor(request));
        call.Wait = request.Waits.BeginAttempt(context.Address, call.Awaited[0]);
        context.SendRequest(
            call.Awaited[0],
            request.Sent(context.Monotonic),
            layout.Options.LookupTimeoutFor(request)
        );
    }

    private void End(DirectCall call, KvReply reply)
    {
        string key = call.Request.Key;
        _callsByOperation.Remove(reply.Operation);
        call.Wait.End(reply.AttemptError);
        if (call.IsRead)
        {
            layout.Metrics.CountLookup(reply.Lookup);
            if (reply.Lookup == LookupOutcome.Hit)
            {
                near?.Store(
                    key,
                    reply.Result,
                    call.NearGeneration,
                    context.Clock.Now,
                    context.Clock.Now,
                    reply.Write
                );
            }
        }
        else if (near is not null && reply.Status is KvStatus.Done or KvStatus.Unknown)
        {
            coherence.PublishThrough(call.Request, reply.Status);
        }
        else
        {
            // Otherwise a compare-and-set loop would read the same stale value again.
            near?.Invalidate(key);
        }

        context.Send(call.Client, reply);
    }

    private sealed class DirectCall(ProcessRef client, KvRequest request, long nearGeneration)
    {
        public ProcessRef Client => client;

        public KvRequest Request => request;

        /// <inheritdoc cref="PendingCacheRequest.NearCacheGeneration"/>
        public long NearGeneration => nearGeneration;

        public bool IsRead => request.Function == KvFunction.Read;

        /// <summary>The holders that have not replied. Before any reply, the first is the called one.</summary>
        public List<ProcessRef> Awaited { get; set; } = [];

        /// <summary>The result, or null if no holder has replied.</summary>
        public KvReply? Reply { get; set; }

        public int RetryCount { get; set; }

        public ProcessTimer? Timer { get; set; }

        public OpenWait Wait { get; set; }
    }
}
