using Simulation.Kernel.Time;

namespace Simulation.Scenarios.Running;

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
    /// <summary>The number of occurrences, or 0 if they are not counted.</summary>
    public long Count { get; init; } = 1;

    /// <summary>The size of the described occurrence, which is comparable within one kind.</summary>
    public double Weight { get; init; }

    /// <summary>The start and the end of the described occurrence.</summary>
    public (SimTime Start, SimTime End) Example { get; init; } = (First, Last);

    /// <summary>The results that it can explain.</summary>
    public IReadOnlyList<Symptom> Explains { get; init; } = [];
}

/// <summary>A kind of result at one component.</summary>
/// <param name="Component">The component, or the words by which metrics mention an alert.</param>
/// <param name="Kind">
/// One of the constants, the error of failed requests, a <see cref="WriteExplanation.Kind"/> or a
/// <see cref="WrongDataOutcome.Mechanism"/>.
/// </param>
internal sealed record Symptom(string Component, string Kind)
{
    /// <summary>Failed or slow requests.</summary>
    public const string Requests = "requests";

    /// <summary>Failed or slow requests that passed through the mechanism's component on their way.</summary>
    public const string ForwardedRequests = "forwarded-requests";

    /// <summary>Requests that waited in a queue, or found it full.</summary>
    public const string QueuedRequests = "queued-requests";

    /// <summary>Failed or slow requests that no fault has affected.</summary>
    public const string UsualRequests = "usual-requests";

    /// <summary>Failed or slow requests, of which each occurrence accounts for one.</summary>
    public const string SingleRequests = "single-requests";

    /// <summary>Requests that waited for a lock.</summary>
    public const string LockWaits = "lock-waits";

    /// <summary>A difference from the designs that lack the mechanism.</summary>
    public const string Difference = "difference";

    /// <summary>The component's own metrics.</summary>
    public const string Metrics = "metrics";
}
