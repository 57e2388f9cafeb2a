namespace Simulation.Cli.Learning;

/// <summary>The lessons of <c>simlab learn</c>, ordered so that each builds only on earlier ones.</summary>
internal static class Course
{
    public static IReadOnlyList<Lesson> Lessons { get; } =
    [
        new(
            "hello-partition",
            "Availability or consistency",
            "Both protocols keep serving during a network partition, and nothing is lost once it heals.",
            "Availability and concurrent overwrites. Raft is unavailable in the smaller region and loses no writes. "
                + "Multi-leader replication serves both regions and loses acknowledged writes. Each FAIL line shows "
                + "an operation that violates an expectation.",
            "Quorum replication needs two of a key's three replicas. Which region can it serve?",
            "protocol=quorum"
        ),
        new(
            "consistency-under-partition",
            "Four protocols in a partition",
            "A store can serve both sides of a partition and still behave like a single copy.",
            "The rows 'served in the cut' and 'linearizable check'. Raft and quorum replication stay linearizable, and "
                + "serve only the region that has the majority. The other two serve both regions, and then lose or "
                + "overwrite acknowledged writes.",
            "Shorten the partition. Which protocols lose fewer writes, and which still lose none?",
            "cut=5s"
        ),
        new(
            "crash-and-recover",
            "Raft leader failover",
            "Writes acknowledged just before the leader loses power are lost.",
            "No writes are lost, because a majority synced each write to disk before it was acknowledged. The store "
                + "is unavailable for about one election timeout, not for the 5 s that the node is down.",
            "With other seeds, the crash hits other steps of the protocol. The expectations should hold for all."
        )
        {
            CustomFollowUpCommand = "simlab sweep scenarios/crash-and-recover.yaml --seeds 1..50",
        },
        new(
            "consistency-ladder",
            "Consistency levels",
            "Eventual consistency is slightly stale, and all other levels behave about the same.",
            "Read the 'observed' column from top to bottom, next to latency and availability. Weaker levels give up "
                + "guarantees for speed or for availability during faults. The checker names the anomalies that it "
                + "found at each level.",
            "Run only the session level. Which ordering guarantees do its clients keep?",
            "level=session"
        ),
        new(
            "isolation-ladder",
            "Transaction isolation levels",
            "Snapshot isolation is as safe as serializable isolation.",
            "The anomalies column. Snapshot isolation allows write skew (G2-item), and read committed allows lost "
                + "updates. Also compare p50 latency: snapshot isolation is faster because its reads take no locks.",
            "Run only the strictest level. How many transactions does it abort under the same load?",
            "isolation=strict-serializable"
        ),
        new(
            "clock-skew-breaks-leases",
            "Leader leases and clock drift",
            "A slow clock cannot make a Raft store return stale data.",
            "With a clock that is 5% slow, lease reads are linearizable. With a clock that is 90% slow, the old "
                + "leader still trusts its lease after a new leader is elected, and it serves stale reads.",
            "Use ReadIndex, which confirms leadership with a majority, with the slowest clock. What does it cost?",
            "reads=read-index",
            "drift=-900000"
        ),
        new(
            "cache-stampede",
            "Cache stampedes",
            "A cache with a high hit ratio always protects the database from overload.",
            "The hottest shard's queue when the hot key expires. Without a defence, all readers miss at once and "
                + "query the same shard. Compare availability and p99 latency with those of the three defences.",
            "Run only single-flight, then open its report and look at the timeline.",
            "defence=single-flight"
        ),
        new(
            "metastable-retry-storm",
            "Retry storms and metastable failure",
            "An overloaded service recovers by itself when the load spike ends.",
            "Availability after the spike. Without a retry budget it stays near zero, although nothing is broken and "
                + "new requests need only 60% of the capacity. With a retry budget, the service recovers.",
            "Run only the design with a retry budget. How long does it take to recover?",
            "budget=10%"
        ),
        new(
            "multi-cloud-failover",
            "Multi-cloud failover",
            "Health checks that run five times as often make failover five times as fast.",
            "The recovery table (-v). Checking every 2 s instead of every 10 s shortens the recovery time (RTO) by "
                + "less than half, because clients cache DNS records for 30 s. Data loss (RPO) depends on the "
                + "replication mode.",
            "Replicate each write synchronously to the other cloud. How much latency does that add?",
            "replication=sync"
        ),
        new(
            "dr-strategies",
            "Disaster recovery strategies",
            "The cheaper disaster recovery strategies all recover in about the same time.",
            "Compare RPO, RTO and monthly cost. The recovery table (-v) splits the RTO into phases, so you can see "
                + "how much is spent on human decisions and how much on starting machines.",
            "Repeat the outage with five seeds to get confidence intervals and see which differences are significant."
        )
        {
            CustomFollowUpCommand = "simlab compare scenarios/dr-strategies.yaml --baseline warm-standby",
        },
        new(
            "hot-shard",
            "Sharding and hot keys",
            "Splitting an overloaded shard always relieves it.",
            "The rejected requests of each design. Range partitioning puts four adjacent hot keys on one shard, "
                + "which rejects requests until it is split. Hash partitioning spreads those keys from the start. "
                + "Neither helps if the load goes to a single key.",
            "Run only hash partitioning. Which design still rejects requests?",
            "partition=hash"
        ),
    ];
}
