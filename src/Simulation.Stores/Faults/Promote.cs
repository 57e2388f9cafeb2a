using Akka.Actor;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.Stores.Faults;

/// <summary>The options of <c>inject: promote</c>, which select the candidates.</summary>
internal sealed record PromoteFaultOptions : NodeTarget, IReplicaTarget
{
    /// <inheritdoc/>
    [Option(
        "The store or database whose standby is promoted.",
        Names = NameKind.Component,
        Default = "every store on the selected nodes"
    )]
    [AlsoWritten("component")]
    public string? Service { get; init; }

    int? IReplicaTarget.Replicas => null;
}

/// <summary>Promotes the most advanced of the selected standbys in each replica group, as an operator does.</summary>
internal sealed class Promote : Fault
{
    private readonly PromoteFaultOptions _options;
    private readonly List<(ProcessRef Standby, PromotionOrder Order, LeaderMoves Moves)> _promotions = [];

    internal Promote(PromoteFaultOptions options) => _options = options;

    /// <summary>The catalogue entry.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<PromoteFaultOptions>(
            "promote",
            "Promotes the most advanced selected standby of each store or shard without a vote. An unfenced old "
                + "primary rejoins when the fault ends. See 'simlab explain promotion'.",
            options => new Promote(options)
        ) with
        {
            Class = FaultClass.Store,
            Requires = StoreAbilities.OperatorPromotion,
            IsOneOff = true,
        };

    /// <inheritdoc/>
    public override string Target => string.Join(" ", _promotions.Select(one => one.Standby.Name));

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        IEnumerable<ProcessRef> selected = _options.SelectNodes(context).SelectMany(node => node.Processes);
        if (_options.Service is { } service)
        {
            var component = ComponentProcesses.Of(context.World, service);
            selected = selected.Intersect([.. component.All, .. component.Applications]);
        }

        PromoteAmong([.. selected.Where(process => IsSelected(process, context.World))], context);
    }

    /// <summary>Promotes one standby in each group that has any among some processes.</summary>
    internal void PromoteAmong(ProcessRef[] selected, FaultContext context)
    {
        _promotions.ForEach(one => one.Moves.Stop());
        _promotions.Clear();
        ProcessRef[] standbys =
        [
            .. selected
                .GroupBy(process => process.GroupName, StringComparer.Ordinal)
                .Select(ChooseStandby)
                .OfType<ProcessRef>(),
        ];
        if (standbys.Length == 0)
        {
            context.Activation.Miss(
                DescribeUnfit(selected, context.World),
                "select a running standby that holds data"
            );
            return;
        }

        context.Activation.HitNodes([.. standbys.Select(standby => standby.Node).Distinct()]);
        context.Effect.Of("promotion requested", "promotions requested").Add(standbys.Length);
        foreach (ProcessRef standby in standbys)
        {
            var order = new PromotionOrder { LeavesOldPrimary = true };
            LeaderMoves moves = new(
                context.World.Roles,
                context.Effect.Of("standby promoted", "standbys promoted"),
                change => order.Refusal is null && ReferenceEquals(change.Process, standby)
            );
            _promotions.Add((standby, order, moves));
            standby.Tell(
                standby.CurrentProcess is IPromotableReplica ? new TakeOver() : new PromoteCommand(order),
                ActorRefs.NoSender
            );
        }

        (ProcessRef Standby, PromotionOrder Order, LeaderMoves Moves)[] requested = [.. _promotions];
        context.Activation.TrackAction(_ =>
            requested
                .Where(one => !one.Moves.HasMoved)
                .Select(one =>
                    one.Order.Refusal is { } refusal
                        ? new(
                            $"{one.Standby.Node.Name} {refusal}",
                            "select another standby (simlab explain promotion)"
                        )
                        : FaultShortfall.Unfinished($"the promotion of {one.Standby.Node.Name}")
                )
                .FirstOrDefault()
        );
    }

    /// <summary>Lets the old primaries rejoin as standbys. The promotion itself is permanent.</summary>
    public override void Heal(FaultContext context) => _promotions.ForEach(one => one.Order.Rejoin());

    /// <inheritdoc/>
    internal override bool IsFinished(World world) => true;

    private static ProcessRef? ChooseStandby(IEnumerable<ProcessRef> members) =>
        PrimaryBackupReplica.Standbys(members).FirstOrDefault()?.Address
        ?? members.FirstOrDefault(member =>
            member.IsListening
            && member.CurrentProcess switch
            {
                PrimaryBackupReplica primary => primary.LacksMajority,
                IPromotableReplica => !member.World.Roles.IsLeading(member),
                _ => false,
            }
        );

    /// <summary>Returns why no selected process can be promoted, from the one that is nearest to a standby.</summary>
    private static string DescribeUnfit(ProcessRef[] selected, World world)
    {
        (int Rank, string Reason) Describe(ProcessRef process) =>
            process.CurrentProcess switch
            {
                _ when !process.IsUp => (0, $"was not running at {world.Loop.Now}"),
                PrimaryBackupWitness => (2, "is a witness, which holds no data"),
                ArbiterMember => (2, "is an arbiter, which holds no data"),
                StorageReplica => (2, "is a storage node, which runs no database server"),
                PrimaryBackupReplica or IPromotableReplica => (
                    1,
                    $"was already the primary at {world.Loop.Now}"
                ),
                _ => (3, "runs no standby of a primary"),
            };

        return selected.MinBy(process => Describe(process).Rank) is { } nearest
            ? $"{nearest.Node.Name} {Describe(nearest).Reason}"
            : "no selected node runs a standby of the store";
    }

    /// <summary>
    /// A call to a replica selects only that one, unless 'service' names another component on its node.
    /// </summary>
    private bool IsCalled(ProcessRef process, World world) =>
        world.Roles.TriggerProcess is not { } called
        || ReferenceEquals(called, process)
        || (_options.Service is { } service && !ComponentProcesses.Of(world, service).All.Contains(called));

    /// <summary>Applies the keys that distinguish the processes of one node.</summary>
    private bool IsSelected(ProcessRef process, World world) =>
        (_options.Shards.Count == 0 || _options.IsInSelectedShard(process))
        && (
            _options.Roles.Count == 0
            || (
                _options.Roles.Contains(FaultTrigger.Role, StringComparer.Ordinal) && IsCalled(process, world)
            )
            || _options.RolesIn(world).Any(role => world.Roles.Has(process, role))
        );
}
