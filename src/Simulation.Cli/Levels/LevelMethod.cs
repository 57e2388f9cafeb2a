namespace Simulation.Cli.Levels;

/// <summary>Describes how <c>bench models</c> measures the levels.</summary>
internal static class LevelMethod
{
    private const string Load =
        "Raft batches, and every node has four clients. A shard has 1,000 keys, and a transaction has one to three "
        + "steps.";

    /// <summary>Returns the paragraphs.</summary>
    public static IEnumerable<string> Describe()
    {
        yield return "Replicas are assigned to the regions in turn, or to the zones of a single region. Across "
            + "regions, local-quorum has three in each. Quorum stores read from the nearest replicas, and the last "
            + "writer wins.";
        yield return $"For the costs, each location sends {LevelCost.RatePerSite} operations/s for "
            + $"{LevelCost.Seconds} s to {LevelCost.KeyCount} keys with 1 KiB values, half of them reads. A disk sync "
            + "takes 1 ms. Raft has etcd's timers and sends each write at once. Traffic includes heartbeats and "
            + "repairs.";
        yield return "For capacity, the store has the setting 'cpu'. A replica pays 30% of an operation's cost "
            + "to receive it and 10% to send it. In a quorum store, it pays all of a write's cost and 40% of a "
            + $"read's. The costs are about 15 times PostgreSQL's, so compare the ratios. {Load}";
        yield return "Each further column differs from '95% reads' in one setting, and each shard adds its own "
            + "nodes. With one replica down, the last replica is lost before the load starts, and the others "
            + "share the clients evenly. Writes that need all replicas then fail at any load.";

        yield return "The search is that of 'simlab compare'. A rate is sustained if no queue keeps growing, 99% of "
            + $"the operations get a reply, and p99 latency is at most {ThroughputSearch.LatencyMax}.";
        yield return "A replica has one read index request in flight, as in etcd, so a linearizable read may first "
            + "wait for the previous request. That request costs no CPU time"
            + ", which favors these reads: etcd publishes 76% of the local read rate for them. "
            + "'simlab validate-real real-etcd-reads' measures that ratio.";
        yield return "A quorum store's clients do not know where a key is, so with shards its coordinators forward "
            + "more requests. The clients of the other consistency levels go directly to the key's shard.";
        yield return "Across shards, strict-serializable, serializable and repeatable-read also prepare the "
            + "shards that a transaction only read. A prepare record is assumed to cost a write, so a second "
            + "shard gains them nothing.";

        yield return "Lost writes include concurrent overwrites, which need no fault ('simlab explain lost-writes').";
        yield return "Costs are means over the seeds, and capacities are medians with the largest deviation of any "
            + "seed. Values within 5% count as tied. costs.csv and capacity.csv have each seed's values. points.csv "
            + "has the first seed's runs without shards, including one at half load in which three replicas fail in "
            + "turn. bottlenecks.csv adds the runs with a replica down, the scaling, the formulas and the bottlenecks.";
    }
}
