using System.Runtime.InteropServices;
using Simulation.Components.Calls;
using Simulation.Components.Workloads;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Messaging.Logs;
using Simulation.Messaging.Logs.Cluster;

namespace Simulation.Messaging.Producers;

/// <summary>The facilities that a producer needs from its host process.</summary>
/// <param name="Connect">Opens a connection to a broker.</param>
/// <param name="CreateTimer">Creates a timer.</param>
/// <param name="Random">The random stream for backoff jitter.</param>
/// <param name="Clock">The node's clock.</param>
internal sealed record ProducerContext(
    Func<int, Connection> Connect,
    TimerFactory CreateTimer,
    RandomStream Random,
    NodeClock Clock
);

/// <summary>
/// Sends batches to partition leaders. It limits the requests in flight per broker, retries with backoff and
/// follows leader changes.
/// </summary>
internal sealed class BatchSender
{
    /// <summary>Kafka's <c>reconnect.backoff.ms</c> and <c>reconnect.backoff.max.ms</c>.</summary>
    private static readonly Backoff ReconnectBackoff = new(
        50.Milliseconds,
        BackoffGrowth.Exponential,
        1.Seconds
    );

    /// <summary>Kafka's <c>retry.backoff.ms</c>, which also applies to metadata requests.</summary>
    private static readonly SimDuration MetadataPause = 100.Milliseconds;

    /// <summary>The pause after a metadata request has failed, up to <c>retry.backoff.max.ms</c>.</summary>
    private static readonly Backoff MetadataBackoff = new(
        MetadataPause,
        BackoffGrowth.Exponential,
        1.Seconds
    );

    /// <summary>Kafka's <c>socket.connection.setup.timeout.ms</c> and its maximum.</summary>
    private static readonly Backoff DialTimeout = new(10.Seconds, BackoffGrowth.Exponential, 30.Seconds);

    private readonly IBatchListener _listener;
    private readonly ProducerOptions _options;
    private readonly PartitionQueue[] _queues;
    private readonly BrokerLink[] _links;
    private readonly ProducerContext _context;
    private readonly ProcessTimer _wakeTimer;
    private readonly ProcessTimer _requestTimer;
    private readonly ProcessTimer _metadataTimer;
    private ClusterImage? _image;
    private int _metadataBroker;
    private long _lastRequestNumber;
    private bool _isMetadataInFlight;
    private bool _needsMetadata;
    private int _metadataFailureCount;
    private SimTime _metadataNotBefore;

    public BatchSender(
        IBatchListener listener,
        ProducerOptions options,
        PartitionQueue[] queues,
        BrokerLink[] links,
        ProducerContext producerContext
    )
    {
        _listener = listener;
        _options = options;
        _queues = queues;
        _links = links;
        _context = producerContext;
        _wakeTimer = producerContext.CreateTimer("wake", Drain);
        _requestTimer = producerContext.CreateTimer("patience", DropSilentBrokers);
        _metadataTimer = producerContext.CreateTimer("metadata", OnMetadataDue);
    }

    /// <summary>The latest metadata, or null before the first response.</summary>
    public ClusterImage? Metadata => _image;

    private SimTime Monotonic => _context.Clock.Monotonic;

    /// <summary>Requests metadata from the given bootstrap broker.</summary>
    public void Begin(int first)
    {
        AskForMetadata(_links[first % _links.Length]);
    }

    /// <summary>Handles a metadata response.</summary>
    public void Handle(ClusterImage image)
    {
        (_isMetadataInFlight, _needsMetadata, _metadataFailureCount) = (false, false, 0);
        if (_image is null || image.Version >= _image.Version)
        {
            _image = image;
            Array.ForEach(_links, link => link.LedPartitions.Clear());
            for (int partition = 0; partition < _queues.Length; partition++)
            {
                if (image.Partitions[partition].Leader is var leader and not PartitionState.NoLeader)
                {
                    _links[leader].LedPartitions.Add(_queues[partition]);
                }
            }
        }

        bool isWhole = _links.Sum(link => link.LedPartitions.Count) == _image.TopicPartitions;
        _metadataTimer.Set(isWhole ? _options.MetadataMaxAge : MetadataPause);
        Array.ForEach(_links, ReleaseMovedBatches);
        Drain();
    }

    /// <summary>Handles a produce response.</summary>
    public void Handle(Connection connection, ProduceReply reply)
    {
        if (
            LinkOf(connection) is not { } link
            || !link.InFlight.TryPeek(out SentRequest? sent)
            || sent.Request.Number != reply.Number
        )
        {
            return;
        }

        (link.FailureCount, link.DialTimeoutCount) = (0, 0);
        link.InFlight.Dequeue();
        for (int place = 0; place < sent.Batches.Count; place++)
        {
            if (!sent.Batches[place].IsComplete)
            {
                Handle(sent.Batches[place], reply.Results[place]);
            }
        }

        Drain();
    }

