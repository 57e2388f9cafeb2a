using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;
using Simulation.Scenarios.Auditing;

namespace Simulation.Scenarios.Running;

/// <summary>Decides what becomes of the writes that write-behind caches acknowledged and did not flush.</summary>
internal static class PendingFlushes
{
    /// <summary>Sets <see cref="GroundTruth.Buffered"/> and <see cref="WorkloadRecord.DroppedWrites"/>.</summary>
    /// <param name="stores">The audited stores, which include those that no workload calls directly.</param>
    /// <param name="outages">The outages of all nodes during the run.</param>
    public static void Resolve(
        IReadOnlyList<WorkloadRecord> records,
        FlowGraph graph,
        IEnumerable<FlowNode> stores,
        IReadOnlyList<NodeOutage> outages
    )
    {
        foreach (WorkloadRecord record in records)
        {
            if (record.Truth is { Buffers.Count: > 0 } store)
            {
                record.DroppedWrites = Resolve(store, store.Buffers, record.Replicas, outages);
            }
        }

        foreach (FlowNode store in stores)
        {
            WriteBuffer[] upstream = [.. BuffersBefore(store, graph)];
            store.UnflushedWrites =
            [
                .. from buffer in upstream
                from write in buffer.Writes
                where buffer.FlushesKey(write.Value)
                select (graph.Find(buffer.Component)!, write.Key),
            ];
            WriteBuffer[] buffers = [.. store.Truth.Buffers, .. upstream];
            Dictionary<int, NodeOutage> dropped = Resolve(store.Truth, buffers, store.Replicas, outages);
            store.LostBuffer = (
                from buffer in buffers
                from write in buffer.Writes.Keys
                let outage = dropped.GetValueOrDefault(write)
                where outage?.Node == buffer.Node
                orderby outage.Start
                select ((WriteBuffer, NodeOutage)?)(buffer, outage)
            ).FirstOrDefault();
        }
    }

    /// <summary>
    /// Returns the buffers whose writes may flow to a store. A cache lists them only in the ground truth that it
    /// serves, which is another store's if a gateway or a derived store is in between.
    /// </summary>
    private static IEnumerable<WriteBuffer> BuffersBefore(FlowNode store, FlowGraph graph) =>
        from cache in graph.Nodes
        from buffer in cache.Deployed.Truth.Buffers
        where buffer.Component == cache.Name && cache.Behind().Contains(store)
        select buffer with
        {
            FlushesKey = key => cache.RequiredStores(key).Contains(store),
        };

    /// <summary>Records the writes that are still buffered. Returns the outage that dropped each other one.</summary>
    private static Dictionary<int, NodeOutage> Resolve(
        GroundTruth store,
        IReadOnlyList<WriteBuffer> buffers,
        IReadOnlyList<int> allReplicas,
        IReadOnlyList<NodeOutage> outages
    )
    {
        var lostNodes = outages.Where(outage => outage.IsPermanent).ToDictionary(outage => outage.Node);
        List<int> kept = [];
        Dictionary<int, NodeOutage> dropped = [];
        foreach (WriteBuffer buffer in buffers)
        {
            bool survives = buffer.IsAlive() && !lostNodes.ContainsKey(buffer.Node);
            NodeOutage? fatal = survives ? null : OutageThatEnded(buffer, outages, buffers);
            foreach (
                (int write, string key) in buffer
                    .Writes.Where(entry => buffer.FlushesKey(entry.Value))
                    .OrderBy(entry => entry.Key)
            )
            {
                IReadOnlyList<int> replicas = store.HomesOf?.Invoke(key) ?? allReplicas;
                if (fatal is not null)
                {
                    dropped[write] = fatal;
                }
                else if (replicas.Count > 0 && replicas.All(lostNodes.ContainsKey))
                {
                    dropped[write] = replicas.Select(node => lostNodes[node]).MaxBy(outage => outage.Start)!;
                }
                else if (survives)
                {
                    kept.Add(write);
                }
            }
        }

        store.Buffered = [.. kept.Distinct()];
        return dropped;
    }

    /// <summary>
    /// Returns the last outage before the node restarted. Earlier outages only paused the node.
    /// </summary>
    private static NodeOutage? OutageThatEnded(
        WriteBuffer buffer,
        IReadOnlyList<NodeOutage> outages,
        IReadOnlyList<WriteBuffer> buffers
    )
    {
        SimTime replaced = buffers
            .FirstOrDefault(next => next.Node == buffer.Node && next.Started > buffer.Started)
            ?.Started
            ?? SimTime.MaxValue;
        return outages.LastOrDefault(outage => outage.Node == buffer.Node && outage.Start <= replaced);
    }
}
