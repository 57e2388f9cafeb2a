using Simulation.Components.Stores;
using Simulation.Kernel.Options;
using Simulation.Kernel.Topologies;

namespace Simulation.DataTier.Caches;

/// <summary>Describes a cache for the setup of reports.</summary>
internal static class CacheFacts
{
    public static IEnumerable<SetupFact> Of(CacheOptions options) =>
        [
            SetupFact.Instances("node", "nodes"),
            SetupFact.Count(
                FactTopic.Replication,
                "replicas",
                options.Replicas,
                "copy of an entry",
                "copies of an entry"
            ),
            .. OfContents(options),
            .. OfSpeed(options),
        ];

    private static IEnumerable<SetupFact> OfContents(CacheOptions options)
    {
        yield return SetupFact.Text(FactTopic.Limit, "pattern", KebabCase.Of(options.Pattern.ToString()));
        if (options.Ttl is { } ttl)
        {
            yield return SetupFact.Time("ttl", ttl, " ttl");
        }

        if (options.Memory is { } memory)
        {
            yield return SetupFact.Text(FactTopic.Limit, "memory", memory.ToString(), after: " per node");
        }

        if (options.Entries < int.MaxValue)
        {
            yield return SetupFact.Count(
                FactTopic.Limit,
                "entries",
                options.Entries,
                "entry per node",
                "entries per node"
            ) with
            {
                KeysMax = options.Entries,
            };
        }
    }

    private static IEnumerable<SetupFact> OfSpeed(CacheOptions options) =>
        ((ICpuOptions)options).CpuPlan?.Facts()
        ??
        [
            options.ServiceTime is { } time
                ? SetupFact.Time("service-time", time, " a message")
                : SetupFact.UnlimitedCpu,
        ];
}
