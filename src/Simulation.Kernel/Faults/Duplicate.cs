using Simulation.Kernel.Networking;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>duplicate</c> fault.</summary>
internal sealed record DuplicateOptions : NetworkTarget
{
    [Option("The percentage of messages that are delivered twice.", Min = "0%", Max = "100%")]
    public required Ratio Share { get; init; }
}

/// <summary>A fault that duplicates messages.</summary>
internal sealed class Duplicate(DuplicateOptions options) : MessageFault(options)
{
    private bool _hasExemptMessages;
    private bool _hasEligibleMessages;

    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<DuplicateOptions>(
            "duplicate",
            "Delivers a percentage of the messages of the selected nodes or links twice. Client "
                + "messages are duplicated only if the client is selected, and messages within a service "
                + "mesh never are. While the fault is active, a service cannot assume that a refused write "
                + "did not happen.",
            options => new Duplicate(options)
        ) with
        {
            Class = FaultClass.Network,
            Swarm = new(draw => draw.Percent("share", 1, 30).AtOneNodeOrAll()) { Weight = 2 },
        };

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect =>
        _hasExemptMessages && !_hasEligibleMessages && options.Mode == TargetMode.All
            ? new(
                "all messages were those of clients or of a mesh, which are not duplicated",
                "inject 'duplicate-request'"
            )
            : FaultShortfall.IfRandom(options.Share);

    /// <inheritdoc/>
    protected override PacketRule CreateRule(PacketFilter filter, FaultContext context) =>
        new DuplicateRule(this, options.Share, filter, context);

    private sealed class DuplicateRule(
        Duplicate fault,
        Ratio share,
        PacketFilter filter,
        FaultContext context
    ) : PacketRule
    {
        private readonly FaultEffect.Tally _duplicatedTally = context.Effect.Of(
            "message duplicated",
            "messages duplicated"
        );

        public override PacketFate Decide(in Packet packet)
        {
            if (!filter.Matches(packet))
            {
                return PacketFate.Pass;
            }

            bool isExempt = IsDeduplicated(packet);
            fault._hasExemptMessages |= isExempt;
            fault._hasEligibleMessages |= !isExempt;
            if (!isExempt && share.Happens(context.Random))
            {
                _duplicatedTally.Add();
                if (packet.Connection is null)
                {
                    packet.Source.LastDuplicatedAt = packet.Target.LastDuplicatedAt = context.World.Loop.Now;
                }

                context.World.Network.Release(packet);
            }

            return PacketFate.Pass;
        }

        /// <summary>
        /// Returns whether the packet travels on a connection that discards duplicates, as client and mesh
        /// traffic does. These senders treat a refusal as final, which would be wrong if a duplicate were
        /// still in flight.
        /// </summary>
        private bool IsDeduplicated(in Packet packet) =>
            (packet.Source.Node.IsClient && !filter.IsTarget(packet.Source.Node))
            || (packet.Target.Node.IsClient && !filter.IsTarget(packet.Target.Node))
            || (packet.Source.IsMeshed && packet.Target.IsMeshed);
    }
}
