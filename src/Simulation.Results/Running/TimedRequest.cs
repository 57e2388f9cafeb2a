using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Results.Running;

/// <summary>What the metrics need to know of a request. Unlike an <see cref="Operation"/>, it has no values.</summary>
/// <param name="Invoked">The time at which it was sent.</param>
/// <param name="Ended">The time at which its client got a response or gave up, or else the maximum time.</param>
/// <param name="Kind">All else, which many requests share.</param>
internal readonly record struct TimedRequest(SimTime Invoked, SimTime Ended, RequestKind Kind)
{
    /// <inheritdoc cref="Operation.Completed"/>
    public SimTime? Completed => Ended == SimTime.MaxValue ? null : Ended;

    /// <inheritdoc cref="Operation.IsAnswered"/>
    public bool IsAnswered => Kind.IsAnswered;

    /// <summary>The response time. Only a completed request has one.</summary>
    public SimDuration Latency => Ended - Invoked;
}

/// <summary>The properties by which requests are selected and counted.</summary>
/// <param name="Number">The index among the kinds of a <see cref="RequestTable"/>.</param>
/// <param name="Function">The name of the operation's function.</param>
/// <param name="Region">The region of the client.</param>
/// <param name="Outcome">The outcome that the client observed.</param>
/// <param name="Traits">The other properties.</param>
internal sealed record RequestKind(
    int Number,
    string Function,
    string Region,
    Outcome Outcome,
    RequestTraits Traits
)
{
    /// <inheritdoc cref="Operation.IsAnswered"/>
    public bool IsAnswered => Has(RequestTraits.Answered);

    /// <summary>Whether the request asked only to read, whatever its outcome.</summary>
    public bool IsRead => Has(RequestTraits.Read);

    public bool Has(RequestTraits trait) => (Traits & trait) != 0;

    public static RequestTraits TraitsOf(Operation operation)
    {
        static RequestTraits If(bool applies, RequestTraits trait) => applies ? trait : RequestTraits.None;

        bool onlyReads = operation.OnlyReads;
        bool isRead =
            operation.Function != Functions.Transaction
                ? onlyReads
                : (operation.Argument.Items.IsEmpty ? operation.Result : operation.Argument).Items
                    is [_, ..] steps
                    && Operation.AreReads(steps);
        RequestTraits traits = If(onlyReads, RequestTraits.OnlyReads) | If(isRead, RequestTraits.Read);
        return operation.IsAnswered
            ? traits | RequestTraits.Answered | If(operation.IsAborted, RequestTraits.Aborted)
            : traits
                | If(operation.IsAborted, RequestTraits.Aborted)
                | If(
                    operation.Outcome == Outcome.Refused
                        || Operation.IsAnswer(Outcome.Refused, operation.Error),
                    RequestTraits.Declined
                );
    }
}

/// <summary>The properties of a request that its function and outcome do not determine.</summary>
[Flags]
internal enum RequestTraits
{
    None = 0,

    /// <inheritdoc cref="Operation.IsAnswered"/>
    Answered = 1,

    /// <inheritdoc cref="Operation.IsAborted"/>
    Aborted = 2,

    /// <inheritdoc cref="Operation.OnlyReads"/>
    OnlyReads = 4,

    /// <inheritdoc cref="RequestKind.IsRead"/>
    Read = 8,

    /// <summary>A run of a script's function failed with a refusal, or with a definite response to a call.</summary>
    Declined = 16,
}
