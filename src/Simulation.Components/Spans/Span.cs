using Simulation.Components.Stores;
using Simulation.Kernel.Time;

namespace Simulation.Components.Spans;

/// <summary>The kind of work that a trace span covers.</summary>
internal enum SpanKind
{
    /// <summary>A server span, in which a service replica handles a request.</summary>
    Serve,

    /// <summary>A client span, in which a service replica waits for the reply to one attempt.</summary>
    Call,
}

/// <summary>One span of a request's distributed trace.</summary>
internal sealed class Span
{
    private readonly SpanCollector _collector;

    internal Span(SpanCollector collector, int number, Span? parent, SpanKind kind, string place)
    {
        _collector = collector;
        Number = number;
        Parent = parent;
        Kind = kind;
        Place = place;
        Begin = collector.Now;
    }

    /// <summary>The zero-based index of the span in the run, in order of start time.</summary>
    public int Number { get; }

    /// <summary>The parent span, or null for a request that came directly from a client.</summary>
    public Span? Parent { get; }

    /// <summary>Whether this is a server or a client span.</summary>
    public SpanKind Kind { get; }

    /// <summary>The name of the process that handles the request or is called.</summary>
    public string Place { get; }

    /// <summary>The logical process in the history that issued the operation.</summary>
    public required int Client { get; init; }

    /// <summary>The index of the operation in the history.</summary>
    public required int Operation { get; init; }

    /// <summary>The simulation time at which the span started.</summary>
    public SimTime Begin { get; }

    /// <summary>The time spent waiting for a worker. Zero for a client span.</summary>
    public SimDuration Queued { get; private set; }

    /// <summary>
    /// The simulation time at which the span ended, or null if a crash or the end of the run left it open.
    /// </summary>
    public SimTime? End { get; private set; }

    /// <summary>The outcome, such as <c>ok</c>, <c>given up</c> or the reason for a refusal.</summary>
    public string Status { get; private set; } = "open";

    /// <summary>Records that a worker has started on the request.</summary>
    internal void LeaveQueue() => Queued = _collector.Now - Begin;

    /// <summary>Starts a child span for a call to another process.</summary>
    /// <param name="place">The name of the called process.</param>
    /// <param name="sent">The request. This instance must not be used for another call.</param>
    internal Span StartClientSpan(string place, KvRequest sent) =>
        _collector.StartClientSpan(this, place, sent);

    /// <summary>Ends the span, unless it has already ended.</summary>
    internal void Close(string status)
    {
        if (End is null)
        {
            End = _collector.Now;
            Status = status;
        }
    }
}
