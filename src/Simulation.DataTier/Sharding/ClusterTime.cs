using Simulation.Components.Stores;

namespace Simulation.DataTier.Sharding;

/// <summary>
/// Orders the log positions of all shards in one logical time, so that a session that has seen a write also sees what
/// that write depends on, in any shard.
/// </summary>
/// <remarks>
/// An instant is the latest position of each shard that any reply has carried. A writer knows only positions from
/// earlier replies, so the first instant that covers its write covers those too. Source: MongoDB's driver specification
/// "Causal Consistency", for afterClusterTime. A real idle shard also needs a no-op write to reach that time.
/// </remarks>
internal sealed class ClusterTime
{
    /// <summary>The instants that a shard keeps at least. An older position gets the oldest, which is safe.</summary>
    private const int KeptInstants = 10_000;

    /// <summary>The instants at which each shard's position advanced, oldest first.</summary>
    private readonly Dictionary<int, List<ShardTokens>> _instantsByShard = [];
    private ShardTokens _now = new([]);

    /// <summary>Advances a session's other shards to the time of the position that one shard has returned.</summary>
    public SessionToken Advance(ShardTokens session, int shard)
    {
        SessionToken position = session.Tokens[shard]!;
        if (!_instantsByShard.TryGetValue(shard, out List<ShardTokens>? instants))
        {
            _instantsByShard.Add(shard, instants = []);
        }

        if (!Covers(_now, shard, position))
        {
            _now = (ShardTokens)_now.Merge(ShardTokens.With(null, shard, position, session.MapEpoch));
            instants.RemoveRange(0, instants.Count == 2 * KeptInstants ? KeptInstants : 0);
            instants.Add(_now);
        }

        (int low, int high) = (0, instants.Count - 1);
        while (low < high)
        {
            int middle = (low + high) / 2;
            (low, high) = Covers(instants[middle], shard, position) ? (low, middle) : (middle + 1, high);
        }

        return session.Merge(ShardTokens.With(instants[low], shard, position, instants[low].MapEpoch));
    }

    private static bool Covers(ShardTokens instant, int shard, SessionToken position) =>
        ShardTokens.ForShard(instant, shard) is { } known && known.Merge(position) == known;
}
