using Simulation.Components;

namespace Simulation.Stores.Quorum;

/// <summary>Sends the result of a read to the owners that returned stale versions.</summary>
internal sealed class ReadRepair(IProcessContext context, QuorumPeers peers)
{
    /// <summary>Repairs the stale owners of a key.</summary>
    /// <param name="read">The finished read.</param>
    /// <param name="found">The merged versions from all replies.</param>
    /// <param name="omitted">A version that the caller sends itself, with all shards if it is one, or null.</param>
    /// <returns>The stale owners.</returns>
    public List<int> Repair(QuorumRequest read, KeyVersion[] found, KeyVersion? omitted = null)
    {
        string key = read.Request.Key;
        List<int> stale = [];
        foreach ((int replica, KeyVersion[] versions) in read.Replies)
        {
            if (Siblings.AreEqual(versions, found) || !peers.OwnersOf(key).Contains(replica))
            {
                continue;
            }

            stale.Add(replica);
            foreach (
                KeyVersion version in found.Where(version =>
                    omitted is not { IsCounterShard: true } && !ReferenceEquals(version, omitted)
                )
            )
            {
                peers.Send(replica, new Put(0, new StoredVersion(key, version), -1));
            }
        }

        if (stale.Count > 0)
        {
            context.World.Metrics.Counter("store.read-repairs").Add(stale.Count);
            context.Announce(QuorumStore.ReadRepaired, $"{key} on {stale.Count}");
        }

        return stale;
    }
}
