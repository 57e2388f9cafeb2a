using Simulation.Components.Calls;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores.Raft;

/// <summary>A client request that a follower forwards to the leader.</summary>
internal sealed record Forwarded(KvRequest Request) : ISized, IForwardedRequest, ITryRequest
{
    /// <summary>Whether the follower has done none of the work.</summary>
    public bool IsRelayed { get; init; }

    int ITryRequest.TryId => Request.TryId;

    bool ITryRequest.ReplacesEarlierTries => Request.ReplacesEarlierTries;

    (int, int) ITryMessage.Exchange => (Request.Operation, 0);

    /// <inheritdoc/>
    public long PayloadBytes => Request.PayloadBytes;
}

/// <summary>
/// Tracks the requests that a follower has forwarded, and queues requests while there is no leader. A request that
/// is in flight to a leader that crashes is lost, and its client gets no reply.
/// </summary>
/// <param name="self">The follower.</param>
/// <param name="timer">Fires when a leader is available for the queued requests.</param>
/// <param name="timeout">The maximum time that a request stays queued.</param>
/// <remarks>
/// Source: etcd, <c>raft/raft.go</c>, <c>stepFollower</c>, and <c>raft/node.go</c>, <c>run</c>, where proposals
/// wait while there is no leader.
/// </remarks>
internal sealed class Forwarding(ProcessRef self, ProcessTimer timer, SimDuration timeout)
{
    private readonly Dictionary<int, (ProcessRef Client, KvRequest Request)> _forwarded = [];
    private readonly Queue<(ProcessRef Client, KvRequest Request, SimTime Since)> _queuedRequests = new();
    private ProcessRef? _leader;

    /// <summary>Records the client that is waiting for a forwarded request.</summary>
    public void ExpectReply(ProcessRef client, KvRequest request) =>
        _forwarded[request.Operation] = (client, request);

    /// <summary>Removes and returns the client that accepts the outcome of a try, or null if there is none.</summary>
    public ProcessRef? TakeClient(int operation, int? tryId) =>
        _forwarded.TryGetValue(operation, out var waiting)
        && waiting.Request.Accepts(tryId)
        && _forwarded.Remove(operation)
            ? waiting.Client
            : null;

    /// <summary>Queues a request until there is a leader.</summary>
    public void Enqueue(ProcessRef client, KvRequest request, SimTime now) =>
        _queuedRequests.Enqueue((client, request, now));

    /// <summary>Notifies a client that its forwarded request or the leader's reply was lost.</summary>
    public void OnLost(ProcessRef source, ProcessRef target, object message)
    {
        int? operation = message switch
        {
            Forwarded forwarded when ReferenceEquals(source, self) => forwarded.Request.Operation,
            KvReply reply when ReferenceEquals(target, self) => reply.Operation,
            _ => (message as DroppedRequest)?.Operation,
        };
        if (operation is { } lost && _forwarded.TryGetValue(lost, out var waiting))
        {
            LostMessages.Report(self, waiting.Client, new DroppedRequest(lost));
        }
    }

    /// <summary>Abandons the requests to an earlier leader, and schedules the queued ones for a new one.</summary>
    public void OnLeaderKnown(ProcessRef? leader)
    {
        if (_leader is not null && !ReferenceEquals(_leader, leader))
        {
            self.AbandonCalls();
        }

        _leader = leader;
        if (leader is not null && _queuedRequests.Count > 0 && !timer.IsSet)
        {
            timer.Set(SimDuration.Zero);
        }
    }

    /// <summary>Empties the queue and serves the requests that have not expired.</summary>
    public void ServeQueued(SimTime now, Action<ProcessRef, KvRequest> serve)
    {
        (ProcessRef Client, KvRequest Request, SimTime Since)[] kept = [.. _queuedRequests];
        _queuedRequests.Clear();
        foreach ((ProcessRef client, KvRequest request, _) in kept.Where(one => now - one.Since > timeout))
        {
            LostMessages.Report(self, client, new DroppedRequest(request.Operation));
        }

        foreach ((ProcessRef client, KvRequest request, _) in kept.Where(one => now - one.Since <= timeout))
        {
            serve(client, request);
        }
    }
}
