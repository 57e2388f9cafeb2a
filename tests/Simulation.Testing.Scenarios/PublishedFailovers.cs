namespace Simulation.Testing;

/// <summary>The outages that vendors publish for a failover, in seconds. Each product's model names its source.</summary>
public static class PublishedFailovers
{
    public static OrderedDictionary<string, (double Min, double Max)> ByProduct { get; } =
        new(StringComparer.Ordinal)
        {
            ["rds-multi-az"] = (60, 120),
            ["rds-multi-az-cluster"] = (0, 35),
            ["aurora"] = (0, 60),
            ["kubernetes-eviction"] = (700, 750),
            ["redis-sentinel"] = (30, 40),
            ["etcd"] = (0.9, 4),
            ["patroni"] = (20, 40),

            // The vendor's 12 s leave out the wait for a silent primary. A recording has 22.6 s.
            ["mongodb"] = (8, 40),
        };
}
