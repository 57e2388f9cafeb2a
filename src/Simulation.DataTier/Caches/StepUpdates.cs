using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Caches;

/// <summary>Identifies a step's fill or delete at the cache nodes.</summary>
/// <param name="Operation">The operation of the service's request.</param>
/// <param name="IsAwaited">Whether a node replies. Otherwise it only reports to <see cref="UnawaitedUpdates"/>.</param>
internal readonly record struct UpdateReceipt(int Operation, bool IsAwaited);

/// <summary>Fills and deletes entries for the steps of services, which read and write the store themselves.</summary>
/// <param name="layout">The cache's processes.</param>
/// <param name="context">The application process.</param>
/// <param name="selector">Chooses the node whose reply an awaited update needs.</param>
/// <param name="coherence">Sends the updates.</param>
internal sealed class StepUpdates(
    CacheLayout layout,
    CallContext context,
    CacheNodeSelector selector,
    CacheCoherence coherence
)
{
    private readonly Dictionary<int, PendingCacheRequest> _awaited = [];

    private TimerPool<PendingCacheRequest> Timers => field ??= new(context, "cache-update", TimeOut);

    /// <summary>Sends an update, and replies at once unless the step waits for the cache node.</summary>
    public void Begin(ProcessRef client, KvRequest request)
    {
        bool? awaits = request.CacheStep.AwaitsFill;
        bool isSent = coherence.Update(
            request,
            awaits == false ? null : new(request.Operation, awaits == true)
        );
        if (isSent && awaits == true)
        {
            Await(client, request);
            return;
        }

        if (isSent && awaits is null)
        {
            layout.UnawaitedUpdates.OnSent(
                context.Address.World,
                request.Operation,
                layout.Options.LookupTimeoutFor(request)
            );
        }

        context.Send(client, KvReply.Done(request.Operation));
    }

    /// <summary>Handles a cache node's reply.</summary>
    public void OnUpdated(ProcessRef source, int operation)
    {
        if (FindAwaiting(source, operation) is { } pending)
        {
            Timers.Stop(pending.Timer!);
            End(pending, KvReply.Done(operation));
        }
    }

    /// <summary>Handles a refused connection as a lookup does.</summary>
    public void OnRefused(ProcessRef target, UpdateReceipt receipt)
    {
        layout.UnawaitedUpdates.OnEnded(context.Address.World, receipt.Operation);
        if (FindAwaiting(target, receipt.Operation) is { Request.CacheStep.OutwaitsRefusals: false } pending)
        {
            pending.Timer!.Set(SimDuration.Zero);
        }
    }

    /// <summary>The step goes on after a failed update, as it does after a failed lookup.</summary>
    private void TimeOut(PendingCacheRequest pending)
    {
        _ = selector.TryFailOver(pending.Target!, pending.Request.Key);
        pending.Wait.End(OpenWait.NoReply);
        End(pending, KvReply.Mismatch(pending.Request.Operation));
    }

    private void Await(ProcessRef client, KvRequest request)
    {
        var pending = new PendingCacheRequest(client, request) { Target = selector.SelectNode(request.Key) };
        if (_awaited.TryAdd(request.Operation, pending))
        {
            pending.Timer = Timers.Start(pending, layout.Options.LookupTimeoutFor(request));
            pending.Wait = request.Waits.BeginAttempt(context.Address, pending.Target);
        }
    }

    private PendingCacheRequest? FindAwaiting(ProcessRef node, int operation) =>
        _awaited.TryGetValue(operation, out PendingCacheRequest? pending)
        && ReferenceEquals(pending.Target, node)
            ? pending
            : null;

    private void End(PendingCacheRequest pending, KvReply reply)
    {
        _awaited.Remove(reply.Operation);
        pending.Wait.End();
        context.Send(pending.Client, reply);
    }
}
