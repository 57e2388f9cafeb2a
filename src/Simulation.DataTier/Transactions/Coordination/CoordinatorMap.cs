using Simulation.Components;
using Simulation.DataTier.Sharding;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions.Coordination;

/// <summary>Follows the shard map for a coordinator, and holds fenced transactions until it changes.</summary>
internal sealed class CoordinatorMap(
    IProcessContext context,
    DatabaseLayout layout,
    SessionTable sessions,
    ShardLeaders leaders,
    StepDispatch steps,
    Rollback rollback
)
{
    private static readonly SimDuration RefreshInterval = 200.Milliseconds;

    /// <summary>
    /// How long a held transaction may keep its locks, for which the fence may be waiting indirectly.
    /// </summary>
    private static readonly SimDuration DeadlockTimeout = 1.Seconds;

    private SimTime _refreshAt;

    private MapFollower Follower => field ??= new(context, layout.Resharder!, OnAdopted);

    public void Start() => Follower.Start();

    public void OnSynced(long ticket) => Follower.OnSynced(ticket);

    public void Handle(ProcessRef source, ShardingMessage message)
    {
        if (message is ShardingMessage.AskLoad ask)
        {
            context.Send(source, steps.Load!.CreateReport(ask.Round));
        }
        else
        {
            Follower.Handle(source, message);
        }
    }

    /// <summary>Resumes, aborts or keeps holding a transaction. Returns false if it does not wait for a map.</summary>
    public bool Review(Session session)
    {
        if (session is not { Phase: SessionPhase.Executing, HeldSteps: not null, HasAllReplies: true })
        {
            return false;
        }

        if (steps.Map.Epoch > session.Map.Epoch)
        {
            sessions.EnterPhase(session, SessionPhase.Executing, RefreshInterval);
            steps.Resume(session);
            return true;
        }

        if (context.World.Loop.Now >= _refreshAt)
        {
            _refreshAt = context.World.Loop.Now + RefreshInterval;
            Follower.Refresh();
        }

        SimDuration held = context.Monotonic - session.PhaseStartedAt;
        if (
            held >= layout.Resharder!.Plan.Rules.HoldLimit
            || (held >= DeadlockTimeout && session.Participants.Any(part => part.StepCount > 0))
        )
        {
            rollback.Abort(session, AbortReason.ShardMoved);
        }
        else
        {
            session.Start.Waits.Begin(context.Address, "a migration");
            session.Deadline = context.Monotonic + RefreshInterval;
        }

        return true;
    }

    private void OnAdopted(ShardMap map)
    {
        steps.Map = map;
        steps.Load!.OnMapChanged(map);
        leaders.AddNewShards(layout.Shards);
        foreach (Session session in sessions.OpenSessions.ToArray())
        {
            Review(session);
        }
    }
}
