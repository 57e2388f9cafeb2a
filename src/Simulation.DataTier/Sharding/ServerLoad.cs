namespace Simulation.DataTier.Sharding;

/// <summary>A server's request counts per partition and per key.</summary>
internal sealed class ServerLoad
{
    private readonly Dictionary<string, long> _requestsByKey = new(StringComparer.Ordinal);
    private long[] _requestsByPartition = [];

    /// <summary>Resets the partition counts if the new map has a different number of partitions.</summary>
    public void OnMapChanged(ShardMap map)
    {
        if (map.PartitionCount != _requestsByPartition.Length)
        {
            _requestsByPartition = new long[map.PartitionCount];
        }
    }

    /// <summary>Counts a request.</summary>
    /// <param name="part">The key's partition.</param>
    /// <param name="key">The key, or null if keys are not counted.</param>
    public void RecordRequest(int part, string? key)
    {
        _requestsByPartition[part]++;
        if (key is not null)
        {
            _requestsByKey[key] = _requestsByKey.GetValueOrDefault(key) + 1;
        }
    }

    /// <summary>Builds the load report for the map controller.</summary>
    /// <param name="round">The id of the controller's survey.</param>
    public ShardingMessage.TellLoad CreateReport(long round) =>
        new(
            round,
            [.. _requestsByPartition],
            [
                .. _requestsByKey
                    .OrderBy(entry => entry.Key, StringComparer.Ordinal)
                    .Select(entry => (entry.Key, entry.Value)),
            ]
        );
}
