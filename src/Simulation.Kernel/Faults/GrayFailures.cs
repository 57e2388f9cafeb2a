using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>lossy-nic</c> fault.</summary>
internal sealed record LossyNicOptions : NetworkTarget
{
    [Option("The percentage of messages that the network card drops.", Min = "0%", Max = "100%")]
    public required Ratio Loss { get; init; }
}

/// <summary>The options of the <c>one-way-slow</c> fault.</summary>
internal sealed record OneWaySlowOptions : NetworkTarget
{
    [Option("The latency added to each outgoing message. Incoming messages are not delayed.")]
    public required Distribution Add { get; init; }
}

/// <summary>Gray failures: faults that health checks miss because the node still responds.</summary>
/// <remarks>
/// Source: Huang et al., "Gray Failure: The Achilles' Heel of Cloud-Scale Systems", HotOS 2017.
/// </remarks>
internal static class GrayFailures
{
    /// <summary>The catalogue entry for a network card that drops packets.</summary>
    public static FaultKind LossyNic { get; } =
        FaultKind.Define<LossyNicOptions>(
            "lossy-nic",
            "Makes the network cards of the selected nodes drop a percentage of incoming and "
                + "outgoing messages.",
            options => Create(options)
        ) with
        {
            Class = FaultClass.Gray,
            Swarm = new(draw => draw.Percent("loss", 1, 20).AtOneNode()),
        };

    /// <summary>The catalogue entry for a node whose outgoing messages are delayed.</summary>
    public static FaultKind OneWaySlow { get; } =
        FaultKind.Define<OneWaySlowOptions>(
            "one-way-slow",
            "Delays the outgoing messages of the selected nodes, but not their incoming messages.",
            options => Create(options)
        ) with
        {
            Class = FaultClass.Gray,
            Swarm = new(draw => draw.Milliseconds("add", 10, 300).AtOneNode()),
        };

    private static PacketLoss Create(LossyNicOptions options) =>
        new(WithTarget(new PacketLossOptions { Loss = options.Loss }, options));

    private static AddedLatency Create(OneWaySlowOptions options) =>
        new(
            WithTarget(new AddedLatencyOptions { Add = options.Add }, options) with
            {
                Direction = Direction.From,
            }
        );

    private static T WithTarget<T>(T fault, NetworkTarget target)
        where T : NetworkTarget =>
        (T)(
            (NetworkTarget)fault with
            {
                Nodes = target.Nodes,
                Regions = target.Regions,
                Zones = target.Zones,
                Clouds = target.Clouds,
                Shards = target.Shards,
                Roles = target.Roles,
                HasLiteralRoles = target.HasLiteralRoles,
                Mode = target.Mode,
                Value = target.Value,
                Percent = target.Percent,
                Link = target.Link,
                Links = target.Links,
                Direction = target.Direction,
            }
        );
}
