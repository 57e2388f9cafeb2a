using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Causes;

/// <summary>A state of a replica group that can make a call wait or fail.</summary>
/// <param name="Detail">A few words, such as <c>no primary</c>.</param>
/// <param name="Text">A clause in the past tense, such as <c>pg had no primary</c>.</param>
/// <param name="Period">The period in which the state held.</param>
/// <param name="Fault">The fault that brought it about, or null.</param>
/// <param name="PreventsReply">Whether the call could not succeed, as opposed to possibly being slower.</param>
internal sealed record Condition(
    string Detail,
    string Text,
    Period Period,
    FaultFootprint? Fault,
    bool PreventsReply = true
)
{
    /// <summary>The calling component if a partition has isolated it, so that the callee is not to blame.</summary>
    public string? IsolatedCaller { get; init; }

    /// <summary>Whether the called replica was reachable but lacked a majority, so its own error says most.</summary>
    public bool IsMinority { get; init; }

    /// <inheritdoc cref="ConditionOutcome.LacksMajority"/>
    public bool LacksMajority { get; init; }

    /// <summary>Whether only other replicas than the called one were missing, which may not have mattered.</summary>
    public bool IsOfPeers { get; init; }

    public LeaderState Leader { get; init; }
}

/// <summary>What is known about why a call was not served.</summary>
/// <param name="Condition">The state that best explains it, or null if none is known.</param>
/// <param name="Suspect">A fault that applied to the processes or the network paths of the call, or null.</param>
internal readonly record struct Finding(Condition? Condition, FaultFootprint? Suspect)
{
    /// <summary>The number of times that one call is assumed to meet an added delay, at most.</summary>
    private const int DelaysPerCallMax = 10;

    /// <summary>The fault that adds the longest delay to the call, or null.</summary>
    public FaultFootprint? LongestDelay { get; init; }

    /// <summary>Returns the fault whose added delay can account for a wait, or else <see cref="Suspect"/>.</summary>
    public FaultFootprint? SuspectOf(SimDuration wait) =>
        LongestDelay?.Delay * DelaysPerCallMax >= wait ? LongestDelay : Suspect;
}
