using Simulation.Components.Products;
using static Simulation.Catalogue.Products.Settings;
using static Simulation.Components.Products.ModelGap;

namespace Simulation.Catalogue.Products;

/// <summary>The settings of event stores.</summary>
internal static class EventStoreProducts
{
    public static Product Kurrent { get; } =
        new(
            "KurrentDB",
            ["kurrentdb", "kurrent", "eventstoredb"],
            """
            components:
              orders: {kind: event-store, ClusterSize: 3}
              list: {kind: kv-store, protocol: raft}
              view: {kind: derived-store, source: orders, sink: list, by: events}
            workload:
              - {name: shop, target: view, rate: 50/s}
            """,
            [
                .. WithOptionPrefix(
                    "event-store",
                    [
                        Equivalent("ClusterSize", "replicas"),
                        Equivalent("ReplicationHeartbeatInterval", "heartbeat", "ms"),
                        .. NotModelled("ReplicationHeartbeatTimeout", "GossipIntervalMs", "NodePriority"),
                    ]
                ),
            ]
        )
        {
            Version = "25",
            Gaps =
            [
                Approximation(
                    "Raft replaces gossip and elections. A leader does not resign before a restart, so appends wait "
                        + "for an election."
                ),
                Approximation(
                    "A projection is one client that polls from its checkpoint. Persistent subscriptions and "
                        + "server-side projections are not modelled."
                ),
                Approximation(
                    "A projection saves no checkpoint when it shuts down, so it repeats the events since its "
                        + "last one."
                ),
                Approximation(
                    "A node starts without rebuilding its index. Scavenging and resizing are not modelled."
                ),
            ],
        };
}
