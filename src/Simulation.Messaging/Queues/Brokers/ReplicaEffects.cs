using Simulation.Components.Queues.State;

namespace Simulation.Messaging.Queues.Brokers;

/// <summary>
/// Performs a quorum queue's side effects. The leader routes deliveries and responses to each consumer's
/// broker, and publishes dead letters.
/// </summary>
internal sealed class ReplicaEffects(int place, QueueLayout layout, QueueTruth truth) : IQueueEffects
{
    private QueueState _state = null!;
    private Channels _channels = null!;
    private FollowerLinks _followers = null!;
    private DeadLetterPublisher? _deadLetters;

    /// <summary>Whether this broker is the leader and has applied all entries from earlier terms.</summary>
    public bool IsLeading { get; set; }

    /// <summary>Connects this instance to the broker's parts at startup.</summary>
    public void Begin(
        QueueState state,
        Channels channels,
        FollowerLinks followers,
        DeadLetterPublisher? deadLetters
    )
    {
        _state = state;
        _channels = channels;
        _followers = followers;
        _deadLetters = deadLetters;
    }

    /// <summary>Resends the unacknowledged messages of the local consumers after this broker becomes leader.</summary>
    public void RedeliverLocally()
    {
        foreach (Subscriber subscriber in _state.Subscribers.Where(one => one.Id.Broker == place))
        {
            foreach ((long tag, UnackedMessage taken) in subscriber.Unacked)
            {
                _channels.Deliver(subscriber.Id.Number, tag, taken.Message);
            }
        }
    }

    /// <inheritdoc/>
    public void OnEnqueued(HeldMessage message)
    {
        truth.Report(_state);
        if (layout.Meters.IsNew(_state.Version))
        {
            layout.OnEntered(message.Message);
        }
    }

    /// <inheritdoc/>
    public void OnRemoved(HeldMessage message) => _deadLetters?.Forget(message.Id);

    /// <inheritdoc/>
    public void Assign(SubscriberId subscriber, long tag, HeldMessage message)
    {
        if (IsLeading && subscriber.Broker == place)
        {
            _channels.Deliver(subscriber.Number, tag, message);
        }
        else if (IsLeading)
        {
            _followers.Send(subscriber.Broker, new Assigned(subscriber.Number, tag, message));
        }
    }

    /// <inheritdoc/>
    public void Revoke(SubscriberId subscriber)
    {
        if (IsLeading && subscriber.Broker == place)
        {
            _channels.Cancel(subscriber.Number);
        }
        else if (IsLeading)
        {
            _followers.Send(subscriber.Broker, new Revoked(subscriber.Number));
        }
    }

    /// <inheritdoc/>
    public void SendCount(SubscriberId subscriber, long ready, long taken)
    {
        var count = new QueueCount(ready, taken);
        if (IsLeading && subscriber.Broker == place)
        {
            _channels.SendCount(subscriber.Number, count);
        }
        else if (IsLeading)
        {
            _followers.Send(subscriber.Broker, new Counted(subscriber.Number, count));
        }
    }

    /// <inheritdoc/>
    public void DeadLetter(HeldMessage message, DeathReason reason)
    {
        if (layout.Meters.IsNew(_state.Version))
        {
            layout.OnDeadLettered(message.Message, reason, IsLeading);
        }

        if (IsLeading && !layout.Rules.RetainsDeadLetters)
        {
            _deadLetters?.Send(message, reason);
        }
    }
}
