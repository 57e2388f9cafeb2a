using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Caches;

/// <summary>The entries with which each node of a warm cache starts.</summary>
internal sealed class WarmEntries
{
    private readonly Dictionary<ProcessRef, NodeEntries> _entriesByNode;

    /// <summary>Assigns the most read keys to the nodes that hold them, until every node is full.</summary>
    public WarmEntries(CacheLayout layout, IReadOnlyList<ProcessRef> nodes, PreloadedData data)
    {
        _entriesByNode = nodes.ToDictionary(node => node, _ => new NodeEntries(layout.Options));
        HashSet<string> added = new(StringComparer.Ordinal);
        HashSet<ProcessRef> full = [];
        foreach ((string key, Value value) in data.ByPopularity(layout.Name).Where(one => added.Add(one.Key)))
        {
            foreach (ProcessRef node in layout.ReplicasOf(key))
            {
                if (!_entriesByNode[node].TryAdd(key, value) && full.Add(node) && full.Count == nodes.Count)
                {
                    return;
                }
            }
        }
    }

    /// <summary>Fills a node's table, the least read key first. Does nothing after the node's first start.</summary>
    public void Fill(ProcessRef node, CacheTable table, SimTime now)
    {
        if (_entriesByNode.Remove(node, out NodeEntries? entries))
        {
            while (entries.Stack.TryPop(out (string Key, Value Value) entry))
            {
                table.Warm(entry.Key, entry.Value, now);
            }
        }
    }

    private sealed class NodeEntries(CacheOptions options)
    {
        private long _sizeBytes;

        public Stack<(string Key, Value Value)> Stack { get; } = new();

        public bool TryAdd(string key, Value value)
        {
            _sizeBytes += CacheTable.SizeOf(options, key, value);
            if (Stack.Count == options.Entries || _sizeBytes > options.Memory?.Bytes)
            {
                return false;
            }

            Stack.Push((key, value));
            return true;
        }
    }
}
