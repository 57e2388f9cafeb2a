using Simulation.Kernel.Events;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Networking;

/// <summary>
/// The sending side of a connection endpoint. Numbers segments, queues lost segments and those that follow
/// them, and retransmits them.
/// </summary>
/// <remarks>
/// A segment that is delivered normally costs one event and is not queued. There is no congestion window,
/// except that nothing new is sent during a timeout retransmission. Source: RFC 5681 for fast retransmit.
/// </remarks>
internal sealed class SegmentSender(Connection connection, ConnectionOptions options) : SimEvent
{
    private const int DuplicateAckThreshold = 3;
    private const long TimerTag = -1;

    private readonly Network _network = connection.Local.World.Network;
    private readonly EventLoop _loop = connection.Local.World.Loop;

    /// <summary>The retransmission queue, in sequence order. The first segment is lost or unacknowledged.</summary>
    private readonly List<Segment> _queue = [];
    private SimTime _lastArrival;
    private SimTime _timerAt = SimTime.MaxValue;
    private SimDuration _roundTripTime;
    private long _sentCount;
    private int _retryCount;
    private bool _isAckScheduled;

    /// <summary>Whether the sender is waiting for an acknowledgement.</summary>
    public bool HasQueuedSegments => _queue.Count > 0;

    /// <summary>Whether the sender has stopped permanently.</summary>
    public bool IsStopped { get; private set; }

    public bool IsInHandshake => _queue is [{ Message: ConnectionSignal { ExpectedReply: not null } }, ..];

    /// <summary>Whether new segments must wait until the first queued segment is acknowledged.</summary>
    private bool IsStalled => _retryCount > 0 || IsInHandshake;

    private SimDuration RetransmitTimeout =>
        TcpSchedule.WaitAfter(_retryCount, IsInHandshake, _roundTripTime);

    /// <summary>Starts the handshake. Later messages are queued until it completes.</summary>
    public void Open()
    {
        Enqueue(ConnectionSignal.Syn, 0);
        if (options.Tls)
        {
            Enqueue(ConnectionSignal.ClientHello, 0);
        }

        Enqueue(ConnectionSignal.Connected, 0);
        Transmit(_queue[0]);
        SetTimer();
    }

    /// <summary>Sends a message after all earlier ones.</summary>
    public void Send(object message, long sizeBytes)
    {
        if (_queue.Count > 0)
        {
            Segment next = Enqueue(message, sizeBytes);
            if (!IsStalled)
            {
                Transmit(next);
            }

            return;
        }

        if (!TrySendInOrder(PacketOf(++_sentCount, message, sizeBytes)))
        {
            _queue.Add(new Segment(_sentCount, message, sizeBytes) { SentAt = _loop.Now });
            SetTimer();
        }
    }

    /// <summary>Sends a reset, which has no sequence number and is not retransmitted.</summary>
    public void SendReset(ConnectionSignal signal) =>
        TrySendInOrder(PacketOf(SegmentReceiver.Unsequenced, signal, 0));

    /// <summary>Queues a segment for retransmission because it was lost after a wait in this machine.</summary>
    public void OnLost(Packet packet)
    {
        if (IsStopped || packet.SequenceNumber == SegmentReceiver.Unsequenced)
        {
            return;
        }

        int index = _queue.FindLastIndex(segment => segment.Number <= packet.SequenceNumber);
        if (index >= 0 && _queue[index].Number == packet.SequenceNumber)
        {
            _queue[index].ArrivesAt = null;
            return;
        }

        _queue.Insert(
            index + 1,
            new Segment(packet.SequenceNumber, packet.Message, packet.SizeBytes) { SentAt = _loop.Now }
        );
        SetTimer();
    }

    /// <summary>Sets the arrival time of the latest segment, after the backlog before it was discarded.</summary>
    public void SetLastArrival(SimTime arrival) => _lastArrival = arrival;

    /// <summary>Clears the queue and stops sending.</summary>
    public void Stop()
    {
        IsStopped = true;
        _queue.Clear();
    }

    /// <summary>
    /// Queues a segment for retransmission because it had no listener or its acknowledgement was lost.
    /// </summary>
    public void MarkUnacknowledged(long number, object message)
    {
        if (_queue.Count == 0 && !IsStopped)
        {
            _queue.Add(new Segment(number, message, WireSize.Of(message)) { SentAt = _loop.Now });
            SetTimer();
        }
    }

    /// <summary>Handles a cumulative acknowledgement.</summary>
    /// <param name="number">The last acknowledged sequence number.</param>
    /// <param name="delay">The network delay of the acknowledgement.</param>
    public void OnAck(long number, SimDuration delay)
    {
        if (_queue.Count == 0 || number < _queue[0].Number)
        {
            return;
        }

        if (!IsStalled)
        {
            RemoveAcknowledged(number);
        }
        else if (!_isAckScheduled)
        {
            _isAckScheduled = true;
            _loop.After(delay, this, tag: number);
        }
    }

    /// <summary>
    /// Handles a duplicate acknowledgement, which means that a segment after the missing one has arrived.
    /// </summary>
    /// <param name="delay">The network delay of the acknowledgement.</param>
    public void OnDuplicateAck(SimDuration delay)
    {
        if (NeedsFastRetransmit())
        {
            _queue[0].IsRetransmitted = true;
            _loop.After(delay, this, _queue[0]);
        }
    }

