using Simulation.Checkers.Causal;

namespace Simulation.Checkers.Sessions;

/// <summary>The result of checking a log against a guarantee.</summary>
/// <param name="Conflict">The steps that violate the guarantee, in ascending order, or null if it
/// holds or the result is unknown.</param>
/// <param name="Session">The session that has no valid view, or a negative number if the conflict is not
/// specific to one.</param>
internal readonly record struct SessionDecision(IReadOnlyList<int>? Conflict, int Session)
{
    public bool Holds => Conflict is null && UnknownBecause is null;

    /// <summary>Why the check stopped without a result, or null if it has one.</summary>
    public string? UnknownBecause { get; private init; }

    public static SessionDecision Unknown(string reason) => new(null, -1) { UnknownBecause = reason };

    /// <summary>
    /// Checks a guarantee. The time is nearly linear in the number of steps, unless many sessions read versions that
    /// were replaced long before.
    /// </summary>
    public static SessionDecision Of(SessionLog log, Guarantee guarantee, WorkBudget budget)
    {
        if (guarantee == Guarantee.CausalConvergence)
        {
            return CausalConvergence.Decide(log, budget, out _);
        }

        CandidateOrder? order = log.CandidateOrder;
        if (order is null && guarantee.PropagatesThroughReads())
        {
            CausalOrder.Sort(log, guarantee, null, out List<int>? cycle);
            if (cycle is not null)
            {
                return new SessionDecision(cycle, -1);
            }
        }

        ViewCheck check = new(log, guarantee, order, budget);
        for (int session = 0; session < log.SessionCount; session++)
        {
            List<int>? conflict =
                guarantee == Guarantee.ReadYourWrites
                    ? ReadYourWrites.FindConflict(log, session, budget)
                    : check.FindConflict(session);
            if (conflict is not null)
            {
                return new SessionDecision(conflict, session);
            }

            if (budget.IsExhausted)
            {
                return Unknown(budget.Reason);
            }
        }

        return new SessionDecision(null, -1);
    }
}