    /// <summary>Returns whether this sender owns a connection.</summary>
    public bool Owns(Connection connection) => LinkOf(connection) is not null;

    /// <summary>Requests fresh metadata.</summary>
    public void RefreshMetadata() => RequestMetadata();

    /// <summary>Handles a connection reset. Returns false for another owner's connection.</summary>
    public bool TryHandleReset(Connection connection)
    {
        if (LinkOf(connection) is not { } link)
        {
            return false;
        }

        OnDisconnected(link);
        Drain();
        return true;
    }

    private void OnMetadataDue()
    {
        if (_isMetadataInFlight)
        {
            // Any request that times out closes its connection.
            _links[_metadataBroker].Connection?.Close();
            OnDisconnected(_links[_metadataBroker]);
        }
        else
        {
            RequestMetadata();
        }

        Drain();
    }

    private void DropSilentBrokers()
    {
        foreach (BrokerLink link in _links)
        {
            if (link.Due <= Monotonic)
            {
                link.DialTimeoutCount += link.IsDialing ? 1 : 0;
                link.Connection?.Close();
                OnDisconnected(link);
            }
        }

        SetRequestTimer();
        Drain();
    }

    /// <summary>Sends all ready batches and sets a timer for the next one.</summary>
    public void Drain()
    {
        SimTime now = Monotonic;
        SimTime next = SimTime.MaxValue;
        foreach (BrokerLink link in _links)
        {
            while (link.InFlight.Count < _options.InFlightPerBroker)
            {
                SimTime due = NextSendTimeOf(link);
                if (due > now)
                {
                    next = Earlier(next, due);
                    break;
                }

                Send(link, now);
            }
        }

        if (next != SimTime.MaxValue)
        {
            _wakeTimer.Set(next - now);
        }
        else
        {
            _wakeTimer.Cancel();
        }
    }

    private BrokerLink? LinkOf(Connection connection)
    {
        foreach (BrokerLink link in _links)
        {
            if (ReferenceEquals(link.Connection, connection))
            {
                return link;
            }
        }

        return null;
    }

    private static SimTime Earlier(SimTime one, SimTime other) => one < other ? one : other;

    private static SimTime NextSendTimeOf(BrokerLink link)
    {
        SimTime next = SimTime.MaxValue;
        foreach (PartitionQueue queue in CollectionsMarshal.AsSpan(link.LedPartitions))
        {
            next = Earlier(next, queue.NextSendAt);
        }

        return next == SimTime.MaxValue || next > link.NotBefore ? next : link.NotBefore;
    }

    /// <summary>
    /// Sends one request to a broker, with the first sendable batch of each partition that it leads.
    /// </summary>
    /// <remarks>Source: <c>ready</c> and <c>drain</c> of Kafka's <c>RecordAccumulator</c>.</remarks>
    private void Send(BrokerLink link, SimTime now)
    {
        List<ProducerBatch> batches = new(link.LedPartitions.Count);
        foreach (PartitionQueue queue in link.LedPartitions)
        {
            if (queue.CanPiggyback(now))
            {
                batches.Add(queue.Take());
            }
        }

        var contents = new PartitionBatch[batches.Count];
        for (int place = 0; place < contents.Length; place++)
        {
            contents[place] = new PartitionBatch(batches[place].Partition, batches[place].Content!);
        }

        var request = new ProduceRequest(++_lastRequestNumber, _options.Acks, contents);
        ConnectionOf(link).Send(request);
        if (_options.Acks == ProducerAcks.None)
        {
            batches.ForEach(batch => _listener.OnAppended(batch, -1));
            return;
        }

        link.InFlight.Enqueue(new SentRequest(request, batches, now + _options.AttemptTimeout));
        if (link.InFlight.Count == 1)
        {
            SetRequestTimer();
        }
    }

    private void Handle(ProducerBatch batch, in ProduceResult result)
    {
        PartitionQueue queue = _queues[batch.Partition];
        switch (result.Error)
        {
            case LogError.None:
                queue.RecordAck(batch);
                _listener.OnAppended(batch, result.Offset);
                break;
            case LogError.SequenceGap when queue.IsImplicitlyAcked(batch):
                // A later batch was acknowledged, and the leader only remembers the last few.
                _listener.OnAppended(batch, -1);
                break;
            case LogError.Fenced:
                _listener.OnFailed(batch, "fenced");
                break;
            case LogError.SequenceGap when batch.MayBeAppended && queue.IsBehindAbandoned(batch):
                // An earlier attempt may still arrive, so renumbering could duplicate this batch.
                _listener.OnFailed(batch, "out of order");
                break;
            case LogError.SequenceGap when queue.IsOfFormerEpoch(batch):
                // The leader does not have the batch, so it can be renumbered.
                batch.MayBeAppended = false;
                Retry(batch);
                break;
            case LogError.SequenceGap when queue.IsOldest(batch):
                // Earlier acknowledged batches were lost.
                if (_options.Transaction is not null)
                {
                    _listener.OnFailed(batch, "out of order");
                    break;
                }

                queue.RequestEpochBump();
                batch.MayBeAppended = false;
                Retry(batch);
                break;
            default:
                batch.MayBeAppended |= result.Error == LogError.LostLeadership;
                if (result.Error is LogError.NotLeader or LogError.LostLeadership)
                {
                    RequestMetadata();
                }

                Retry(batch);
                break;
        }
    }

