using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>restart</c> fault.</summary>
internal sealed record RestartOptions : HostTarget
{
    [Option("How long a node stays down.")]
    public SimDuration Takes { get; init; } = 1.Seconds;

    [Option(DrainSummary, Min = "0s")]
    public SimDuration Drain { get; init; }

    internal const string DrainSummary =
        "How long a node drains before it stops. While draining, services finish in-flight requests, "
        + "refuse new ones and fail their health checks. Kafka brokers hand over their partitions, and "
        + "consumers finish their messages and disconnect. With 0s, the node stops as soon as its "
        + "stores have handed over their leadership, if they do that on a stop.";
}

/// <summary>A fault that gracefully stops nodes and restarts them.</summary>
internal static class Restart
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<RestartOptions>(
            "restart",
            "Gracefully stops nodes and restarts them. All their writes reach the disk.",
            options => Create(options)
        ) with
        {
            Class = FaultClass.Node,
            Swarm = new(draw => draw.Milliseconds("takes", 50, 2_000).AtOneNodeOrAll()),
        };

    private static Crash Create(RestartOptions options) =>
        new(
            options,
            new CrashBehavior(options.Takes, LosesUnsynced: false, "node restarted", "nodes restarted")
            {
                Drain = options.Drain,
                IsGraceful = true,
            }
        );
}
