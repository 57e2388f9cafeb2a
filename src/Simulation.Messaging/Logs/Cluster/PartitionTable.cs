using System.Collections;

namespace Simulation.Messaging.Logs.Cluster;

/// <summary>
/// An immutable list of partition states. Successive versions share their unchanged chunks, so changing one
/// partition, or finding the changed ones, does not visit every partition.
/// </summary>
internal sealed class PartitionTable : IReadOnlyList<PartitionState>
{
    private const int ChunkLength = 128;

    private readonly PartitionState[][] _chunks;

    public PartitionTable(IEnumerable<PartitionState> states)
    {
        _chunks = [.. states.Chunk(ChunkLength)];
        Count = _chunks.Sum(chunk => chunk.Length);
    }

    private PartitionTable(PartitionState[][] chunks, int count)
    {
        _chunks = chunks;
        Count = count;
    }

    /// <inheritdoc/>
    public int Count { get; }

    /// <inheritdoc/>
    public PartitionState this[int index] => _chunks[index / ChunkLength][index % ChunkLength];

    /// <inheritdoc/>
    public override string ToString() => Count == 1 ? "1 partition" : $"{Count} partitions";

    /// <summary>Returns a copy in which one partition has a new state.</summary>
    public PartitionTable With(int partition, PartitionState state)
    {
        PartitionState[][] chunks = [.. _chunks];
        PartitionState[] chunk = [.. chunks[partition / ChunkLength]];
        chunk[partition % ChunkLength] = state;
        chunks[partition / ChunkLength] = chunk;
        return new PartitionTable(chunks, Count);
    }

    /// <summary>Returns the partitions whose version differs in an earlier table, in ascending order.</summary>
    public IEnumerable<int> ChangedSince(PartitionTable earlier)
    {
        for (int chunk = 0; chunk < _chunks.Length; chunk++)
        {
            PartitionState[] states = _chunks[chunk];
            PartitionState[] earlierStates = earlier._chunks[chunk];
            if (ReferenceEquals(states, earlierStates))
            {
                continue;
            }

            for (int index = 0; index < states.Length; index++)
            {
                if (states[index].Version != earlierStates[index].Version)
                {
                    yield return (chunk * ChunkLength) + index;
                }
            }
        }
    }

    /// <inheritdoc/>
    public IEnumerator<PartitionState> GetEnumerator() => _chunks.SelectMany(chunk => chunk).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
