using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>region-isolated</c> fault.</summary>
internal sealed record RegionIsolatedOptions
{
    [Option("The region to isolate.", Names = NameKind.Region)]
    public required string Region { get; init; }

    [Option(
        "Whether clients are isolated too. With 'struck', clients in the region can reach only that "
            + "region. With 'spared', clients can reach all regions."
    )]
    public ClientFate Clients { get; init; }
}

/// <summary>A fault that disconnects a region from all others while its nodes keep running.</summary>
internal sealed class RegionIsolated(RegionIsolatedOptions options) : Fault
{
    private IsolationRule? _rule;

    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<RegionIsolatedOptions>(
            "region-isolated",
            "Disconnects a region, including its clients, from all other regions. Traffic within the "
                + "region is not affected.",
            options => new RegionIsolated(options)
        ) with
        {
            Class = FaultClass.Place,
            Swarm = new(draw => draw.AtARegion("region")) { RegionsMin = 2 },
        };

    /// <inheritdoc/>
    public override string Target => options.Region;

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        context.Activation.HitSides([
            [options.Region],
        ]);
        _rule = new IsolationRule(options, context);
        context.World.Network.AddRule(_rule);
        context.Activation.Require(() =>
            LinksIn(context.World)[0].ConnectsProcesses()
                ? null
                : new(
                    $"no process runs on one side of the border of '{options.Region}'",
                    "place components or clients both inside and outside the region"
                )
        );
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context) => context.World.Network.RemoveRule(_rule!);

    /// <inheritdoc/>
    public override IReadOnlyList<FaultedLink> LinksIn(World world)
    {
        ILookup<bool, Node> byIsInside = world
            .Topology.Nodes.Where(node => !node.IsClient || options.Clients != ClientFate.Spared)
            .ToLookup(node => node.IsIn(options.Region));
        return [new FaultedLink([.. byIsInside[true]], [.. byIsInside[false]])];
    }

    private sealed class IsolationRule(RegionIsolatedOptions options, FaultContext context) : PacketRule
    {
        private readonly FaultEffect.Tally _droppedTally = context.Effect.Of(
            "message dropped",
            "messages dropped"
        );

        public override bool Blocks(in Packet packet)
        {
            bool crosses = IsInside(packet.Source.Node) != IsInside(packet.Target.Node);
            bool isSpared =
                options.Clients == ClientFate.Spared
                && (packet.Source.Node.IsClient || packet.Target.Node.IsClient);
            return crosses && !isSpared;
        }

        public override PacketFate Decide(in Packet packet)
        {
            if (!Blocks(packet))
            {
                return PacketFate.Pass;
            }

            _droppedTally.Add();
            return PacketFate.Drop("region isolated");
        }

        private bool IsInside(Node node) => node.IsIn(options.Region);
    }
}
