using Simulation.Components.Products;
using static Simulation.Catalogue.Products.Settings;
using static Simulation.Components.Products.ModelGap;

namespace Simulation.Catalogue.Products;

/// <summary>The settings of the DNS services and caches in front of a system.</summary>
internal static class EdgeProducts
{
    /// <summary>Source: <c>HealthCheckConfig</c> in the Amazon Route 53 API Reference.</summary>
    public static Product Route53 { get; } =
        new(
            "Route 53",
            ["route53", "route-53"],
            """
            topology:
              regions: {east: {nodes: [n1]}, west: {nodes: [n2, n3]}}
              links: [{between: [east, west], latency: 30ms}]
            components:
              api: {kind: service}
              # Failover records, the primary first.
              dns:
                kind: traffic-router
                target: api
                order: [east, west]
                dns-ttl: 60s
                health: {RequestInterval: 30, unhealthy-after: 3, healthy-after: 3, timeout: 4s}
            workload:
              - {name: users, target: dns, rate: 100/s}
            """,
            [
                .. WithOptionPrefix(
                    "traffic-router health",
                    [
                        Equivalent("RequestInterval", "every", "s"),
                        Approximate(
                            "FailureThreshold",
                            "unhealthy-after",
                            "it applies in both directions; write 'health: {unhealthy-after: 3, healthy-after: 3}'"
                        ),
                        .. NotModelled("HealthThreshold", "InsufficientDataHealthStatus"),
                    ]
                ),
            ]
        )
        {
            Gaps =
            [
                Approximation(
                    "Each name server decides from its own checks. Route 53 combines checkers in many locations."
                ),
                Approximation(
                    "A check has one timeout. Route 53 has one for the connection and one for the response."
                ),
            ],
        };

    /// <summary>Source: memcached(1) and <c>memcached --help</c>.</summary>
    public static Product Memcached { get; } =
        new(
            "memcached",
            ["memcached"],
            """
            components:
              db: {product: mysql-orchestrator}
              # Clients hash each key to one server, and the servers do not replicate.
              front: {kind: cache, of: db, nodes: 3, memory: 64MiB, evict: lru, ttl: 5m}
            workload:
              - {name: users, target: front, rate: 100/s}
            """,
            [
                .. WithOptionPrefix(
                    "cache",
                    [
                        Approximate(
                            "memory-limit",
                            "memory",
                            "write the size with a unit, such as 'memory: 64MiB'"
                        ),
                        .. NotModelled("conn-limit", "disable-evictions"),
                    ]
                ),
            ]
        )
        {
            Gaps =
            [
                Approximation(
                    "Slab classes. All entries share one LRU list, and no memory is lost to chunk sizes."
                ),
            ],
        };
}
