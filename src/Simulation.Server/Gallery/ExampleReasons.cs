namespace Simulation.Server.Gallery;

/// <summary>
/// The <i>Why</i> of those recorded runs whose most serious harm is not what their example asks about.
/// </summary>
internal static class ExampleReasons
{
    public static IReadOnlyDictionary<(string Scenario, string Design), string> All { get; } =
        new Dictionary<(string, string), string>
        {
            [("cache-in-front-of-postgres", "ttl=5s")] =
                "Every entry expires within 5 s of the crash. Each read then needs PostgreSQL, which has no "
                + "primary.",
            [("cache-in-front-of-postgres", "ttl=2m")] =
                "The entries outlive the failover, so the cache serves reads without PostgreSQL. Only a key that "
                + "is not cached fails.",
            [("twilio-2013", "incident")] =
                "The master came back empty and refused writes. Billing read no balance, charged the card and "
                + "could not store the credit, so the next use charged it again.",
            [("twilio-2013", "fail-safe")] =
                "The master came back empty here too. Billing refuses a use whose balance is missing, so "
                + "requests fail and no card is charged.",
            [("twilio-2013", "promote-replica")] =
                "A replica with the balances took over, so billing charged no card. Only the writes that the cut "
                + "kept from it are lost.",
            [("dynamodb-2025", "incident")] =
                "One updater checked that its plan was the newest, and then stalled. When it resumed, it made "
                + "that plan the active one, although another had deleted it. The name then had no addresses.",
            [("dynamodb-2025", "conditional-write")] =
                "The stalled updater's write requires the active plan to be unchanged. It is refused, and the "
                + "newer plan stays.",
            [("multi-cloud-failover", "replication=async, detection=2s")] =
                "Users wait for the health checks, and for their DNS answers to expire. The standby lacked the "
                + "last writes, because the primary did not wait for it.",
            [("multi-cloud-failover", "replication=async, detection=10s")] =
                "Slower health checks add to the wait for DNS answers to expire. The standby lacked the last "
                + "writes, because the primary did not wait for it.",
            [("multi-cloud-failover", "replication=semi-sync, detection=2s")] =
                "Users wait for the health checks, and for their DNS answers to expire. Each write waited for "
                + "the other cloud, so none is lost.",
            [("multi-cloud-failover", "replication=semi-sync, detection=10s")] =
                "Slower health checks add to the wait for DNS answers to expire. Each write waited for the other "
                + "cloud, so none is lost.",
            [("multi-cloud-failover", "replication=sync, detection=10s")] =
                "Slower health checks add to the wait for DNS answers to expire. Each write waited for the other "
                + "cloud, so none is lost.",
            [("consistency-ladder", "linearizable, raft")] =
                "Each read is confirmed by the leader, so none is stale. That costs the US a trip across the "
                + "ocean, and its service during the cut.",
            [("consistency-ladder", "causal, lazy-replication")] =
                "The nearest replica answers at once, so reads are fast and can be stale. Both sides accept "
                + "writes to one key, and only one value is kept.",
            [("consistency-ladder", "eventual, multi-leader")] =
                "The nearest replica answers at once, so reads are fast and can be stale. Both sides accept "
                + "writes to one key, and only one value is kept.",
            [("throughput-limit", "eventual")] =
                "Each replica serves its own clients, so the load is shared and no server reaches its limit.",
        };
}
