using Simulation.Kernel.Time;

namespace Simulation.Components.Queues.State;

/// <summary>A queue's ready messages in delivery order, with requeued messages first.</summary>
internal sealed class ReadyMessages(QueueRules rules)
{
    private readonly Queue<HeldMessage> _undeliveredMessages = new();

    /// <summary>
    /// The requeued messages, in requeue order for a quorum queue and original order for a classic queue.
    /// A priority queue keeps all its messages here.
    /// </summary>
    private readonly SortedDictionary<long, HeldMessage> _returnedMessages = [];
    private long _returnCount;
    private int _ownTtlCount;

    /// <summary>The total size of the bodies of the ready messages.</summary>
    public long Bytes { get; private set; }

    public int Count => _returnedMessages.Count + _undeliveredMessages.Count;

    public IReadOnlyList<HeldMessage> Returned => [.. _returnedMessages.Values];

    public IReadOnlyList<HeldMessage> Waiting => [.. _undeliveredMessages];

    /// <summary>The time at which the next message expires, or null if there is no message or no TTL.</summary>
    public SimTime? NextExpiry
    {
        get
        {
            if (Count == 0 || (rules.MessageTtl is null && _ownTtlCount == 0))
            {
                return null;
            }

            HeldMessage next =
                _returnedMessages.Count > 0 ? _returnedMessages.Values.First() : _undeliveredMessages.Peek();
            SimDuration? own = next.Message.Ttl;
            return next.At + (own is null || rules.MessageTtl < own ? rules.MessageTtl : own);
        }
    }

    public void Add(HeldMessage message)
    {
        Account(message, 1);
        if (rules.MaxPriority > 0)
        {
            _returnedMessages.Add(PositionOf(message), message);
        }
        else
        {
            _undeliveredMessages.Enqueue(message);
        }
    }

    /// <summary>Requeues a message.</summary>
    /// <remarks>
    /// A quorum queue without a delivery limit requeues at the back, because a message that is redelivered
    /// forever would block log truncation. A classic queue restores the original position.
    /// </remarks>
    public void Return(HeldMessage message)
    {
        Account(message, 1);
        if (!rules.IsReplicated)
        {
            _returnedMessages.Add(PositionOf(message), message);
        }
        else if (rules.DeliveryLimit is null)
        {
            _undeliveredMessages.Enqueue(message);
        }
        else
        {
            _returnedMessages.Add(++_returnCount, message);
        }
    }

    /// <summary>Removes the next message. The collection must not be empty.</summary>
    public HeldMessage Take()
    {
        if (_returnedMessages.Count == 0)
        {
            Account(_undeliveredMessages.Peek(), -1);
            return _undeliveredMessages.Dequeue();
        }

        (long place, HeldMessage message) = _returnedMessages.First();
        _returnedMessages.Remove(place);
        Account(message, -1);
        return message;
    }

    public void Restore(QueueImage image)
    {
        _returnedMessages.Clear();
        _undeliveredMessages.Clear();
        (_returnCount, _ownTtlCount, Bytes) = (0, 0, 0);
        foreach (HeldMessage message in image.Returned)
        {
            _returnedMessages.Add(rules.IsReplicated ? ++_returnCount : PositionOf(message), message);
            Account(message, 1);
        }

        foreach (HeldMessage message in image.Waiting)
        {
            Add(message);
        }
    }

    /// <summary>Returns a key that orders a classic queue by descending priority, and then by arrival.</summary>
    private long PositionOf(HeldMessage message) =>
        message.Id - ((long)Math.Min(message.Message.Priority, rules.MaxPriority) << 48);

    private void Account(HeldMessage message, int sign)
    {
        Bytes += sign * message.Message.BodyBytes;
        _ownTtlCount += message.Message.Ttl is null ? 0 : sign;
    }
}
