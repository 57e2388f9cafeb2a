using Akka.Actor;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;
using Simulation.Messaging.Logs;
using Simulation.Messaging.Logs.Cluster;

namespace Simulation.Messaging.Faults;

/// <summary>The options of <c>inject: move-leaders</c>.</summary>
internal sealed record MoveLeadersOptions : IComponentTarget
{
    [Option(
        "The message-broker (log mode), kv-store or database whose leaders are moved.",
        Names = NameKind.Component
    )]
    public required string Component { get; init; }

    [Option(
        "The nodes, zones, regions or clouds to which a store's leaders move. A leader that is already there stays.",
        Names = NameKind.Place,
        Default = "any other replica"
    )]
    public IReadOnlyList<string> To { get; init; } = [];

    [Option("The shards of a database whose leaders are moved, such as db.3.", Default = "all shards")]
    public IReadOnlyList<string> Shards { get; init; } = [];
}

/// <summary>
/// Moves the leadership of each partition, store or shard to a replica that is in sync, as an operator does
/// before maintenance.
/// </summary>
internal sealed class MoveLeaders(MoveLeadersOptions options) : Fault
{
    /// <summary>The time after which a new partition leader no longer counts as the result of the request.</summary>
    private static readonly SimDuration PartitionMoveTimeMax = 10.Seconds;

    private LeaderMoves? _moves;

    /// <summary>The catalogue entry.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<MoveLeadersOptions>(
            "move-leaders",
            "Moves the leadership of each partition of a log, or of a store or its shards, to a "
                + "replica that is in sync.",
            options => new MoveLeaders(options)
        ) with
        {
            Class = FaultClass.Store,
            CompletionNames = [RaftStore.LeadershipTransferred, "handed-over"],
            ComponentKind = MessageBroker.Kind.Name,
            Requires = StoreAbilities.Handover,
            KeysOfOtherKinds = ["to", "shards"],
            Swarm = new(draw => draw.AtAComponent()),
        };

    /// <inheritdoc/>
    public override string Target => options.Component;

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        LogLayout? log = PartitionedLog.Find(context.World, options.Component);
        if (log is null)
        {
            MoveStoreLeaders(context);
            return;
        }

        ProcessRef? active = log.Controllers.FirstOrDefault(controller =>
            context.World.Roles.Of(controller) == Controller.ActiveRole
        );
        if (active is null)
        {
            context.Activation.Miss(
                $"'{options.Component}' had no active controller at {context.World.Loop.Now}",
                "start it after the controller's election"
            );
            return;
        }

        active.Tell(new ClusterCommand.MoveLeaders(), ActorRefs.NoSender);
        SimTime deadline = context.World.Loop.Now + PartitionMoveTimeMax;
        IReadOnlyList<ProcessRef> brokers = ComponentProcesses.Of(context.World, options.Component).All;
        TrackMoves(context, context.Effect.Of("partition moved", "partitions moved"), change =>
            change.Time <= deadline && brokers.Contains(change.Process)
        );
    }

    /// <summary>Does nothing. The controller restores preferred leaders every five minutes.</summary>
    public override void Heal(FaultContext context) { }

    /// <inheritdoc/>
    internal override bool IsFinished(World world) => true;

    private void MoveStoreLeaders(FaultContext context)
    {
        ProcessRef[] leaders =
        [
            .. ComponentProcesses
                .Of(context.World, options.Component)
                .All.Where(process =>
                    process.CurrentProcess is IHandsOver
                    && context.World.Roles.IsLeading(process)
                    && (
                        options.Shards.Count == 0
                        || options.Shards.Contains(process.GroupName, StringComparer.Ordinal)
                    )
                    && !options.To.Any(process.Node.IsIn)
                ),
        ];
        if (leaders.Length == 0)
        {
            context.Activation.Miss(
                $"'{options.Component}' had no leader {(options.To.Count > 0 ? "outside 'to' " : "")}"
                    + $"that could hand over at {context.World.Loop.Now}",
                "change the selection or the start time"
            );
            return;
        }

        foreach (ProcessRef leader in leaders)
        {
            leader.Tell(new HandoverRequest(options.To), ActorRefs.NoSender);
        }

        context.Effect.Of("handover requested", "handovers requested").Add(leaders.Length);
        TrackMoves(context, context.Effect.Of("leader moved", "leaders moved"), change =>
            LeaderMoves.IsHandover(change)
            && leaders.Any(leader => leader.GroupName == change.Process.GroupName)
            && (options.To.Count == 0 || options.To.Any(change.Process.Node.IsIn))
        );
    }

    private void TrackMoves(
        FaultContext context,
        FaultEffect.Tally tally,
        Func<LeaderChange, bool> isRequested
    )
    {
        _moves?.Stop();
        LeaderMoves moves = _moves = new(context.World.Roles, tally, isRequested);
        context.Activation.TrackAction(_ =>
            moves.HasMoved
                ? null
                : new(
                    $"no other replica of '{options.Component}' took over",
                    "start it while a replica at the destination is in sync",
                    ShortfallKind.Unfinished
                )
        );
    }
}
