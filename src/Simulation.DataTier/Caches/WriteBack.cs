using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Caches;

/// <summary>
/// The writes of a cache node: those that a client waits for, and those that it was promised already and that
/// only the node's memory holds until the store has them.
/// </summary>
/// <param name="writes">Brings them to the store, one at a time for each key.</param>
/// <param name="line">What the node lends.</param>
/// <param name="options">The cache's settings.</param>
/// <param name="numbers">Where the node's sessions at the store come from.</param>
internal sealed class WriteBack(KeyedWrites writes, CallLine line, CacheOptions options, CallNumbers numbers)
{
    private readonly Dictionary<int, long> _promised = [];
    private readonly Dictionary<string, (int Client, long Sequence)> _sessions = new(StringComparer.Ordinal);
    private readonly TimerPool<Action> _timers = new(line, "flush");
    private readonly Dictionary<string, (Value Value, int Count)> _dirty = new(StringComparer.Ordinal);
    private readonly Dictionary<int, string> _unflushed = [];

    /// <summary>The keys of the acknowledged writes that the store has not confirmed, by operation number.</summary>
    public IReadOnlyDictionary<int, string> Unflushed => _unflushed;

    /// <summary>How many promised writes the store does not have yet.</summary>
    public int DirtyCount { get; private set; }

    /// <summary>The latest promised value of a key that the store may not have; null for none.</summary>
    public Value? Dirty(string key) =>
        _dirty.TryGetValue(key, out (Value Value, int) dirty) ? dirty.Value : null;

    /// <summary>Passes a write on that its client waits for.</summary>
    public void Through(ProcessRef client, KvRequest request) => writes.Add(client, request);

    /// <summary>The store has answered such a write, or never will.</summary>
    public void EndThrough(PendingWrite write) => writes.End(write);

    /// <summary>Keeps a promised write, to be brought to the store later.</summary>
    /// <returns>False for one that its client has sent before.</returns>
    public bool Behind(KvRequest request)
    {
        if (_promised.TryGetValue(request.Client, out long last) && last >= request.Sequence)
        {
            return false;
        }

        _promised[request.Client] = request.Sequence;
        DirtyCount++;
        _unflushed[request.Operation] = request.Key;
        int count = _dirty.TryGetValue(request.Key, out (Value, int Count) dirty) ? dirty.Count : 0;
        _dirty[request.Key] = (request.Argument, count + 1);
        _timers.Start(() => writes.Add(client: null, InOwnName(request)), options.FlushAfter);
        return true;
    }

    /// <summary>A promised write has reached the store, or must be sent once more.</summary>
    public void EndBehind(PendingWrite write, bool isDone)
    {
        if (!isDone)
        {
            _timers.Start(() => writes.Send(write), options.FlushAfter);
            return;
        }

        writes.End(write);
        DirtyCount--;
        _unflushed.Remove(write.Request.Operation);
        string key = write.Request.Key;
        (Value value, int count) = _dirty[key];
        if (count == 1)
        {
            _dirty.Remove(key);
        }
        else
        {
            _dirty[key] = (value, count - 1);
        }
    }

    /// <summary>
    /// The store takes a client's writes in their order only. Those that it was promised go different ways by their
    /// keys, and overtake each other: so the node has a session of its own for each key.
    /// </summary>
    private KvRequest InOwnName(KvRequest request)
    {
        (int client, long sequence) = _sessions.TryGetValue(request.Key, out (int, long) session)
            ? session
            : (numbers.Next(), 0);
        _sessions[request.Key] = (client, sequence + 1);
        return request with { Client = client, Sequence = sequence + 1 };
    }

    /// <summary>One of the timers has run out.</summary>
    public void OnTimer(ProcessTimer timer)
    {
        if (_timers.TryTake(timer, out Action? due))
        {
            due!();
        }
    }
}
