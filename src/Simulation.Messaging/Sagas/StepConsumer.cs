using Simulation.Components.Calls;
using Simulation.Components.Transactions;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Messaging.Consumers;

namespace Simulation.Messaging.Sagas;

/// <summary>
/// Consumes saga events, and executes or compensates its own step when an event calls for it.
/// </summary>
internal sealed class StepConsumer : IMessageProcessor
{
    private readonly ChoreographyLayout _layout;
    private readonly int _stepIndex;
    private readonly StepService _service;
    private readonly ProcessTimer _skipTimer;
    private readonly Action<Message, ProcessingResult> _onProcessed;
    private readonly ConsumerUsage _usage;
    private Message _message;
    private StepTask? _task;

    /// <summary>
    /// Creates the processor for the step with the given index. <c>ended</c> is called after each message.
    /// </summary>
    public StepConsumer(
        ChoreographyLayout layout,
        int stepIndex,
        ProcessRef self,
        CallContext callContext,
        RandomStream random,
        Action<Message, ProcessingResult> onProcessed
    )
    {
        _layout = layout;
        _usage = new ConsumerUsage(self, "runs-on");
        _stepIndex = stepIndex;
        _service = new StepService(layout, stepIndex, self, callContext, random, End);
        _skipTimer = callContext.CreateTimer("passed", End);
        _onProcessed = onProcessed;
    }

    /// <inheritdoc/>
    public bool IsBusy => _usage.IsBusy;

    /// <inheritdoc/>
    public void Begin(in Message message)
    {
        _usage.Begin(SimDuration.Zero);
        _message = message;
        if (
            !_layout.BelongsToSaga(message.Key)
            || SagaEvent.Of(message.Value) is not { } received
            || received.NextStepIndex != _stepIndex
        )
        {
            _skipTimer.Set(SimDuration.Zero);
            return;
        }

        SagaStepOutcome fact =
            received.TriggersCompensation ? SagaStepOutcome.Undone
            : _layout.Options.Steps[_stepIndex].Rejects(_stepIndex, received.Key, received.Value)
                ? SagaStepOutcome.Refused
            : SagaStepOutcome.Done;
        _task = new StepTask(received.Name, received with { StepIndex = _stepIndex, Fact = fact });
        _service.Begin(_task);
    }

    /// <inheritdoc/>
    /// <remarks>A database transaction in progress continues, and its event is still published.</remarks>
    public void Stop()
    {
        _usage.End();
        _task = null;
        _skipTimer.Cancel();
    }

    /// <inheritdoc/>
    /// <remarks>Replies to a previous incarnation or a completed call are accepted and ignored.</remarks>
    public bool TryHandle(ProcessRef source, object message) =>
        _service.TryHandle(source, message) || message is TransactionReply;

    private void End(StepTask task)
    {
        if (ReferenceEquals(task, _task))
        {
            _task = null;
            End();
        }
    }

    private void End()
    {
        _usage.End();
        _onProcessed(_message, ProcessingResult.Done);
    }
}
