namespace Simulation.Components.Waits;

/// <summary>The general results that a mechanism can explain. Results mirrors these values in <c>Symptom</c>.</summary>
[Flags]
internal enum Symptoms
{
    None = 0,

    /// <summary>Requests that failed or waited at the component at the same time.</summary>
    Failures = 1,

    /// <summary>Like <see cref="Failures"/>, for requests that passed through it to a component that it uses.</summary>
    FailuresBehind = 2,

    /// <summary>Like <see cref="Failures"/>, but only the requests that no fault has affected.</summary>
    UsualFailures = 4,

    /// <summary>Like <see cref="Failures"/>, but each occurrence accounts for only one request.</summary>
    SingleFailures = 8,

    /// <summary>Requests that queued at the same time at a component that it uses.</summary>
    OverloadBehind = 16,

    /// <summary>Requests that waited for a lock at the component.</summary>
    LockWaits = 32,

    /// <summary>The component's own metrics.</summary>
    Metrics = 64,

    /// <summary>A difference from the designs in which it did not occur, or had a much different weight.</summary>
    Difference = 128,

    /// <summary>The last phase of an outage, which is reported however many phases came before.</summary>
    LateRecovery = 256,
}

/// <summary>All that a mechanism can explain. The report shows it only beside those results that occurred.</summary>
/// <param name="Error">The error that the component returns or raises because of it, or null.</param>
/// <param name="WrongData">The kinds of wrong data, by the names that results store, or null.</param>
internal readonly record struct Explained(
    Symptoms Symptoms = Symptoms.None,
    string? Error = null,
    IReadOnlyList<string>? WrongData = null
)
{
    /// <summary>The alert whose delay it explains, or null.</summary>
    public string? Alert { get; init; }

    /// <summary>Writes that took effect more than once.</summary>
    public static readonly Explained Duplicates = new(WrongData: ["duplicated", "twice"]);

    /// <summary>Writes that never reached their destination, or had not by the end of the run.</summary>
    public static readonly Explained Undelivered = new(WrongData: ["missed", "pending", "half-done"]);

    /// <summary>Stale reads from a cache or a derived store.</summary>
    public static readonly Explained StaleCopies = new(
        WrongData: ["old-entry", "not-stored", "older-version"]
    );

    /// <summary>Stale reads from a replica that had not applied a write yet.</summary>
    public static readonly Explained LaggingReplica = new(WrongData: ["replica-behind"]);

    public static implicit operator Explained(Symptoms symptoms) => new(symptoms);
}
