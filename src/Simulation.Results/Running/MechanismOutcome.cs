using Simulation.Kernel.Time;

namespace Simulation.Results.Running;

/// <summary>Something that a component did, once or without a long break, that can explain a result.</summary>
/// <param name="Component">The component's name.</param>
/// <param name="Name">The kind, such as <c>offset-rewind</c>.</param>
/// <param name="Text">The place and a description of the most significant occurrence.</param>
/// <param name="First">The time of the first occurrence.</param>
/// <param name="Last">The time of the last occurrence.</param>
internal sealed record MechanismOutcome(
    string Component,
    string Name,
    string Text,
    SimTime First,
    SimTime Last
)
{
    /// <summary>The <see cref="Text"/> without its place, or null if no component recorded it.</summary>
    public string? Clause { get; init; }

    /// <summary>The number of occurrences, or 0 if they are not counted.</summary>
    public long Count { get; init; } = 1;

    /// <summary>The shard at which it occurred, as in <see cref="Cause.Shard"/>, or null.</summary>
    public string? Shard { get; init; }

    /// <summary>The size of the described occurrence, which is comparable within one kind.</summary>
    public double Weight { get; init; }

    /// <summary>The start and the end of the described occurrence.</summary>
    public (SimTime Start, SimTime End) Example { get; init; } = (First, Last);

    /// <summary>The delay that <see cref="Text"/> blames, or null unless it was recorded at an instant.</summary>
    public SimDuration? Delay { get; init; }

    /// <summary>The time that all occurrences cover, or null if they are neither delays nor periods.</summary>
    public SimDuration? Extent => Example.End > Example.Start ? Last - First : Last - First + Delay;

    /// <summary>The general results that it can explain.</summary>
    public Symptom Explains { get; init; }

    /// <summary>The error that its component returns or raises because of it, or null.</summary>
    public FailureReason? Error { get; init; }

    /// <summary>
    /// Each <see cref="WriteExplanation.Kind"/> or <see cref="WrongDataOutcome.Mechanism"/> that it causes.
    /// </summary>
    public IReadOnlyList<string> WrongData { get; init; } = [];

    /// <summary>Its component, and those that the component uses.</summary>
    public IReadOnlyList<string> Reach { get; init; } = [Component];

    /// <summary>The burn rate alert that it explains, or null.</summary>
    public string? Alert { get; init; }

    /// <summary>Returns whether a delay is unknown, or accounts for at least half of an effect.</summary>
    public static bool Suffices(SimDuration? delay, SimDuration effect) =>
        delay is not { } known || known * 2 >= effect;

    /// <summary>Returns whether it can explain a kind of wrong data in a component.</summary>
    public bool ExplainsWrongData(string component, string kind) =>
        WrongData.Contains(kind, StringComparer.Ordinal) && Reach.Contains(component, StringComparer.Ordinal);
}

/// <summary>The values of the models' <c>Symptoms</c>, which describes them but is not visible to reports.</summary>
[Flags]
internal enum Symptom
{
    None = 0,
    Failures = 1,
    FailuresBehind = 2,
    UsualFailures = 4,
    SingleFailures = 8,
    OverloadBehind = 16,
    LockWaits = 32,
    Metrics = 64,
    Difference = 128,
    LateRecovery = 256,
}
