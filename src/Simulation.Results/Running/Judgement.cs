namespace Simulation.Results.Running;

/// <summary>The verdict on an expectation or a consistency model.</summary>
public enum Judgement
{
    /// <summary>The claim holds.</summary>
    Held,

    /// <summary>The claim is violated.</summary>
    Failed,

    /// <summary>
    /// The claim could not be decided, because there were no samples or the checker exceeded its budget.
    /// Never counts as a pass.
    /// </summary>
    Unknown,
}
