namespace Simulation.Checkers.Sessions;

/// <summary>Describes a kind of session violation and how to recheck it while shrinking.</summary>
/// <param name="Anomaly">The anomaly's name, in kebab-case.</param>
/// <param name="Headline">The part of the explanation before the colon.</param>
/// <param name="Guarantee">Determines which session-order edges a cycle may use.</param>
/// <param name="Decide">Finds a conflict in a log. Reports none if it cannot decide.</param>
/// <param name="View">Converts a log to the form that the model checks.</param>
internal sealed record SessionViolationKind(
    string Anomaly,
    string Headline,
    Guarantee Guarantee,
    Func<SessionLog, SessionDecision> Decide,
    Func<SessionLog, SessionLog> View
)
{
    /// <summary>Returns the violation kind for a session guarantee.</summary>
    public static SessionViolationKind Of(Guarantee guarantee)
    {
        (string anomaly, string headline) = guarantee switch
        {
            Guarantee.ReadYourWrites => ("own-write-missed", "a client did not observe its own write"),
            Guarantee.MonotonicReads => ("reads-went-back", "a client read an older state than before"),
            Guarantee.MonotonicWrites => (
                "writes-out-of-order",
                "a client's writes were observed out of order"
            ),
            Guarantee.WritesFollowReads => (
                "write-before-its-cause",
                "a write was observed without a write that its client had read earlier"
            ),
            Guarantee.Pram => (
                "session-out-of-order",
                "no order that respects session order explains one client's reads"
            ),
            Guarantee.CausalMemory => (
                "causal-reversal",
                "no order that respects causality explains one client's reads"
            ),
            _ => ("causal-divergence", "no single order of the writes explains all reads"),
        };
        return new SessionViolationKind(
            anomaly,
            headline,
            guarantee,
            log => SessionDecision.Of(log, guarantee, new WorkBudget(log, WorkBudget.StepsPerTrial)),
            log => log
        );
    }
}