    /// <summary>Handles a lost connection by retrying the batches in flight.</summary>
    private void OnDisconnected(BrokerLink link)
    {
        link.Connection = null;
        link.NotBefore = Monotonic + ReconnectBackoff.DelayAfter(link.FailureCount++, _context.Random);
        while (link.InFlight.TryDequeue(out SentRequest? sent))
        {
            foreach (ProducerBatch batch in sent.Batches.Where(batch => !batch.IsComplete))
            {
                batch.MayBeAppended = true;
                Retry(batch);
            }
        }

        if (_metadataBroker == link.Broker)
        {
            _isMetadataInFlight = false;
            _metadataBroker = (_metadataBroker + 1) % _links.Length;
        }

        if (_needsMetadata)
        {
            // This is longer than the reconnect backoff, so a dead leader is dialled again before another broker.
            _metadataNotBefore =
                Monotonic + MetadataBackoff.DelayAfter(++_metadataFailureCount, _context.Random);
        }

        RequestMetadata();
    }

    /// <summary>A batch that waits for a dial is not sent yet, so it follows its partition to a new leader.</summary>
    private void ReleaseMovedBatches(BrokerLink link)
    {
        if (
            link.IsDialing
            && link.InFlight.Any(sent =>
                sent.Batches.Any(batch => !link.LedPartitions.Contains(_queues[batch.Partition]))
            )
        )
        {
            link.Connection!.Close();
            OnDisconnected(link);
        }
    }

    private Connection ConnectionOf(BrokerLink link)
    {
        if (link.Connection is null)
        {
            link.Connection = _context.Connect(link.Broker);
            link.DialEndsAt = Monotonic + DialTimeout.DelayAfter(link.DialTimeoutCount, _context.Random);
            SetRequestTimer();
        }

        return link.Connection;
    }

    private void Retry(ProducerBatch batch)
    {
        batch.NotBefore = Monotonic + _options.Backoff.DelayAfter(batch.FailureCount++, _context.Random);
        _queues[batch.Partition].Requeue(batch);
    }

    private void RequestMetadata()
    {
        _needsMetadata = true;
        if (_isMetadataInFlight)
        {
            return;
        }

        if (Monotonic < _metadataNotBefore || ChooseMetadataLink() is not { } link)
        {
            _metadataTimer.Set(MetadataPause);
            return;
        }

        if (link is { Connection: null, LedPartitions.Count: > 0 })
        {
            // The batches that wait for this broker fill the new connection first.
            ConnectionOf(link);
            _metadataTimer.Set(MetadataPause);
            return;
        }

        AskForMetadata(link);
    }

    private void AskForMetadata(BrokerLink link)
    {
        (_isMetadataInFlight, _metadataBroker) = (true, link.Broker);
        ConnectionOf(link).Send(new MetadataRequest());
        _metadataTimer.Set(_options.AttemptTimeout);
    }

    /// <summary>
    /// Returns the open connection with the fewest requests in flight. Without one, the client dials another broker
    /// only while no dial is in progress.
    /// </summary>
    /// <remarks>Source: <c>leastLoadedNode</c> in Kafka's <c>NetworkClient</c>.</remarks>
    private BrokerLink? ChooseMetadataLink()
    {
        BrokerLink[] links = [.. _links[_metadataBroker..], .. _links[.._metadataBroker]];
        return links
            .Where(one =>
                one is { Connection: not null, IsDialing: false }
                && one.InFlight.Count < _options.InFlightPerBroker
            )
            .MinBy(one => one.InFlight.Count)
            ?? ChooseUnconnected();
    }

    private BrokerLink? ChooseUnconnected()
    {
        BrokerLink[] free = Array.FindAll(_links, one =>
            one.Connection is null && one.NotBefore <= Monotonic
        );
        return free is [] || Array.Exists(_links, one => one.IsDialing)
            ? null
            : free[_context.Random.NextBelow(free.Length)];
    }

    private void SetRequestTimer()
    {
        SimTime next = SimTime.MaxValue;
        foreach (BrokerLink link in _links)
        {
            // A dial can end at any time, and its requests time out from then on.
            bool isWaiting = link is { IsDialing: true, InFlight.Count: > 0 };
            next = Earlier(Earlier(next, link.Due), isWaiting ? Monotonic + _options.AttemptTimeout : next);
        }

        if (next != SimTime.MaxValue)
        {
            _requestTimer.Set(next - Monotonic);
        }
    }
}
