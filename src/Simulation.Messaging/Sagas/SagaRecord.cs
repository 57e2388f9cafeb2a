using Simulation.Components;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Sagas;

/// <summary>The result of a step.</summary>
internal enum StepResult
{
    /// <summary>The step was executed or compensated.</summary>
    Done,

    /// <summary>The step was rejected and had no effect.</summary>
    Refused,

    /// <summary>
    /// Retries were exhausted with an unknown outcome, so this step must also be compensated.
    /// </summary>
    GivenUp,
}

/// <summary>The immutable state of a saga.</summary>
/// <param name="Id">The saga ID, which is the client's operation number.</param>
/// <param name="Key">The key of the client's request.</param>
/// <param name="Value">The value of the client's request.</param>
/// <param name="Began">The start time, by the clock of the leader at that time.</param>
internal sealed record SagaRecord(int Id, string Key, Value Value, SimTime Began)
{
    /// <summary>The zero-based index of the step being executed or compensated.</summary>
    public int Step { get; init; }

    /// <summary>Whether the saga is compensating.</summary>
    public bool IsCompensating { get; init; }

    /// <summary>The number of steps finished in either direction.</summary>
    public int TransitionCount { get; init; }

    /// <summary>The end time, or null while the saga is running.</summary>
    public SimTime? Ended { get; init; }

    /// <summary>
    /// Returns the state after the current step ends at the given time on the leader's clock.
    /// </summary>
    public SagaRecord After(StepResult end, int stepCount, SimTime at)
    {
        (bool isUndoing, int step) = (IsCompensating, end) switch
        {
            (false, StepResult.Done) => (false, Step + 1),
            (false, StepResult.GivenUp) => (true, Step),
            _ => (true, Step - 1),
        };
        return this with
        {
            IsCompensating = isUndoing,
            Step = step,
            TransitionCount = TransitionCount + 1,
            Ended = step < 0 || step == stepCount ? at : Ended,
        };
    }
}

/// <summary>An orchestrator's decision, which is logged before it is acted on.</summary>
internal closed record SagaCommand(int Saga, SimTime At) : ISized
{
    /// <inheritdoc/>
    public virtual long PayloadBytes => Payload.Mark;

    /// <summary>Starts a saga.</summary>
    internal sealed record Begin(int Saga, SimTime At, string Key, Value Value) : SagaCommand(Saga, At)
    {
        /// <inheritdoc/>
        public override long PayloadBytes => Payload.Mark + Payload.Of(Key, Value);
    }

    /// <summary>Records the result of a step.</summary>
    internal sealed record Advance(int Saga, SimTime At, int Step, bool IsCompensating, StepResult End)
        : SagaCommand(Saga, At);

    /// <summary>Closes a finished saga that holds no locks.</summary>
    internal sealed record Close(int Saga, SimTime At) : SagaCommand(Saga, At);
}

/// <summary>An immutable snapshot of all sagas.</summary>
/// <param name="Open">The sagas that are running or releasing their locks.</param>
/// <param name="Closed">Whether each closed saga completed.</param>
internal sealed record SagaImage(
    IReadOnlyList<SagaRecord> Open,
    IReadOnlyList<KeyValuePair<int, bool>> Closed
) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes =>
        Payload.Sum(Open, one => 2 * Payload.Mark + Payload.Of(one.Key, one.Value))
        + Closed.Count * Payload.Number;
}
