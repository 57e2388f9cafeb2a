using Simulation.Kernel.Time;
using Simulation.Results.Recovery;

namespace Simulation.Results.Running;

/// <summary>
/// The fate of the clients' writes in one component. Each count is a number of client operations over the whole
/// run, including the warm-up.
/// </summary>
public sealed record WritesOutcome
{
    /// <summary>The component's name.</summary>
    public required string Component { get; init; }

    /// <summary>
    /// The number of writes that the component acknowledged or, for a consumer group, processed. A write whose reply
    /// was lost also counts if the component holds it and the client got an acknowledgement.
    /// </summary>
    public required int Acknowledged { get; init; }

    /// <summary>The number of acknowledged writes that are neither present nor superseded.</summary>
    public int Lost { get; init; }

    /// <summary>The lost writes by kind, or null if the kinds are unknown.</summary>
    internal LossSplit? LossSplit { get; init; }

    /// <summary>The number of writes that took effect more than once in the component.</summary>
    public int Duplicates { get; init; }

    /// <summary>
    /// The number of writes that are present although an earlier component lacks them. Null if no component that
    /// stores writes comes before this one.
    /// </summary>
    public int? Orphaned { get; init; }

    /// <summary>
    /// The number of writes that the component holds and that will never be passed on. Null at the end of a flow.
    /// </summary>
    public int? Missed { get; init; }

    /// <summary>
    /// The number of writes that still waited to be passed on when the run ended. Null at the end of a flow.
    /// </summary>
    public int? Pending { get; init; }

    /// <summary>The number of writes that the component dead-lettered instead of passing them on.</summary>
    internal int DeadLettered { get; init; }

    /// <summary>Whether the row is that of a service, and counts only its write steps.</summary>
    internal bool IsOfSteps { get; init; }

    /// <summary>Why the counts are only lower bounds, or null if they are exact.</summary>
    public string? UnknownBecause { get; init; }

    /// <summary>An explanation of each count of anomalies that is not zero.</summary>
    public IReadOnlyList<WriteExplanation> Explanations { get; init; } = [];
}

/// <summary>Describes one kind of anomaly in the writes of a component.</summary>
/// <param name="Kind"><c>lost</c>, <c>duplicated</c>, <c>orphaned</c>, <c>missed</c> or <c>pending</c>.</param>
/// <param name="Because">Sentences that give the count, the time window, the cause if known, and an example.</param>
/// <param name="At">The time at which to inspect the example in a replay.</param>
public sealed record WriteExplanation(string Kind, string Because, SimTime At);
