using Simulation.Components.Sharding.Partitioning;
using Simulation.Histories;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>Partitions records by key into a buffer for each downstream worker.</summary>
internal sealed class KeyPartitioner(OutputChannel[] outputs)
{
    private readonly Part[] _pendingByOutput = [.. outputs.Select(_ => new Part())];

    /// <summary>
    /// Adds a record. <c>key</c> selects the worker, <c>counted</c> is the key for counting, and <c>name</c>
    /// is the history id.
    /// </summary>
    public void Add(long key, long time, long counted, Value? name)
    {
        int target = outputs.Length == 1 ? 0 : (int)(KeyHash.Of((ulong)key, 1) % (ulong)outputs.Length);
        Part part = _pendingByOutput[target];
        part.Add(time, counted, name);
        if (part.Count == RecordBuffer.CountMax)
        {
            outputs[target].Send(part.Take());
        }
    }

    /// <summary>Sends all partly filled buffers.</summary>
    public void Flush()
    {
        for (int target = 0; target < _pendingByOutput.Length; target++)
        {
            if (_pendingByOutput[target].Count > 0)
            {
                outputs[target].Send(_pendingByOutput[target].Take());
            }
        }
    }

    private sealed class Part
    {
        private readonly List<long> _eventTimes = [];
        private readonly List<long> _keys = [];
        private readonly List<Value> _recordIds = [];

        public int Count => _eventTimes.Count;

        public void Add(long time, long key, Value? name)
        {
            _eventTimes.Add(time);
            _keys.Add(key);
            if (name is { } known)
            {
                _recordIds.Add(known);
            }
        }

        public RecordBuffer Take()
        {
            var taken = new RecordBuffer(
                _eventTimes.ToArray(),
                _keys.ToArray(),
                _recordIds.Count == 0 ? null : [.. _recordIds],
                Count
            );
            _eventTimes.Clear();
            _keys.Clear();
            _recordIds.Clear();
            return taken;
        }
    }
}
