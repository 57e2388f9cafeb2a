using Simulation.Histories;

namespace Simulation.Checkers;

/// <summary>The result of checking a history against a model.</summary>
public closed record Verdict
{
    private Verdict() { }

    /// <summary>The history satisfies the model.</summary>
    public sealed record Holds : Verdict;

    /// <summary>
    /// The unknown verdict. The checker ran out of budget, does not support the history, or failed.
    /// </summary>
    /// <param name="Reason">One sentence that gives the cause and how far the check got.</param>
    public sealed record Undecided(string Reason) : Verdict
    {
        /// <summary>
        /// Whether the history has nothing that could violate the model, so that another run may decide.
        /// </summary>
        internal bool LacksEvidence { get; init; }
    }

    /// <summary>The history violates the model.</summary>
    /// <param name="Anomaly">The anomaly's name, such as <c>stale-read</c>.</param>
    /// <param name="Because">An explanation of the violation in English.</param>
    /// <param name="Operations">The smallest counterexample found, in invocation order. These operations and
    /// their real-time order violate the model by themselves.</param>
    public sealed record Violated(string Anomaly, string Because, IReadOnlyList<Operation> Operations)
        : Verdict
    {
        /// <summary>
        /// The edges of the dependency cycle in order, or an empty list if the violation is not a cycle.
        /// </summary>
        public IReadOnlyList<OrderEdge> Edges { get; init; } = [];
    }
}

/// <summary>An ordering constraint between two operations.</summary>
/// <param name="Source">The index of the earlier operation.</param>
/// <param name="Target">The index of the later operation.</param>
/// <param name="Kind">The kind of edge, such as <c>ww</c>, <c>wr</c>, <c>rw</c>, <c>session</c> or
/// <c>realtime</c>.</param>
/// <param name="Because">The reason for the edge, phrased to follow the word "because".</param>
public sealed record OrderEdge(int Source, int Target, string Kind, string Because);
