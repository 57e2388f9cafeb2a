using System.Globalization;
using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Queues.State;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Messaging.Consumers;
using Simulation.Messaging.Queues.Brokers;

namespace Simulation.Messaging.Queues.Clients;

/// <summary>A queue consumer that processes and acknowledges messages one at a time.</summary>
/// <param name="member">The consumer's index. Consumer 0 polls the queue length even while busy.</param>
/// <param name="options">The consumer options.</param>
/// <param name="effects">The destinations of side effects.</param>
/// <param name="meters">The consumer metrics.</param>
internal sealed class QueueConsumer(
    int member,
    QueueLayout layout,
    ConsumersOptions options,
    ConsumerEffects effects,
    ConsumerMeters meters
) : Process
{
    /// <summary>The RabbitMQ .NET client's <c>NetworkRecoveryInterval</c>.</summary>
    private static readonly SimDuration RecoveryPause = 5.Seconds;

    /// <summary>How often an idle consumer polls the queue length.</summary>
    private static readonly SimDuration LengthPollInterval = 1.Seconds;

    /// <summary>A quorum queue's limit if none is set: <c>UNLIMITED_PREFETCH_COUNT</c> in rabbit_fifo_client.</summary>
    private const int QuorumPrefetch = 2000;

    private readonly Queue<ReceivedDelivery> _prefetchedDeliveries = new();
    private readonly Stack<int> _idleProcesses = new();
    private QueueConnection _connection = null!;
    private MessageProcessor _processor = null!;
    private DataHistory? _history;
    private ProcessTimer _lengthPollTimer = null!;

    /// <summary>Whether the consumer has closed its connection because its node is draining.</summary>
    private bool _hasShutDown;

    /// <summary>
    /// The delivery being processed. It can be acknowledged only on the connection that delivered it.
    /// </summary>
    private ReceivedDelivery _currentDelivery;
    private bool _canSettle;

    /// <summary>The history index of the pending check for an empty queue, or -1.</summary>
    private int _emptyCheckOperation = -1;
    private int _emptyCheckProcess;

    /// <summary>The queue that it consumes.</summary>
    public QueueLayout Queue => layout;

    /// <summary>The messages that the consumer has received and not finished processing.</summary>
    public IEnumerable<HeldMessage> Unprocessed =>
        _prefetchedDeliveries.Concat(_processor.IsBusy ? [_currentDelivery] : []).Select(one => one.Message);

    private bool SettlesFirst => options.Settle == SettleRule.Before;

    /// <inheritdoc/>
    public override string Describe() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{(_processor.IsBusy ? "at work" : "idle")}, {_prefetchedDeliveries.Count} more at hand"
        );

    /// <inheritdoc/>
    protected override void OnStart()
    {
        TakeRole("consumer");
        _history = DataHistory.OfMessages(World, layout.Name);
        _emptyCheckProcess = _history?.Processes.Begin(Address) ?? 0;
        _lengthPollTimer = CreateTimer("look", PollLength);
        CreateDrainTimer(ProcessNext);
        _processor = new MessageProcessor(
            options,
            effects,
            new EffectLog(World, Address, options.Of),
            output: null,
            new CallContext(Send, CreateTimer, Address),
            OnProcessed
        )
        {
            Crash = () =>
            {
                meters.RecordCrash();
                Exit(options.EffectiveRestartAfter);
            },
        };
        _connection = new QueueConnection(
            Address,
            layout.Brokers,
            target => Connect(target),
            CreateTimer,
            OnConnectionLost
        );
        _connection.Connect();
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message) =>
        Invariant.That(_processor.TryHandle(source, message));

    /// <inheritdoc/>
    protected override void OnConnected(Connection connection)
    {
        _connection.Send(
            new Consume(options.Prefetch ?? (layout.Rules.IsReplicated ? QuorumPrefetch : int.MaxValue))
        );
        _lengthPollTimer.Set(LengthPollInterval);
    }

    /// <inheritdoc/>
    protected override void OnMessage(Connection connection, object message)
    {
        _connection.RecordActivity();
        switch (message)
        {
            case Delivery delivery:
                OnDelivery(delivery);
                break;
            case QueueCount count:
                CompleteEmptyCheck(count.Ready == 0 ? Functions.QueueEmpty : "not empty");
                break;
            case Cancelled:
                OnDisconnected(SimDuration.Zero);
                break;
            default:
                Invariant.That(message is Heartbeat);
                break;
        }
    }

    /// <inheritdoc/>
    protected override void OnReset(Connection connection)
    {
        if (_connection.Owns(connection))
        {
            OnConnectionLost();
        }
    }

    private void OnDelivery(Delivery delivery)
    {
        HeldMessage message = delivery.Message;
        if (message.IsRedelivered)
        {
            meters.Redeliveries.Add();
        }

        int operation = -1;
        int process = 0;
        if (_history is { } history && message.Message.Identity is null)
        {
            process = _idleProcesses.TryPop(out int idle) ? idle : history.Processes.Begin(Address);
            operation = history.Recorder.Invoke(
                process,
                Functions.Dequeue,
                QueueLayout.Key,
                Value.Nil,
                World.Loop.Now
            );
        }

        var given = new ReceivedDelivery(delivery.Tag, message, operation, process);
        if (SettlesFirst)
        {
            Settle(given, Settlement.Accepted);
        }

        _prefetchedDeliveries.Enqueue(given);
        ProcessNext();
    }

    /// <summary>
    /// Shuts down gracefully while the node drains: acknowledges the current message, then closes the connection so
    /// that the broker requeues the prefetched ones. Reconnects if the restart is cancelled.
    /// </summary>
    private void FollowDrain()
    {
        if (_hasShutDown && !Address.Node.IsDraining)
        {
            _hasShutDown = false;
            _connection.Connect();
        }
        else if (!_hasShutDown && Address.Node.IsDraining && !(_processor.IsBusy && _canSettle))
        {
            _hasShutDown = true;
            OnDisconnected(pause: null);
        }
    }

    private void ProcessNext()
    {
        FollowDrain();
        if (!_processor.IsBusy && _prefetchedDeliveries.TryDequeue(out ReceivedDelivery next))
        {
            _currentDelivery = next;
            _canSettle = !SettlesFirst;
            QueuedMessage message = next.Message.Message;
            _processor.Begin(
                new Message(QueueLayout.Key, message.Key, message.Value, message.Write, message.Identity)
                {
                    DeadLetteredBy = message.Death?.Queue,
                }
            );
        }
    }

    private void OnProcessed(Message message, ProcessingResult end)
    {
        if (end == ProcessingResult.Done)
        {
            meters.RecordProcessed(_currentDelivery.Message.At, Now);
        }

        Settlement how =
            end == ProcessingResult.Done ? Settlement.Accepted
            : options.OnPoison == PoisonRule.Retry ? Settlement.Failed
            : options.OnPoison == PoisonRule.Skip ? Settlement.Accepted
            : Settlement.Rejected;
        if (how == Settlement.Failed)
        {
            meters.Mechanisms.RecordPoison(PoisonRule.Retry);
        }
        else if (end == ProcessingResult.Poisoned)
        {
            meters.RecordPoison(options.OnPoison);
        }

        if (_canSettle)
        {
            Settle(_currentDelivery, how);
        }

        ProcessNext();
    }

    private void Settle(in ReceivedDelivery given, Settlement how)
    {
        _connection.Send(new Settled(given.Tag, how));
        if (how == Settlement.Failed)
        {
            End(given, Outcome.Refused, "returned");
        }
        else
        {
            End(given, Outcome.Succeeded, null);
        }
    }

    private void End(in ReceivedDelivery given, Outcome outcome, string? error)
    {
        if (given.Operation >= 0)
        {
            _history!.Recorder.Complete(
                given.Operation,
                outcome,
                outcome == Outcome.Succeeded ? given.Message.Message.Value : Value.Nil,
                World.Loop.Now,
                error
            );
            _idleProcesses.Push(given.Process);
        }
    }

    private void OnConnectionLost()
    {
        if (options.ReconnectAfter is null)
        {
            RunNotes
                .Of(World)
                .State(
                    "consumer-reconnect",
                    $"consumers reconnect after {RecoveryPause}",
                    $"A consumer that lost its connection waited {RecoveryPause} before it connected again, as "
                        + "RabbitMQ's .NET client does by default. For another client, set 'reconnect-after'."
                )
                .Count++;
        }

        OnDisconnected(options.ReconnectAfter ?? RecoveryPause);
    }

    /// <summary>
    /// Handles a lost connection by dropping unacknowledged deliveries. The current message is still
    /// processed, even though it will be redelivered.
    /// </summary>
    private void OnDisconnected(SimDuration? pause)
    {
        _connection.Disconnect(pause);
        _lengthPollTimer.Cancel();
        if (_processor.IsBusy && _canSettle)
        {
            _canSettle = false;
            End(_currentDelivery, Outcome.Refused, "connection lost");
        }

        if (!SettlesFirst)
        {
            foreach (ReceivedDelivery given in _prefetchedDeliveries)
            {
                End(given, Outcome.Refused, "connection lost");
            }

            _prefetchedDeliveries.Clear();
        }

        CompleteEmptyCheck("connection lost");
    }

    private void PollLength()
    {
        _lengthPollTimer.Set(LengthPollInterval);
        if (_emptyCheckOperation < 0 && !_processor.IsBusy)
        {
            _emptyCheckOperation = _history?.Recorder.Invoke(
                _emptyCheckProcess,
                Functions.Dequeue,
                QueueLayout.Key,
                Value.Nil,
                World.Loop.Now
            ) ?? -1;
            _connection.Send(new CountRequest());
        }
        else if (member == 0)
        {
            _connection.Send(new CountRequest());
        }
    }

    /// <summary>Completes the pending check for an empty queue as a failed dequeue.</summary>
    private void CompleteEmptyCheck(string reason)
    {
        if (_emptyCheckOperation >= 0)
        {
            _history!.Recorder.Complete(
                _emptyCheckOperation,
                Outcome.Refused,
                Value.Nil,
                World.Loop.Now,
                reason
            );
            _emptyCheckOperation = -1;
        }
    }

    /// <summary>A received delivery.</summary>
    /// <param name="Tag">The delivery tag.</param>
    /// <param name="Operation">The dequeue's index in the history, or -1 if there is no history.</param>
    /// <param name="Process">The logical process in the history.</param>
    private readonly record struct ReceivedDelivery(
        long Tag,
        HeldMessage Message,
        int Operation,
        int Process
    );
}
