using Simulation.Kernel.Time;

namespace Simulation.Results.Running;

/// <summary>One span in the distributed trace of a request.</summary>
/// <param name="Number">The zero-based index of the span in the run, in order of start time.</param>
/// <param name="Parent">The index of the parent span, or null for the root span of a client request.</param>
/// <param name="IsCall">True if a replica is waiting for another process, false if it is serving a
/// request.</param>
/// <param name="Place">The process that serves the request or is called.</param>
/// <param name="Client">The logical process in the history that sent the request.</param>
/// <param name="Operation">The index of the request's operation in the history.</param>
/// <param name="Begin">The start time.</param>
/// <param name="Queued">The time spent waiting for a worker.</param>
/// <param name="End">The end time, or null if a crash or the end of the run left the span open.</param>
/// <param name="Status">A short description of the outcome.</param>
public sealed record SpanOutcome(
    int Number,
    int? Parent,
    bool IsCall,
    string Place,
    int Client,
    int Operation,
    SimTime Begin,
    SimDuration Queued,
    SimTime? End,
    string Status
);
