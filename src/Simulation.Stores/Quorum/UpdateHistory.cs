using Simulation.Components.Stores;

namespace Simulation.Stores.Quorum;

/// <summary>
/// The conditional updates and increments that a store has received. It belongs to the simulator, and all replicas
/// share it. A driver never resends a conditional update whose outcome is unknown, but simulated clients resend every
/// request, so coordinators use this record to discard those copies.
/// </summary>
internal sealed class UpdateHistory
{
    private readonly Dictionary<int, long> _startedByClient = [];

    /// <summary>One bit for each operation that has incremented a counter, in words of 64.</summary>
    private readonly Dictionary<int, long> _increments = [];

    /// <summary>The last acknowledged Paxos update of each key, which survives in any acceptor's state.</summary>
    public Dictionary<string, int> AcknowledgedByKey { get; } = new(StringComparer.Ordinal);

    /// <summary>Records the start of an update. Returns false if it or a later one of its client has started.</summary>
    public bool TryStart(KvRequest request)
    {
        if (_startedByClient.TryGetValue(request.Client, out long last) && last >= request.Sequence)
        {
            return false;
        }

        _startedByClient[request.Client] = request.Sequence;
        return true;
    }

    /// <summary>Records an update's outcome. A client may retry after a definite failure.</summary>
    public void End(KvRequest request, KvStatus status)
    {
        if (status == KvStatus.Done)
        {
            AcknowledgedByKey[request.Key] = request.Operation;
        }
        else if (status == KvStatus.Refused && _startedByClient[request.Client] == request.Sequence)
        {
            _startedByClient[request.Client]--;
        }
    }

    /// <summary>Records that a replica applies an increment, and returns whether one has applied it before.</summary>
    public bool RepeatsIncrement(KvRequest request)
    {
        (int word, long bit) = (request.Operation >> 6, 1L << (request.Operation & 63));
        long bits = _increments.GetValueOrDefault(word);
        _increments[word] = bits | bit;
        return (bits & bit) != 0;
    }
}
