using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Products;
using Simulation.Components.Transactions;
using Simulation.DataTier.Transactions.Shards;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions.Coordination;

/// <summary>
/// Decides how long a transaction may wait for its client. A product's lease can be unlimited, so a product also rolls
/// back when the client's connection closes. A client that is paused or cut off keeps its locks.
/// </summary>
internal sealed class IdleSessions(IProcessContext context, DatabaseOptions options)
{
    /// <summary>The time from a reply to the first call of <see cref="TryExtend"/>.</summary>
    public SimDuration FirstCheck { get; } =
        options.Rules is null ? options.Lease : UpToNextCheck(options.Lease);

    /// <summary>Sets an idle session's next deadline. Returns false if it must be rolled back instead.</summary>
    public bool TryExtend(Session session)
    {
        SimDuration left = options.Lease - (context.Monotonic - session.PhaseStartedAt);
        if (left <= SimDuration.Zero || IsClosed(session))
        {
            if (
                left > SimDuration.Zero
                && session.ReplyTo!.Node.State != NodeState.Up
                && session.Participants.Any(part => part.HasWrites)
            )
            {
                CircumstanceLog.Record(context.Address, Circumstance.ClientNodeDown);
            }

            return false;
        }

        session.IsExtended = true;
        session.Deadline = context.Monotonic + UpToNextCheck(left);
        return true;
    }

    /// <summary>Replies to a shard whether to keep a transaction that is idle there.</summary>
    public void ReplyToProbe(SessionTable sessions, ProcessRef shard, TransactionId id)
    {
        if (sessions.Find(id) is not { } session)
        {
            context.Send(shard, new ShardRequest.Release(id));
        }
        else if (
            session is { Phase: SessionPhase.Executing } or { Phase: SessionPhase.Idle, IsExtended: true }
        )
        {
            context.Send(shard, new ShardRequest.KeepAlive(id));
        }
    }

    /// <summary>Notes that a client has given up, if a lost message or a report shows that.</summary>
    public void OnLost(SessionTable sessions, object message)
    {
        TransactionRequest? last = message switch
        {
            AbandonedTransaction abandoned => abandoned.Request,
            TransactionRequest { End: TransactionEnd.Abort } abort => abort,
            _ => null,
        };
        if (
            options.Rules is not null
            && last is not null
            && sessions.FindByClient(last.Client) is { } session
            && session.Request.Order == last.Order
        )
        {
            session.IsAbandoned = true;
        }
    }

    /// <summary>Returns whether a product's client has crashed, so that a reply finds its connection closed.</summary>
    public bool HasLostClient(Session session) =>
        options.Rules is not null
        && (!session.ReplyTo!.IsAlive || session.ReplyTo.Incarnation != session.ClientIncarnation)
        && !(
            HasLostMachine(session)
            && context.Monotonic - session.PhaseStartedAt < options.Rules.KeepAliveTimeout
        );

    /// <summary>A machine that fails closes no connection.</summary>
    private static bool HasLostMachine(Session session) =>
        session.ReplyTo!.Node.IsMachineDown
        || session.ReplyTo.Node.MachineIncarnation != session.ClientMachine;

    private static SimDuration UpToNextCheck(SimDuration duration) =>
        duration < DatabaseOptions.DefaultLease ? duration : DatabaseOptions.DefaultLease;

    private bool IsClosed(Session session)
    {
        ProcessRef client = session.ReplyTo!;
        return HasLostClient(session)
            || (
                (session.IsAbandoned || session.Request.ContinuesAtOnce)
                && session.Request.IsConnectedTo?.Invoke(context.Address) != true
                && client.IsUp
                && !HasLostMachine(session)
                && context.World.Network.Connects(context.Address, client)
            );
    }
}
