using Simulation.Kernel.Time;
using Simulation.Stores.Products;

namespace Simulation.Stores.Failover;

/// <summary>Failover presets for self-hosted systems, based on their published defaults.</summary>
internal static class SelfHostedSystems
{
    public static IReadOnlyList<FailoverPreset> All { get; } =
    [
        // The timeout starts at the last heartbeat, which may be up to 2 s before the failure.
        FailoverPreset.ViewOf(MongoDb.Model, 8.Seconds, 14.Seconds) with
        {
            OftenWithin = 12.Seconds,
        },
        FailoverPreset.ViewOf(RedisSentinel.Model, 30.Seconds, 40.Seconds),
        FailoverPreset.ViewOf(Etcd.Model, 900.Milliseconds, 4.Seconds),
        FailoverPreset.ViewOf(Patroni.Model, 20.Seconds, 40.Seconds),
    ];
}