    /// <inheritdoc/>
    public override void Fire(object? message, object? sender, long tag)
    {
        if (IsStopped || !connection.IsMachineAlive)
        {
            return;
        }

        if (message is Segment missing)
        {
            RetransmitFast(missing);
        }
        else if (tag != TimerTag)
        {
            ResumeAfterAck(tag);
        }
        else if (_timerAt == _loop.Now)
        {
            _timerAt = SimTime.MaxValue;
            OnTimeout();
        }
    }

    private Segment Enqueue(object message, long sizeBytes)
    {
        var segment = new Segment(++_sentCount, message, sizeBytes);
        _queue.Add(segment);
        return segment;
    }

    private Packet PacketOf(long number, object message, long sizeBytes) =>
        new(connection.Local, connection.Remote, message, sizeBytes)
        {
            Connection = connection,
            SequenceNumber = number,
        };

    private void Transmit(Segment segment)
    {
        segment.SentAt = _loop.Now;
        segment.ArrivesAt = null;
        Packet packet = PacketOf(segment.Number, segment.Message, segment.SizeBytes);
        if (_network.Carry(packet) is { } transit)
        {
            segment.ArrivesAt = _loop.Now + transit.Total;
            _network.DeliverSegment(packet, transit);
        }
    }

    /// <summary>Sends a segment so that it does not overtake the previous one. Returns false if it is lost.</summary>
    private bool TrySendInOrder(in Packet packet)
    {
        if (_network.Carry(packet) is not { } transit)
        {
            return false;
        }

        SimTime arrival = _loop.Now + transit.Total;
        _lastArrival = arrival > _lastArrival ? arrival : _lastArrival;
        _network.DeliverSegment(packet, transit with { Flight = transit.Flight + (_lastArrival - arrival) });
        return true;
    }

    /// <summary>Handles expiry of the retransmission timer.</summary>
    private void OnTimeout()
    {
        if (_queue.Count == 0)
        {
            return;
        }

        if (_queue[0].SentAt + RetransmitTimeout <= _loop.Now)
        {
            if (_retryCount == TcpSchedule.RepeatsMax(IsInHandshake))
            {
                connection.TimeOut();
                return;
            }

            _retryCount++;
            Transmit(_queue[0]);
        }

        SetTimer();
    }

    /// <summary>
    /// Retransmits the first segment after three later ones have arrived, then any other segments that meet
    /// the same condition.
    /// </summary>
    private void RetransmitFast(Segment missing)
    {
        if (IsStalled || _queue.Count == 0 || !ReferenceEquals(missing, _queue[0]))
        {
            return;
        }

        Transmit(missing);
        RemoveInFlightPrefix();
        while (NeedsFastRetransmit())
        {
            _queue[0].IsRetransmitted = true;
            Transmit(_queue[0]);
            RemoveInFlightPrefix();
        }

        SetTimer();
    }

    private bool NeedsFastRetransmit()
    {
        if (
            !options.FastRetransmit
            || _queue.Count <= DuplicateAckThreshold
            || IsStalled
            || _queue[0].IsRetransmitted
        )
        {
            return false;
        }

        int laterCount = 0;
        for (int index = 1; index < _queue.Count && laterCount < DuplicateAckThreshold; index++)
        {
            laterCount += _queue[index].ArrivesAt <= _loop.Now ? 1 : 0;
        }

        return laterCount == DuplicateAckThreshold;
    }

    /// <summary>
    /// Handles the acknowledgement that a stalled sender was waiting for, and sends the queued segments.
    /// </summary>
    private void ResumeAfterAck(long number)
    {
        _isAckScheduled = false;
        if (_queue.Count == 0 || number < _queue[0].Number)
        {
            return;
        }

        ConnectionSignal? answer = (_queue[0].Message as ConnectionSignal)?.ExpectedReply;
        if (answer is not null)
        {
            _roundTripTime = _loop.Now - _queue[0].SentAt!.Value;
        }

        _retryCount = 0;
        _queue.RemoveRange(0, _queue.FindLastIndex(segment => segment.Number <= number) + 1);
        TransmitWaiting();
        if (answer is not null)
        {
            connection.OnHandshakeReply(answer, isLast: !IsInHandshake);
        }
    }

    private void TransmitWaiting()
    {
        SimDuration wait = RetransmitTimeout;
        foreach (Segment segment in _queue)
        {
            bool isDue =
                segment.SentAt is not { } sentAt || (segment.ArrivesAt is null && sentAt + wait <= _loop.Now);
            if (isDue)
            {
                Transmit(segment);
            }

            if (segment.Message is ConnectionSignal { ExpectedReply: not null })
            {
                SetTimer();
                return;
            }
        }

        RemoveInFlightPrefix();
        SetTimer();
    }

    private void RemoveAcknowledged(long number)
    {
        _queue.RemoveRange(0, _queue.FindLastIndex(segment => segment.Number <= number) + 1);
        RemoveInFlightPrefix();
        SetTimer();
    }

    /// <summary>
    /// Removes the leading segments that are known to arrive, because nothing before them is missing.
    /// </summary>
    private void RemoveInFlightPrefix()
    {
        int count = 0;
        while (count < _queue.Count && _queue[count].ArrivesAt is { } arrival)
        {
            _lastArrival = arrival > _lastArrival ? arrival : _lastArrival;
            count++;
        }

        _queue.RemoveRange(0, count);
    }

    private void SetTimer()
    {
        if (_queue.Count == 0)
        {
            return;
        }

        SimTime due = _queue[0].SentAt!.Value + RetransmitTimeout;
        if (due < _timerAt)
        {
            _timerAt = due > _loop.Now ? due : _loop.Now;
            _loop.At(_timerAt, this, tag: TimerTag);
        }
    }
}
