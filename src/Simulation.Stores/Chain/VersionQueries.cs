using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;

namespace Simulation.Stores.Chain;

/// <summary>
/// Tracks CRAQ reads of keys with uncommitted updates. For each read, the replica queries the tail for the
/// last committed version.
/// </summary>
/// <param name="send">Sends a message to a replica.</param>
/// <param name="membership">Identifies the tail.</param>
/// <remarks>Source: Terrace and Freedman, "Object Storage on CRAQ", USENIX ATC 2009.</remarks>
internal sealed class VersionQueries(Action<int, ChainMessage> send, ChainMembership membership)
{
    private readonly SortedDictionary<long, (ProcessRef Client, KvRequest Request)> _pendingReads = [];
    private readonly List<(int Source, ChainMessage.VersionQuery Query)> _queuedQueries = [];
    private long _lastQueryNumber;

    /// <summary>Queries the tail and holds the read until the reply arrives.</summary>
    public void StartQuery(ProcessRef client, KvRequest request)
    {
        _pendingReads.Add(++_lastQueryNumber, (client, request));
        QueryTail(_lastQueryNumber);
    }

    /// <summary>Resends the queries of all pending reads.</summary>
    public void Resend()
    {
        foreach (long number in _pendingReads.Keys)
        {
            QueryTail(number);
        }
    }

    /// <summary>Removes the read that a reply belongs to. Returns false if it is no longer pending.</summary>
    public bool TryTake(
        ChainMessage.VersionAnswer answer,
        out (ProcessRef Client, KvRequest Request) waiting
    ) => _pendingReads.Remove(answer.Number, out waiting);

    /// <summary>Queues a query at the tail until it has committed its durable updates.</summary>
    public void EnqueueQuery(int source, ChainMessage.VersionQuery query) =>
        _queuedQueries.Add((source, query));

    /// <summary>Replies to all queued queries with the committed sequence number.</summary>
    public void ReplyToAll(long committed)
    {
        foreach ((int source, ChainMessage.VersionQuery query) in _queuedQueries)
        {
            send(source, new ChainMessage.VersionAnswer(query.Epoch, query.Number, committed));
        }

        _queuedQueries.Clear();
    }

    /// <summary>Cancels all queries after a configuration change and returns the pending reads.</summary>
    public IReadOnlyList<(ProcessRef Client, KvRequest Request)> TakeAll()
    {
        (ProcessRef Client, KvRequest Request)[] waiting = [.. _pendingReads.Values];
        _pendingReads.Clear();
        _queuedQueries.Clear();
        return waiting;
    }

    private void QueryTail(long number) =>
        send(membership.Chain.Tail, new ChainMessage.VersionQuery(membership.Chain.Epoch, number));
}
