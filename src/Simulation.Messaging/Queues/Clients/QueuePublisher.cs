using System.Globalization;
using Simulation.Components.Queues.State;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Messaging.Producers;
using Simulation.Messaging.Queues.Brokers;

namespace Simulation.Messaging.Queues.Clients;

/// <summary>
/// A queue publisher embedded in a process. It resends each message until it gets a confirm, so a lost confirm
/// causes a duplicate.
/// </summary>
/// <param name="connect">Creates the connection from its timers and the handler of its silence.</param>
/// <param name="options">The producer options.</param>
/// <param name="createTimer">Creates a timer of the host process.</param>
/// <param name="clock">The node's clock.</param>
/// <param name="random">The random stream for backoff jitter.</param>
/// <param name="listener">Receives the results.</param>
internal sealed class QueuePublisher(
    Func<TimerFactory, Action, QueueConnection> connect,
    ProducerOptions options,
    TimerFactory createTimer,
    NodeClock clock,
    RandomStream random,
    ISendListener listener
)
{
    /// <summary>The RabbitMQ .NET client's default limit on unconfirmed messages.</summary>
    private const int DefaultMaxInFlight = 128;

    /// <summary>The messages waiting to be sent, by number.</summary>
    private readonly SortedDictionary<long, SentMessage> _unsentMessages = [];

    /// <summary>The messages waiting for a confirm, by number.</summary>
    private readonly SortedDictionary<long, SentMessage> _unconfirmedMessages = [];
    private SimTime _nextCheckAt;
    private SimTime _notBefore;
    private int _failureCount;
    private long _sentCount;

    /// <summary>Whether the broker has a memory alarm. The publisher then waits instead of failing over.</summary>
    private bool _isBlocked;

    private ProcessTimer TimeoutTimer => field ??= CreateTimer("patience", HandleTimeouts);

    private ProcessTimer WakeTimer => field ??= createTimer("wake", Drain);

    private QueueConnection Queue => field ??= connect(CreateTimer, OnDisconnected);

    private bool WantsConfirms => options.Acks != ProducerAcks.None;

    private SimTime Monotonic => clock.Monotonic;

    public string Describe() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{_unsentMessages.Count} to send, {_unconfirmedMessages.Count} unconfirmed"
        );

    /// <summary>Starts connecting to the nearest broker.</summary>
    public void Connect() => Queue.Connect();

    /// <summary>Queues a message for the next <see cref="Drain"/>, and returns its publish sequence number.</summary>
    public long Add(QueuedMessage message, in SentRecord record)
    {
        _unsentMessages.Add(_sentCount, new SentMessage(_sentCount, message, record, Monotonic));
        if (!TimeoutTimer.IsSet)
        {
            CheckTimeoutsAfter(Shorter(options.Timeout, options.AttemptTimeout));
        }

        return _sentCount++;
    }

    /// <summary>
    /// Removes a message that is waiting to be sent. Returns true if the queue definitely does not have it. A
    /// message that is waiting for its confirm stays, so that an unresponsive broker is still detected.
    /// </summary>
    public bool Withdraw(long number)
    {
        if (_unconfirmedMessages.TryGetValue(number, out SentMessage? unconfirmed))
        {
            unconfirmed.IsWithdrawn = true;
        }

        return _unsentMessages.Remove(number, out SentMessage? unsent) && !unsent.MayBeEnqueued;
    }

    /// <summary>Handles an established connection. Returns false if this instance does not own it.</summary>
    public bool TryHandleConnected(Connection connection)
    {
        if (!Queue.Owns(connection))
        {
            return false;
        }

        Drain();
        return true;
    }

    /// <summary>Handles a broker's message. Returns false if this instance does not own the connection.</summary>
    public bool TryHandle(Connection connection, object message)
    {
        if (!Queue.Owns(connection))
        {
            return false;
        }

        Queue.RecordActivity();
        if (message is Confirmed confirmed)
        {
            OnConfirmed(confirmed);
        }
        else if (message is ConnectionBlocked)
        {
            _isBlocked = true;
        }
        else if (message is ConnectionUnblocked)
        {
            RestartAttempts();
            _isBlocked = false;
            Drain();
        }

        return true;
    }

    /// <summary>Handles a connection reset. Returns false if this instance does not own the connection.</summary>
    public bool TryHandleReset(Connection connection)
    {
        if (!Queue.Owns(connection))
        {
            return false;
        }

        OnDisconnected();
        return true;
    }

    /// <summary>Creates a timer after which more messages may be sent.</summary>
    private ProcessTimer CreateTimer(string name, Action due) => createTimer(name, () =>
        {
            due();
            Drain();
        });

    /// <summary>Sends waiting messages, oldest first, up to the in-flight limit.</summary>
    public void Drain()
    {
        if (Monotonic < _notBefore)
        {
            WakeTimer.Set(_notBefore - Monotonic);
            return;
        }

        while (
            Queue.IsOpen
            && !_isBlocked
            && _unconfirmedMessages.Count < (options.InFlight ?? DefaultMaxInFlight)
            && _unsentMessages.Count > 0
        )
        {
            (long next, SentMessage sent) = _unsentMessages.First();
            _unsentMessages.Remove(next);
            Queue.Send(new Publish(next, sent.Message, WantsConfirms));
            if (!WantsConfirms)
            {
                End(sent, Outcome.Succeeded, null);
                continue;
            }

            sent.MayBeEnqueuedEarlier = sent.MayBeEnqueued;
            sent.MayBeEnqueued = true;
            sent.SentAt = Monotonic;
            _unconfirmedMessages.Add(next, sent);
            if (Monotonic + options.AttemptTimeout < _nextCheckAt)
            {
                // While the publisher had no connection, the timer watched only the timeout of whole messages.
                CheckTimeoutsAfter(options.AttemptTimeout);
            }
        }
    }

    private void OnConfirmed(Confirmed confirmed)
    {
        if (!_unconfirmedMessages.Remove(confirmed.Number, out SentMessage? sent))
        {
            // The message has already timed out.
            return;
        }

        if (confirmed.IsAck)
        {
            _failureCount = 0;
            End(sent, Outcome.Succeeded, null);
        }
        else
        {
            sent.MayBeEnqueued = sent.MayBeEnqueuedEarlier;
            Requeue(sent);
            _notBefore = Monotonic + options.Backoff.DelayAfter(_failureCount++, random);
        }

        Drain();
    }

    private void Requeue(SentMessage sent)
    {
        if (!sent.IsWithdrawn)
        {
            _unsentMessages.Add(sent.Number, sent);
        }
    }

    /// <summary>
    /// Fails over to the next broker and requeues unconfirmed messages, whose outcome is unknown.
    /// </summary>
    private void OnDisconnected()
    {
        _isBlocked = false;
        Queue.Disconnect(options.Backoff.DelayAfter(_failureCount++, random));
        foreach (SentMessage sent in _unconfirmedMessages.Values)
        {
            Requeue(sent);
        }

        _unconfirmedMessages.Clear();
    }

    private void RestartAttempts()
    {
        foreach (SentMessage sent in _unconfirmedMessages.Values)
        {
            sent.SentAt = Monotonic;
        }
    }

    private void HandleTimeouts()
    {
        if (_isBlocked)
        {
            RestartAttempts();
        }

        SimTime now = Monotonic;
        SentMessage[] old =
        [
            .. _unconfirmedMessages
                .Values.Concat(_unsentMessages.Values)
                .Where(sent => sent.CreatedAt + options.Timeout <= now),
        ];
        foreach (SentMessage sent in old)
        {
            _unconfirmedMessages.Remove(sent.Number);
            _unsentMessages.Remove(sent.Number);
            End(sent, sent.MayBeEnqueued ? Outcome.Lost : Outcome.Refused, "not confirmed in time");
        }

        if (_unconfirmedMessages.Values.Any(sent => sent.SentAt + options.AttemptTimeout <= now))
        {
            OnDisconnected();
        }

        SimDuration next = SimDuration.MaxValue;
        foreach (SentMessage sent in _unsentMessages.Values.Take(1))
        {
            next = Shorter(next, sent.CreatedAt + options.Timeout - now);
        }

        foreach (SentMessage sent in _unconfirmedMessages.Values)
        {
            next = Shorter(next, sent.CreatedAt + options.Timeout - now);
            next = Shorter(next, sent.SentAt + options.AttemptTimeout - now);
        }

        if (next != SimDuration.MaxValue)
        {
            CheckTimeoutsAfter(next);
        }
    }

    private void CheckTimeoutsAfter(SimDuration delay)
    {
        _nextCheckAt = Monotonic + delay;
        TimeoutTimer.Set(delay);
    }

    private static SimDuration Shorter(SimDuration one, SimDuration other) => one < other ? one : other;

    private void End(SentMessage sent, Outcome outcome, string? error) =>
        listener.OnSent(sent.Record, outcome, -1, error);

    /// <summary>A message whose publish has not completed.</summary>
    /// <param name="number">The producer's sequence number.</param>
    /// <param name="message">The message that every attempt sends.</param>
    /// <param name="record">The history entry.</param>
    /// <param name="since">When the publish was invoked, by the client's clock.</param>
    private sealed class SentMessage(long number, QueuedMessage message, SentRecord record, SimTime since)
    {
        public long Number => number;

        public QueuedMessage Message => message;

        public SentRecord Record => record;

        public SimTime CreatedAt => since;

        /// <summary>The time of the last attempt, by the client's clock.</summary>
        public SimTime SentAt { get; set; }

        /// <summary>Whether the queue may have the message.</summary>
        public bool MayBeEnqueued { get; set; }

        /// <summary>Whether the queue may have had the message before the last attempt.</summary>
        public bool MayBeEnqueuedEarlier { get; set; }

        /// <summary>Whether the caller has stopped waiting, so that the message must not be resent.</summary>
        public bool IsWithdrawn { get; set; }
    }
}
