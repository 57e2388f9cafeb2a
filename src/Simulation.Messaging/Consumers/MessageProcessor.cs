using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Consumers;

/// <summary>The result of processing a message.</summary>
internal enum ProcessingResult
{
    /// <summary>The message was processed.</summary>
    Done,

    /// <summary>The message is poison and cannot be processed.</summary>
    Poisoned,
}

/// <summary>
/// The default message processor. It waits for the processing time, applies the side effect and records the
/// effect in the history. A write is retried until its target acknowledges it.
/// </summary>
internal sealed class MessageProcessor : IMessageProcessor
{
    /// <summary>The backoff after a failed write.</summary>
    private static readonly SimDuration RetryPause = 100.Milliseconds;

    private readonly ConsumersOptions _options;
    private readonly ConsumerEffects _effects;
    private readonly EffectLog _history;
    private readonly ProcessTimer _timer;
    private readonly RandomStream _random;
    private readonly MessageOutput? _output;
    private readonly TargetWriter? _writer;
    private readonly TargetWriter? _deadLetterWriter;
    private readonly Action<Message, ProcessingResult> _onProcessed;
    private readonly ConsumerUsage _usage;
    private Message _message;
    private int _effectId = -1;

    /// <summary>Creates an idle processor.</summary>
    /// <param name="options">The consumer options.</param>
    /// <param name="effects">The destinations of side effects.</param>
    /// <param name="history">Records side effects in the history.</param>
    /// <param name="output">If not null, forwards each message to another topic without waiting.</param>
    /// <param name="callContext">The consumer's process.</param>
    /// <param name="onProcessed">Called when processing ends. It may start the next message.</param>
    public MessageProcessor(
        ConsumersOptions options,
        ConsumerEffects effects,
        EffectLog history,
        MessageOutput? output,
        CallContext callContext,
        Action<Message, ProcessingResult> onProcessed
    )
    {
        ProcessRef self = callContext.Address;
        _options = options;
        _usage = new ConsumerUsage(self, "work");
        _effects = effects;
        _history = history;
        _output = output;
        _onProcessed = onProcessed;
        _timer = callContext.CreateTimer("work", Finish);
        _random = self.World.Random.Split($"work/{self.Name}/{self.Incarnation}");
        _writer =
            effects.Into is { } into && output is null
                ? new TargetWriter(into, callContext, OnWritten)
                : null;
        _deadLetterWriter = effects.DeadLetters is { } target
            ? new TargetWriter(target, callContext, OnDeadLettered)
            : null;
    }

    /// <summary>Called after a reply has ended processing. The process does not see replies itself.</summary>
    public Action? AfterReply { get; init; }

    /// <summary>Crashes the consumer's process. The processor stays busy until then.</summary>
    public required Action Crash { get; init; }

    /// <inheritdoc/>
    public bool IsBusy => _usage.IsBusy;

    /// <inheritdoc/>
    public void Begin(in Message message)
    {
        Invariant.That(!IsBusy);
        _message = message;
        var work = new SimDuration(_options.Work.Draw(_random));
        _usage.Begin(work);
        _timer.Set(work);
    }

    /// <inheritdoc/>
    public void Stop()
    {
        _usage.End();
        _timer.Cancel();
        _writer?.Cancel();
        _deadLetterWriter?.Cancel();
    }

    private void Finish()
    {
        if (_options.IsPoison(_message))
        {
            HandlePoison();
        }
        else
        {
            ApplyEffect();
        }
    }

    /// <inheritdoc/>
    /// <remarks>Only late replies to completed calls reach the process, and they are ignored.</remarks>
    public bool TryHandle(ProcessRef source, object message) =>
        _writer is not null || _deadLetterWriter is not null;

    private void HandlePoison()
    {
        if (_options.OnPoison == PoisonRule.Crash)
        {
            Crash();
            return;
        }

        if (_deadLetterWriter is not null)
        {
            _deadLetterWriter.Begin(_message, _message.KeyOfEffect(_effects.Number));
            return;
        }

        _effects.ExternalDeadLetters?.Performed(_message.Write);
        End(ProcessingResult.Poisoned);
    }

    private void ApplyEffect()
    {
        if (_output is not null)
        {
            _output.Send(_message);
            End(ProcessingResult.Done);
            return;
        }

        _effectId = _history.Begin(_message);
        if (_writer is not null)
        {
            _writer.Begin(_message, _message.KeyOfEffect(_effects.Number));
            return;
        }

        _effects.External!.Performed(_message.Write);
        _history.End(_effectId, Outcome.Succeeded, null);
        End(ProcessingResult.Done);
    }

    private void OnWritten(KvReply reply)
    {
        (Outcome outcome, string? reason) = reply.Status switch
        {
            KvStatus.Done when !reply.ChangedNothing => (Outcome.Succeeded, null),
            KvStatus.Done or KvStatus.Mismatch => (Outcome.Refused, "done before"),
            KvStatus.Refused => (Outcome.Refused, reply.Reason),
            _ => (Outcome.Lost, reply.Reason),
        };
        _history.End(_effectId, outcome, reason);
        EndOrRetry(reply, ProcessingResult.Done);
    }

    private void OnDeadLettered(KvReply reply) => EndOrRetry(reply, ProcessingResult.Poisoned);

    private void EndOrRetry(KvReply reply, ProcessingResult result)
    {
        if (reply.Status is KvStatus.Done or KvStatus.Mismatch)
        {
            End(result);
            AfterReply?.Invoke();
        }
        else
        {
            _timer.Set(RetryPause);
        }
    }

    private void End(ProcessingResult end)
    {
        _usage.End();
        _onProcessed(_message, end);
    }
}
