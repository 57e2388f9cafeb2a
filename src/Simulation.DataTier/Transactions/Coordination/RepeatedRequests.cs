using Simulation.Components;
using Simulation.Components.Transactions;
using Simulation.Kernel;

namespace Simulation.DataTier.Transactions.Coordination;

/// <summary>Decides what a coordinator does with another copy of a transaction's latest request.</summary>
internal static class RepeatedRequests
{
    /// <summary>Returns whether a request is another copy of a session's latest one.</summary>
    public static bool Repeats(Session session, TransactionRequest request) =>
        request.FirstStep == session.Request.FirstStep && request.End == session.Request.End;

    /// <summary>
    /// Returns whether a request starts its transaction again. A real server rolls back the transaction of a closed
    /// connection, and runs the retry from the start.
    /// </summary>
    public static bool Restarts(Session session, TransactionRequest request) =>
        IsNewConnection(session, request)
        && Repeats(session, request)
        && request.FirstStep == 0
        && session.Phase is SessionPhase.Idle or SessionPhase.Executing;

    /// <summary>Repeats the session's reply, if it has one yet.</summary>
    public static void Answer(IProcessContext context, Session session, TransactionRequest request)
    {
        if (IsNewConnection(session, request))
        {
            CountJoinedRetry(context.World);
        }

        if (session.Reply is { } known)
        {
            context.Send(session.ReplyTo!, known);
        }
    }

    /// <summary>Reports a retry that is served by the transaction of a closed attempt.</summary>
    public static void CountJoinedRetry(World world) =>
        RunNotes
            .Of(world)
            .State(
                "retried-transaction",
                "a retry continues its transaction",
                "A retry continued the transaction of an attempt that had timed out, or got its outcome. A client "
                    + "without idempotency keys runs the transaction again, which takes as long and can apply a write "
                    + "twice. To model that, put the retry in the 'policy' of a service."
            )
            .Count++;

    private static bool IsNewConnection(Session session, TransactionRequest request) =>
        request.ReplacesEarlierTries && request.TryId > session.Request.TryId;
}
