using System.Globalization;
using Simulation.Components.Stores.Raft;
using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;

namespace Simulation.Stores.Faults;

/// <summary>Options for <c>inject: membership-change</c>.</summary>
internal sealed record MembershipChangeOptions : IComponentTarget
{
    [Option("The Raft-based store whose membership changes.", Names = NameKind.Component)]
    public required string Component { get; init; }

    [Option("The node whose replica is removed, or 'leader'.", Default = "a random member")]
    public string? Leaves { get; init; }

    [Option(
        "The node that gets the new replica.",
        Names = NameKind.Node,
        Default = "a random node without a replica, or the node that left if there is none"
    )]
    public string? Joins { get; init; }
}

/// <summary>
/// Replaces a member of a Raft group under load. The new member catches up as a non-voter and joins, and then
/// the old member leaves. Healing the fault cancels only the steps that have not completed.
/// </summary>
/// <remarks>Source: Ongaro, "Consensus: Bridging Theory and Practice", Stanford 2014, chapter 4.</remarks>
internal sealed class MembershipChange(MembershipChangeOptions options) : Fault
{
    private MembershipPlan? _plan;
    private string _targetLabel = options.Component;

    /// <summary>The catalogue entry.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<MembershipChangeOptions>(
            "membership-change",
            "Replaces a member of a Raft group under load. The new member catches up and joins, and "
                + "the old one leaves.",
            options => new MembershipChange(options)
        ) with
        {
            Class = FaultClass.Store,
            CompletionNames = [RaftStore.MembersChanged],
            ComponentKind = KvStore.Kind.Name,
            Requires = StoreAbilities.MemberChanges,
            Swarm = new(draw => draw.AtAComponent()),
        };

    /// <inheritdoc/>
    public override string Target => _targetLabel;

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        _plan = null;
        if (RaftGroup.In(context.World, options.Component) is not { CanChange: true } group)
        {
            context.Activation.Miss(
                $"the model of '{options.Component}' cannot change its members",
                "use a Raft-based kv-store without bounded staleness"
            );
            return;
        }

        Node? leaver = ChooseLeavingNode(context, group);
        Node? joiner = options.Joins is { } name
            ? context.World.Topology.Nodes.FirstOrDefault(node => HasName(node, name))
            : ChooseSpareNode(context, group) ?? leaver;
        if (leaver is null || joiner is null)
        {
            context.Activation.Miss(
                $"no member of '{options.Component}' matched 'leaves: {options.Leaves}' at {context.World.Loop.Now}",
                "change 'leaves' or the start time"
            );
            return;
        }

        var leaving = new MemberWish(group.PlaceOn(leaver), IsJoining: false);
        var joining = new MemberWish(group.Add(joiner), IsJoining: true);
        bool hasProgress = false;
        MembershipPlan plan = _plan = new MembershipPlan(
            ReferenceEquals(leaver, joiner) ? [leaving, joining] : [joining, leaving]
        )
        {
            Fulfilled = wish =>
            {
                hasProgress = true;
                RecordEffect(context, wish);
            },
            PutOff = _ =>
            {
                hasProgress = true;
                context.Effect.Of("new member failed to catch up", "new members failed to catch up").Add();
            },
        };
        _targetLabel = string.Create(
            CultureInfo.InvariantCulture,
            $"{options.Component}: {leaver.Name} leaves, {joiner.Name} joins"
        );
        context.Activation.HitNodes(leaver == joiner ? [leaver] : [leaver, joiner]);
        context.Effect.Of("change requested", "changes requested").Add();
        group.Change(joiner, plan);
        context.Activation.TrackAction(_ =>
            !plan.IsOver ? FaultShortfall.Unfinished("the membership change")
            : hasProgress ? null
            : new("no member joined or left", "increase 'for', and keep a majority of the group running")
        );
    }

    /// <summary>Cancels the remaining steps. Completed steps are not undone.</summary>
    public override void Heal(FaultContext context) => _plan?.GiveUp();

    /// <inheritdoc/>
    internal override bool IsFinished(World world) => _plan is null or { IsOver: true };

    private void RecordEffect(FaultContext context, MemberWish wish)
    {
        if (!wish.IsJoining)
        {
            context.Effect.Of("member left", "members left").Add();
            return;
        }

        context.Effect.Of("member joined", "members joined").Add();
        MechanismLog
            .In(context.World)
            ?.Add(options.Component, "learner", Symptoms.Metrics)
            ?.Text =
                "a new member caught up as a learner before it voted, and only one member changed at a time";
    }

    private Node? ChooseLeavingNode(FaultContext context, RaftGroup group)
    {
        IReadOnlyList<Node> members = group.Homes;
        if (options.Leaves is null)
        {
            return members[context.Random.NextBelow(members.Count)];
        }

        return Roles.IsLeadingRole(options.Leaves)
            ? members.FirstOrDefault(member => HostsLeader(context.World, group, member))
            : members.FirstOrDefault(member => HasName(member, options.Leaves));
    }

    private static bool HostsLeader(World world, RaftGroup group, Node member) =>
        world.Roles.IsLeading(group.Replicas[group.PlaceOn(member)]);

    private static Node? ChooseSpareNode(FaultContext context, RaftGroup group)
    {
        IReadOnlyList<Node> members = group.Homes;
        Node[] spare =
        [
            .. context.World.Topology.Nodes.Where(node =>
                !node.IsClient && !node.IsDedicated && node.State == NodeState.Up && !members.Contains(node)
            ),
        ];
        return spare.Length == 0 ? null : spare[context.Random.NextBelow(spare.Length)];
    }

    private static bool HasName(Node node, string name) =>
        string.Equals(node.Name, name, StringComparison.Ordinal);
}
