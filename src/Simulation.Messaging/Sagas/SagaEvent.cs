using System.Globalization;
using Simulation.Histories;

namespace Simulation.Messaging.Sagas;

/// <summary>The outcome of a step in a choreographed saga.</summary>
internal enum SagaStepOutcome
{
    /// <summary>The step completed, so the next one can start.</summary>
    Done,

    /// <summary>The step was rejected, so the earlier ones are compensated.</summary>
    Refused,

    /// <summary>The step was compensated, so the previous one is compensated next.</summary>
    Undone,
}

/// <summary>An event that reports a step's outcome to the other services.</summary>
/// <param name="Saga">The saga ID, which is the client's operation number.</param>
/// <param name="StepIndex">The zero-based step index.</param>
/// <param name="Fact">The step's outcome.</param>
/// <param name="Key">The key of the client's request.</param>
/// <param name="Value">The value of the client's request.</param>
internal sealed record SagaEvent(int Saga, int StepIndex, SagaStepOutcome Fact, string Key, Value Value)
{
    /// <summary>The unique event ID, used for deduplication.</summary>
    public string Name => string.Create(CultureInfo.InvariantCulture, $"{Saga}.{StepIndex}.{(int)Fact}");

    /// <summary>Whether the event triggers compensation.</summary>
    public bool TriggersCompensation => Fact != SagaStepOutcome.Done;

    /// <summary>
    /// The index of the step that reacts to this event. It is out of range if the saga has ended.
    /// </summary>
    public int NextStepIndex => TriggersCompensation ? StepIndex - 1 : StepIndex + 1;

    /// <summary>Returns whether this event ends the saga.</summary>
    public bool IsLast(int stepCount) => NextStepIndex < 0 || NextStepIndex == stepCount;

    /// <summary>Encodes the event as a message payload.</summary>
    public Value ToValue() =>
        Value.Of(Value.Of((long)Saga), Value.Of((long)StepIndex), Value.Of((long)Fact), Value.Of(Key), Value);

    /// <summary>Decodes a message payload.</summary>
    public static SagaEvent Of(Value message)
    {
        ReadOnlySpan<Value> parts = message.Items;
        return new SagaEvent(
            checked((int)parts[0].AsNumber),
            checked((int)parts[1].AsNumber),
            (SagaStepOutcome)parts[2].AsNumber,
            parts[3].AsText!,
            parts[4]
        );
    }
}
