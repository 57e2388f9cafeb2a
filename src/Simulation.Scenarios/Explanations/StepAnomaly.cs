using Simulation.Results.Running;

namespace Simulation.Scenarios.Explanations;

/// <summary>Steps that could not have happened if each request had run alone, once and to its end.</summary>
/// <param name="Pattern">The rule that found it. An explanation has at most one anomaly from each rule.</param>
/// <param name="Turn">The step at which things went wrong.</param>
/// <param name="Steps">The steps that show it.</param>
/// <param name="Describe">Returns its text, which may take a scan of the ground truth.</param>
internal sealed record StepAnomaly(
    AnomalyPattern Pattern,
    ScriptStep Turn,
    IReadOnlyList<ScriptStep> Steps,
    Func<ExplainedAnomaly> Describe
)
{
    /// <summary>The keys that it may have left wrong.</summary>
    public IEnumerable<StepKey> Keys { get; init; } = Steps.Select(step => step.Key);

    /// <summary>Whether correct applications also have such steps, as they have stale reads.</summary>
    public bool IsOftenHarmless { get; init; }
}

/// <summary>The rules that find anomalies. If several fit equally well, the first is preferred.</summary>
internal enum AnomalyPattern
{
    StaleFill,
    Repeated,
    SameVersion,
    MissedWrite,
    EarlyMessage,
    Skew,
    Expired,
    LostTtl,
    Interrupted,
    UnknownOutcome,
    OtherStore,
    Phantom,
}
