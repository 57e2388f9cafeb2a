using Akka.Actor;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.Stores.Faults;

/// <summary>
/// Options for <c>inject: forced-split-brain</c>, which select the nodes whose leader is isolated.
/// </summary>
internal sealed record ForcedSplitBrainOptions : NodeTarget;

/// <summary>
/// Creates a split brain. Cuts a leader off from the other replicas of its group and its arbiter, but not from
/// its clients,
/// and immediately promotes another replica. If the selected nodes host several leaders, one is chosen at
/// random. Without any leader, it promotes a standby of each group that waits for an operator.
/// </summary>
/// <remarks>
/// Source: the failovers of Redis Sentinel and of Orchestrator that promoted a second primary while clients
/// still reached the first, as in GitHub's report of October 2018.
/// </remarks>
internal sealed class ForcedSplitBrain(ForcedSplitBrainOptions options) : Fault
{
    private IsolateLeaderRule? _rule;
    private LeaderMoves? _promotion;
    private Promote? _byHand;
    private IReadOnlyList<FaultedLink> _links = [];
    private string _targetLabel = "nobody";

    /// <summary>The catalogue entry.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<ForcedSplitBrainOptions>(
            "forced-split-brain",
            "Cuts a leader off from its replicas, but not from its clients, and force-promotes "
                + "another replica.",
            options => new ForcedSplitBrain(options)
        ) with
        {
            Class = FaultClass.Store,
            Requires = StoreAbilities.ForcedPromotion,
            Swarm = new(draw => draw),
        };

    /// <inheritdoc/>
    public override string Target => _targetLabel;

    /// <inheritdoc/>
    public override IReadOnlyList<FaultedLink> LinksIn(World world) => _links;

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        World world = context.World;
        ProcessRef[] replicated =
        [
            .. world.Processes.Where(process =>
                world.Roles.IsLeading(process) && OtherReplicas(world, process).Length > 0
            ),
        ];
        (_rule, _links) = (null, []);
        if (
            !options.FindMatches(world).Intersect(replicated.Select(leader => leader.Node)).Any()
            && TryPromoteByHand(context)
        )
        {
            return;
        }

        IReadOnlyList<Node> nodes = options.SelectNodes(
            context,
            new NodeRequirement(
                node => replicated.Any(process => process.Node == node),
                "no leader with a running replica was on",
                "select the leader of a Raft or primary-backup group, after its election"
            )
        );
        ProcessRef[] leaders = [.. replicated.Where(process => nodes.Contains(process.Node))];
        context.Activation.HitNodes([]);
        if (leaders.Length == 0)
        {
            return;
        }

        ProcessRef leader = leaders[context.Random.NextBelow(leaders.Length)];
        ProcessRef[] others = OtherReplicas(world, leader);
        ProcessRef second = others[context.Random.NextBelow(others.Length)];
        _targetLabel = $"{leader.Name} | {second.Name}";
        context.Activation.HitNodes([leader.Node, second.Node]);
        second.Tell(new TakeOver(), ActorRefs.NoSender);

        // Clients still reach the leader.
        FaultEffect.Tally cutOff = context.Effect.Of("leader cut off", "leaders cut off");
        cutOff.IsPartial = true;
        cutOff.Add();
        TrackPromotion(context, second);
        ProcessRef[] cut =
        [
            .. others,
            .. world.Installed<PrimaryBackupGroup>(leader.GroupName)?.Arbiter?.Members ?? [],
            .. (leader.CurrentProcess as IPromotableReplica)?.Arbiters ?? [],
        ];
        _links =
        [
            new FaultedLink(
                [leader.Node],
                [.. cut.Select(other => other.Node).Where(node => node != leader.Node).Distinct()]
            ),
        ];
        _rule = new IsolateLeaderRule(leader, cut, context.Effect);
        world.Network.AddRule(_rule);
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context)
    {
        _promotion?.Stop();
        _byHand?.Heal(context);
        if (_rule is not null)
        {
            context.World.Network.RemoveRule(_rule);
        }
    }

    private bool TryPromoteByHand(FaultContext context)
    {
        World world = context.World;
        bool Waits(ProcessRef process) =>
            world.Installed<PrimaryBackupGroup>(process.GroupName) is { IsPromotedByHand: true } group
            && !group.Replicas.Any(world.Roles.IsLeading);

        if (!options.FindMatches(world).SelectMany(node => node.Processes).Any(Waits))
        {
            return false;
        }

        _byHand = new Promote(new PromoteFaultOptions());
        _byHand.PromoteAmong(
            [.. options.SelectNodes(context).SelectMany(node => node.Processes).Where(Waits)],
            context
        );
        _targetLabel = _byHand.Target;
        return true;
    }

    /// <summary>Counts the promotion once the replica leads. It may ignore the request, or lose its election.</summary>
    private void TrackPromotion(FaultContext context, ProcessRef replica)
    {
        LeaderMoves promotion = _promotion = new(
            context.World.Roles,
            context.Effect.Of("replica promoted", "replicas promoted"),
            change => change.Partition is null && ReferenceEquals(change.Process, replica)
        );
        FaultShortfall? withoutPromotion = replica.CurrentProcess switch
        {
            // A Raft replica always campaigns. If it loses, the protocol has withstood the fault.
            ReplicatedProcess => null,
            PrimaryBackupWitness => FaultShortfall.ByChance,
            PrimaryBackupReplica or IPromotableReplica => new(
                $"{replica.Name} was not promoted before the fault ended",
                "increase 'for'"
            ),
            _ => new(
                $"{replica.Name} cannot be promoted by force",
                "inject 'partition', or use a Raft or primary-backup store"
            ),
        };
        context.Activation.TrackAction(_ => promotion.HasMoved ? null : withoutPromotion);
    }

    /// <summary>
    /// Returns the other processes in the leader's group that have a role and whose node is up.
    /// </summary>
    private static ProcessRef[] OtherReplicas(World world, ProcessRef leader) =>
        [
            .. world.Processes.Where(process =>
                !ReferenceEquals(process, leader)
                && string.Equals(process.GroupName, leader.GroupName, StringComparison.Ordinal)
                && process.Node.State == NodeState.Up
                && world.Roles.Of(process).Length > 0
            ),
        ];

    private sealed class IsolateLeaderRule(ProcessRef leader, ProcessRef[] others, FaultEffect effect)
        : PacketRule
    {
        private readonly FaultEffect.Tally _droppedMessages = effect.Of(
            "message dropped",
            "messages dropped"
        );

        public override bool Blocks(in Packet packet) =>
            (ReferenceEquals(packet.Source, leader) && others.Contains(packet.Target))
            || (ReferenceEquals(packet.Target, leader) && others.Contains(packet.Source));

        public override PacketFate Decide(in Packet packet)
        {
            if (!Blocks(packet))
            {
                return PacketFate.Pass;
            }

            _droppedMessages.Add();
            return PacketFate.Drop("split brain");
        }
    }
}
