using Simulation.Kernel.Time;

namespace Simulation.Results.Running;

/// <summary>The calls that led to the failure of a script's check.</summary>
/// <param name="File">The file that contains the script.</param>
/// <param name="Anomalies">What the calls show, the most relevant first. Empty if they show no known anomaly.</param>
/// <param name="Steps">The calls and the check, in the order in which they ended.</param>
internal sealed record ScriptExplanation(
    string File,
    IReadOnlyList<ExplainedAnomaly> Anomalies,
    IReadOnlyList<ExplainedStep> Steps
)
{
    /// <summary>Whether the steps are those of a class for a counterexample, and not those before a check.</summary>
    public bool IsOfReplicas { get; init; }

    /// <summary>The names of the anomalies in lower case, or an empty string.</summary>
    public string Mechanism => string.Join(", ", Anomalies.Select(one => one.Name.ToLowerInvariant()));

    public ExplainedStep Failure => Steps.First(step => step.Role == StepRole.Failure);
}

/// <summary>An anomaly, such as <c>Lost update</c>, with the sentences that describe this case of it.</summary>
internal sealed record ExplainedAnomaly(string Name, string Description)
{
    /// <summary>The store whose replica had not applied a write yet, or null for another anomaly.</summary>
    public string? LaggingStore { get; init; }

    public override string ToString() => $"{Name}: {Description}";
}

/// <summary>A line of an explanation.</summary>
/// <param name="Request">The request, with the number of the try if it was handled more than once.</param>
/// <param name="Text">The call and its outcome.</param>
/// <param name="Source">The line of the script, without its indentation.</param>
internal sealed record ExplainedStep(
    string Request,
    SimTime Start,
    SimTime End,
    string Text,
    (int Line, int Column) Site,
    string Source,
    StepRole Role
)
{
    /// <summary>The number of steps since the previous line for which the explanation has no room.</summary>
    public int OmittedBefore { get; init; }
}

/// <summary>Why an explanation has a step, from the most important reason to the least.</summary>
internal enum StepRole
{
    /// <summary>The check that failed.</summary>
    Failure,

    /// <summary>A part of an anomaly.</summary>
    Evidence,

    /// <summary>Another step of the requests involved.</summary>
    Context,

    /// <summary>Context for which only the HTML report has room.</summary>
    Detail,
}
