using System.Text.Json.Serialization;

namespace Simulation.Campaigns;

/// <summary>The outcome of a trial.</summary>
internal enum TrialVerdict
{
    /// <summary>Every expectation held.</summary>
    Held,

    /// <summary>An expectation failed.</summary>
    Failed,

    /// <summary>The trial had no samples, exceeded a limit, or its process was killed.</summary>
    Unknown,

    /// <summary>The trial crashed because of a bug in simlab or in user code.</summary>
    Error,
}

/// <summary>
/// The result of one trial, determined by the scenario, matrix cell, seed and simlab version.
/// </summary>
/// <param name="Trial">The zero-based trial number within the campaign.</param>
/// <param name="Verdict">The outcome.</param>
/// <param name="RunId">The id for replaying the run, or empty if the trial did not finish.</param>
/// <param name="Fingerprint">The hash of everything observable, or empty if the trial did not finish.</param>
/// <param name="Signature">The text by which failures are grouped, or empty if the trial held.</param>
/// <param name="Because">A description of the failure. If the trial held, it is a warning or empty.</param>
/// <param name="Events">The number of simulation events, a measure of how much there is to
/// investigate.</param>
internal sealed record TrialResult(
    int Trial,
    TrialVerdict Verdict,
    string RunId,
    string Fingerprint,
    string Signature,
    string Because,
    long Events
)
{
    /// <summary>The fault coverage of the trial, or null if it did not finish.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public TrialReach? Reach { get; init; }

    /// <summary>
    /// The signature without the anomalies and fault classes, which vary between the failures of one bug. Null unless
    /// the trial failed, or if an older version stored it.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Group { get; init; }

    /// <summary>The names of the anomalies, separated by commas. Null if <see cref="Group"/> is.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Anomalies { get; init; }

    /// <summary>An upper bound on the serialized size. JSON may escape one character as six bytes.</summary>
    [JsonIgnore]
    internal int BytesMax =>
        300
        + (6 * (RunId.Length + Fingerprint.Length + Signature.Length + Because.Length))
        + (6 * ((Group?.Length ?? 0) + (Anomalies?.Length ?? 0)))
        + (Reach?.BytesMax ?? 0);
}

/// <summary>The faults and events that a trial covered.</summary>
/// <param name="Injected">The kinds of faults that were injected, sorted.</param>
/// <param name="InForce">The kinds of faults that were active while an operation was in flight,
/// sorted.</param>
/// <param name="Happened">The names of the component events that occurred, sorted.</param>
/// <param name="Coverage">The encoded coverage map for a guided sweep. Empty in other sweeps.</param>
internal sealed record TrialReach(string[] Injected, string[] InForce, string[] Happened, string Coverage)
{
    /// <summary>The kinds of faults that had an effect, or null if an older version stored the trial.</summary>
    public string[]? Affected { get; init; }

    /// <summary>The abstract replica states that were seen, or null if an older version stored the trial.</summary>
    public string[]? States { get; init; }

    /// <summary>The other states of the scenario's replicas, or null if an older version stored the trial.</summary>
    public string[]? MissedStates { get; init; }

    /// <summary>
    /// The pairs of a fault kind and a state in which that fault began, encoded like <see cref="Coverage"/>. Null if
    /// an older version stored the trial.
    /// </summary>
    public string? StatesAtFaults { get; init; }

    /// <summary>The faults and checks that the trial did not test, each with the reason. Null if none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Dictionary<string, string>? Untested { get; init; }

    /// <summary>An upper bound on the serialized size.</summary>
    [JsonIgnore]
    internal int BytesMax =>
        100
        + (
            6
            * (
                Coverage.Length
                + (StatesAtFaults?.Length ?? 0)
                + (Untested?.Sum(one => one.Key.Length + one.Value.Length + 4) ?? 0)
                + new[] { Injected, InForce, Happened, Affected, States, MissedStates }.Sum(all =>
                    all?.Sum(one => one.Length + 1) ?? 0
                )
            )
        );
}
