namespace Simulation.Platform.Pipelines.Dags;

/// <summary>Assigns nodes to steps, in the order in which the steps requested them.</summary>
/// <param name="nodes">The number of nodes.</param>
internal sealed class NodePool(int nodes) : IWorkerPool
{
    private readonly string?[] _stepByNode = new string?[nodes];
    private readonly SortedSet<int> _freeNodes = [.. Enumerable.Range(0, nodes)];
    private readonly Dictionary<string, Request> _requests = new(StringComparer.Ordinal);

    /// <summary>The incomplete requests by their sequence number.</summary>
    private readonly SortedDictionary<long, Request> _pendingRequests = [];

    /// <summary>The batch sizes of the incomplete requests, which show when no request can be served.</summary>
    private readonly SortedSet<(int Size, long Sequence)> _pendingBatchSizes = [];
    private long _sequence;

    /// <inheritdoc/>
    public int AllocatedCount => nodes - _freeNodes.Count;

    /// <inheritdoc/>
    public string? StepOf(int worker) => _stepByNode[worker];

    /// <summary>Returns the nodes of a step in ascending order.</summary>
    public int[] WorkersOf(string step) => [.. _requests[step].Nodes.Order()];

    /// <inheritdoc/>
    public void RequestWorkers(string step, int count, bool isGang)
    {
        var request = new Request(++_sequence, step, count, BatchSize: isGang ? count : 1);
        _requests.Add(step, request);
        _pendingRequests.Add(request.Sequence, request);
        _pendingBatchSizes.Add((request.BatchSize, request.Sequence));
    }

    /// <inheritdoc/>
    public void Release(string step)
    {
        Request request = _requests[step];
        foreach (int node in request.Nodes)
        {
            _stepByNode[node] = null;
            _freeNodes.Add(node);
        }

        _requests.Remove(step);
        _pendingRequests.Remove(request.Sequence);
        _pendingBatchSizes.Remove((request.BatchSize, request.Sequence));
    }

    /// <summary>Assigns free nodes in rounds. A gang gets all or none, and other steps one per round.</summary>
    /// <param name="isAlive">Tests whether a node can be used now.</param>
    /// <returns>The steps that now have all their nodes, in the order of their requests.</returns>
    public IReadOnlyList<string> Allocate(Func<int, bool> isAlive)
    {
        Queue<int> usable = new(_pendingRequests.Count == 0 ? [] : _freeNodes.Where(isAlive));
        List<Request> complete = [];
        while (CanServe(usable))
        {
            int before = complete.Count;
            foreach (Request request in _pendingRequests.Values.TakeWhile(_ => CanServe(usable)))
            {
                if (request.BatchSize <= usable.Count && Serve(request, usable))
                {
                    complete.Add(request);
                }
            }

            foreach (Request request in complete.Skip(before))
            {
                _pendingRequests.Remove(request.Sequence);
            }
        }

        return [.. complete.OrderBy(request => request.Sequence).Select(request => request.Step)];
    }

    private bool CanServe(Queue<int> usable) =>
        _pendingBatchSizes.Count > 0 && _pendingBatchSizes.Min.Size <= usable.Count;

    /// <summary>Assigns one batch of nodes. Returns whether that completes the request.</summary>
    private bool Serve(Request request, Queue<int> usable)
    {
        for (int taken = 0; taken < request.BatchSize; taken++)
        {
            int node = usable.Dequeue();
            _freeNodes.Remove(node);
            _stepByNode[node] = request.Step;
            request.Nodes.Add(node);
        }

        return request.Nodes.Count == request.Count
            && _pendingBatchSizes.Remove((request.BatchSize, request.Sequence));
    }

    private sealed record Request(long Sequence, string Step, int Count, int BatchSize)
    {
        public List<int> Nodes { get; } = [];
    }
}
