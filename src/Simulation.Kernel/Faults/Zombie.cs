using Simulation.Kernel.Networking;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>zombie</c> fault.</summary>
internal sealed record ZombieOptions : NetworkTarget;

/// <summary>A fault in which a node appears healthy to its peers but does not serve clients.</summary>
internal sealed class Zombie(ZombieOptions options) : MessageFault(options)
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<ZombieOptions>(
            "zombie",
            "Makes nodes ignore the requests of workloads and of components on other nodes. They keep communicating "
                + "with their peers and answering health probes, so they still appear healthy.",
            options => new Zombie(options)
        ) with
        {
            Class = FaultClass.Node,
            Swarm = new(draw => draw.AtOneNode()),
        };

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect =>
        options.Mode == TargetMode.All
            ? new(
                "no workload or component called the selected nodes",
                "select nodes that serve requests, or inject 'pause'"
            )
            : FaultShortfall.ByChance;

    /// <inheritdoc/>
    protected override PacketRule CreateRule(PacketFilter filter, FaultContext context) =>
        new DropClientTrafficRule(filter, context);

    private sealed class DropClientTrafficRule(PacketFilter filter, FaultContext context) : PacketRule
    {
        private readonly TrafficClassifier _traffic = TrafficClassifier.Of(context.World);
        private readonly FaultEffect.Tally _ignoredTally = context.Effect.Of(
            "request ignored",
            "requests ignored"
        );

        public override bool Blocks(in Packet packet) =>
            filter.Matches(packet)
            && (
                packet.Source.Node.IsClient != packet.Target.Node.IsClient
                || (
                    _traffic.CalleeOf(packet) is { } callee
                    && (filter.Links.Count > 0 || filter.IsTarget(callee.Node))
                )
            );

        public override PacketFate Decide(in Packet packet)
        {
            if (!Blocks(packet))
            {
                return PacketFate.Pass;
            }

            _ignoredTally.Add();
            return PacketFate.Drop("zombie");
        }
    }
}
