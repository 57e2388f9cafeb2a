using Simulation.Kernel.Time;
using Simulation.Results.Recovery;
using Simulation.Scenarios.Running;

namespace Simulation.Results.Running;

/// <summary>The verdict on one entry of <c>expect:</c> or <c>reached:</c>.</summary>
/// <param name="That">The expectation as written.</param>
/// <param name="File">The scenario file.</param>
/// <param name="Line">The one-based line of the expectation.</param>
/// <param name="IsWarning">Whether a failure is only reported and does not affect the run's verdict.</param>
/// <param name="Judgement">The verdict.</param>
/// <param name="Was">The measured value, such as <c>6.2s</c>, or empty if the expectation held and has no
/// value.</param>
/// <param name="Because">Why the expectation failed or is unknown, or empty if it held.</param>
/// <param name="At">The best time at which to inspect the failure in a replay, or null if there is
/// none.</param>
public sealed record ExpectationOutcome(
    string That,
    string File,
    int Line,
    bool IsWarning,
    Judgement Judgement,
    string Was,
    string Because,
    SimTime? At
)
{
    /// <summary>The verdict, which is the measured one unless there is an objection to it.</summary>
    public Judgement Judgement
    {
        get => Objection == Objection.None || IsAssumed ? field : Judgement.Unknown;
        init => (field, Objection, IsAssumed) = (value, Objection.None, false);
    } = Judgement;

    /// <summary>
    /// The time window of the expectation, such as <c>during cut</c>, or empty for the whole run.
    /// </summary>
    public string Part { get; init; } = "";

    /// <summary>The measured value, such as <c>6.2s</c>, or empty if the expectation held and has no value.</summary>
    public string Was
    {
        get;
        init => (field, Observed) = (value, null);
    } = Was;

    /// <summary>The number in <see cref="Was"/>, or null if that is a word. Setting the text clears it.</summary>
    internal ObservedValue? Observed { get; init; }

    /// <summary>The measured value with as many digits as a report shows.</summary>
    internal string ShortWas => Observed?.ShortText ?? Was;

    /// <summary>The entry of <c>expect:</c> or the script's check, or null for a check that simlab adds.</summary>
    internal ExpectationId? Id { get; init; }

    /// <summary>The number of earlier expectations in the same line that have the same text.</summary>
    internal int Occurrence { get; init; }

    /// <summary>What the expectation is about.</summary>
    internal Claim Claim { get; init; } = new();

    /// <summary>The finding of the write audit that is the example for a failed bound, or null.</summary>
    internal WriteExplanation? WriteAnomaly { get; init; }

    /// <summary>Whether <see cref="At"/> is only the first of many failures that together violate a bound.</summary>
    internal bool IsAtFirstOfMany { get; init; }

    /// <summary>The ids of the faults that destroyed the most writes, or null unless lost writes failed it.</summary>
    internal IReadOnlyList<string>? LossCauses { get; init; }

    /// <summary>The recovery that failed a bound on the RTO, or null.</summary>
    internal RecoveryOutcome? Recovery { get; init; }

    /// <summary>The key whose value was wrong at <see cref="At"/>, or null if there is no single one.</summary>
    internal string? Key { get; init; }

    /// <summary>Whether a component made this check, such as an application's invariant.</summary>
    internal bool IsOfComponent { get; init; }

    /// <summary>
    /// Whether a pass became unknown because the run had nothing that could have violated it. Another seed may decide.
    /// </summary>
    internal bool LacksEvidence =>
        Objection is Objection.NoData or Objection.Precondition or Objection.Untested or Objection.Incomplete;

    /// <summary>Whether a pass became unknown only because the run has an unmet precondition.</summary>
    internal bool IsWithheld => Objection == Objection.Precondition;

    /// <summary>Whether the objection is to the measured value itself.</summary>
    internal bool IsValueInDoubt =>
        Objection is not (Objection.None or Objection.NoData or Objection.Precondition);

    /// <summary>What the measurement examined.</summary>
    internal Evidence Evidence { get; init; } = Evidence.WholeRun;

    /// <summary>Why the measured verdict does not count. Setting <see cref="Judgement"/> clears it.</summary>
    internal Objection Objection { get; init; }

    /// <summary>Whether another run has answered the objection.</summary>
    private bool IsAssumed { get; init; }

    /// <summary>Whether the verdict became unknown because the run met a known gap of the model.</summary>
    internal bool HeldOnlyInModel => Objection == Objection.Gap;

    /// <summary>
    /// The number of reads of written keys behind a pass, or null. It is exact below <see cref="ReadCounts.Enough"/>.
    /// </summary>
    internal int? Reads { get; init; }

    /// <summary>The start of the window that an entry of <c>expect:</c> covers, or null.</summary>
    internal SimTime? WindowStart { get; init; }

    /// <summary>The end of the window that an entry of <c>expect:</c> covers, or null.</summary>
    internal SimTime? WindowEnd { get; init; }

    /// <summary>When a script's check first failed in the window or its count passed the limit, or null.</summary>
    internal (string Metric, SimTime At)? FailedCheck { get; init; }

    /// <summary>Why requests exceeded a failed limit on latency, or null.</summary>
    internal DelayOutcome? Delay { get; init; }

    /// <summary>The calls that led to <see cref="FailedCheck"/>. Null unless a report needs them.</summary>
    internal ScriptExplanation? Explanation { get; init; }

    /// <summary>The number behind <see cref="Was"/>, or null. Only failures and their repeats have one.</summary>
    internal NoisyValue? Amount { get; init; }

    /// <summary>The duration of the longer run that decided a bound on the RTO, or null if this run did.</summary>
    internal SimDuration? LongerRun { get; init; }

    /// <summary>Which faults the failure needs, or null if that was not tested.</summary>
    internal BlameOutcome? Blame { get; init; }

    /// <summary>Returns an unknown verdict, which counts as a pass beside a run that had data.</summary>
    internal ExpectationOutcome WithoutData(string because) =>
        this with
        {
            Judgement = Judgement.Held,
            Objection = Objection.NoData,
            Because = because,
        };

    /// <summary>Returns the outcome as it counts if another run has the evidence that it lacks.</summary>
    internal ExpectationOutcome WithEvidenceAssumed() => this with { IsAssumed = LacksEvidence };

    /// <summary>Returns the outcome with a measured number, or with a word if there is none.</summary>
    internal ExpectationOutcome WithValue(ObservedValue? value, string otherwise = "") =>
        this with
        {
            Was = value?.ToString() ?? otherwise,
            Observed = value,
        };

    /// <summary>
    /// Returns whether another run of the design made the same check. simlab gives its own checks unique names.
    /// </summary>
    internal bool IsSameCheckAs(ExpectationOutcome other) =>
        Id == other.Id && (Id is not null || (That, Line) == (other.That, other.Line));

    /// <summary>Returns whether a finding of a run's write audit is the reason why this did not hold.</summary>
    internal bool IsDueTo(WriteExplanation anomaly, RunResult run) =>
        Judgement != Judgement.Held
        && (
            WriteAnomaly == anomaly
            || run.Models.Any(one => Claim.RestsOn(one) && one.WriteAnomalies.Contains(anomaly))
        );
}
