namespace Simulation.KnownAnswers.Measuring;

/// <summary>One case of a validation row: a published value and the simulated one.</summary>
/// <param name="Case">The name of the case within its row, such as <c>mean wait, 2 workers, load
/// 0.8</c>.</param>
/// <param name="Published">The expected value, in the unit that the name gives.</param>
/// <param name="Simulated">The simulated value.</param>
/// <param name="Tolerance">The allowed difference.</param>
internal sealed record KnownAnswer(string Case, double Published, Estimate Simulated, Tolerance Tolerance)
{
    /// <summary>
    /// Whether the simulated value is within the tolerance, and the negative control, if any, is not.
    /// </summary>
    public bool IsMet => Tolerance.Allows(Published, Simulated) && Control is not { IsRejected: false };

    /// <summary>The verdict as the validation table prints it: <c>met</c>, <c>OFF</c> or <c>CANNOT FAIL</c>.</summary>
    public string Verdict =>
        IsMet ? "met"
        : Tolerance.Allows(Published, Simulated) ? "CANNOT FAIL"
        : "OFF";

    /// <summary>The negative control's result. Null only for rows that are not in the catalogue.</summary>
    internal ControlResult? Control { get; init; }

    /// <summary>Whether the model was fitted to the published value, so that a match does not validate it.</summary>
    internal bool IsCalibrated { get; init; }
}

/// <summary>An experiment with a known outcome.</summary>
/// <param name="Id">The unique name in the catalogue, such as <c>RAFT-1</c>.</param>
/// <param name="Setting">A description of the experiment.</param>
/// <param name="Source">The publication or formula that gives the expected values.</param>
/// <param name="Ask">Runs the experiment and yields each case as soon as it is measured. The thread's
/// simulator must have no world.</param>
internal sealed record ValidationRow(
    string Id,
    string Setting,
    string Source,
    Func<Effort, IEnumerable<KnownAnswer>> Ask
);
