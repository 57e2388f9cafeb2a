using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;

namespace Simulation.DataTier.Sharding;

/// <summary>Coalesces queued reads of the same key into one execution.</summary>
/// <param name="isEnabled">Whether coalescing is enabled.</param>
internal sealed class ReadCoalescer(bool isEnabled)
{
    private readonly Dictionary<(int, string, RequestConsistency?, bool), int> _inFlightReads = [];
    private readonly Dictionary<int, List<ShardRequest>> _joinedReads = [];

    /// <summary>
    /// Attaches a read to another read of its key that has not started, so the shared result is fresh enough.
    /// Reads with session tokens are never coalesced.
    /// </summary>
    public bool TryJoin(in ShardRequest request)
    {
        if (!CanCoalesce(request) || !_inFlightReads.TryGetValue(KeyOf(request), out int leader))
        {
            return false;
        }

        _joinedReads[leader].Add(request);
        return true;
    }

    /// <summary>
    /// Lets later reads join a queued read. A retry of a read in progress is excluded, because the first
    /// reply could be stale for them.
    /// </summary>
    public void BeginRead(in ShardRequest request)
    {
        if (CanCoalesce(request) && _joinedReads.TryAdd(request.Request.Operation, []))
        {
            _inFlightReads.Add(KeyOf(request), request.Request.Operation);
        }
    }

    /// <summary>Stops new reads from joining a read that has left the queue.</summary>
    public void EndRead(in ShardRequest request)
    {
        (int, string, RequestConsistency?, bool) shardKey = KeyOf(request);
        if (_inFlightReads.TryGetValue(shardKey, out int leader) && leader == request.Request.Operation)
        {
            _inFlightReads.Remove(shardKey);
        }
    }

    /// <summary>Removes and returns the reads that joined an operation.</summary>
    public IReadOnlyList<ShardRequest> TakeJoinedReads(int operation) =>
        _joinedReads.Remove(operation, out List<ShardRequest>? followers)
            ? followers
            : Array.Empty<ShardRequest>();

    private static (int, string, RequestConsistency?, bool) KeyOf(in ShardRequest request) =>
        (request.Shard, request.Request.Key, request.Request.Consistency, request.Request.NilMeansAbsent);

    private bool CanCoalesce(in ShardRequest request) =>
        isEnabled && request.Request is { Function: KvFunction.Read, OfState: null, Token: null };
}
