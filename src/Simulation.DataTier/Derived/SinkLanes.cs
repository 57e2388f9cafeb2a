using Simulation.Components.Calls;
using Simulation.Components.Sharding.Partitioning;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Derived;

/// <summary>
/// Delivers events to the sink concurrently, in order per key, and retries until each succeeds. The relay is
/// the sink's only writer, so its cached key versions stay valid.
/// </summary>
internal sealed class SinkLanes
{
    private static readonly SimDuration RetryDelay = 100.Milliseconds;

    private readonly DerivedLayout _layout;
    private readonly World _world;
    private readonly Action _onProgress;
    private readonly CallIdAllocator _callIds;
    private readonly ComponentCaller _sinkCaller;
    private readonly TimerPool<Lane> _retryTimers;
    private readonly Dictionary<string, long> _sinkVersionByKey = new(StringComparer.Ordinal);
    private readonly Lane[] _lanes;

    /// <summary>Creates empty lanes.</summary>
    /// <param name="layout">The derived store.</param>
    /// <param name="callContext">The owning process.</param>
    /// <param name="random">The process's random stream.</param>
    /// <param name="onProgress">Called after each successful call to the sink.</param>
    public SinkLanes(DerivedLayout layout, CallContext callContext, RandomStream random, Action onProgress)
    {
        _layout = layout;
        _world = layout.World;
        _onProgress = onProgress;
        _callIds = CallIdAllocator.Of(_world);
        _sinkCaller = layout.CreateCaller(layout.Sink, callContext, random, OnSinkCallEnded);
        _retryTimers = new TimerPool<Lane>(callContext, "lane", Send);

        // Each lane and incarnation has its own client id, because a store ignores a client's lower sequence numbers.
        _lanes = [.. Enumerable.Range(0, layout.Options.Lanes).Select(_ => new Lane(_callIds.Next()))];
    }

    /// <summary>The number of undelivered events.</summary>
    public int PendingCount { get; private set; }

    /// <summary>Queues an event for delivery.</summary>
    public void Add(in SourceEvent added)
    {
        PendingCount++;
        Lane lane = _lanes[(int)(KeyHash.Of(added.Key) % (ulong)_lanes.Length)];
        lane.QueuedEvents.Enqueue(added);
        if (lane.QueuedEvents.Count == 1)
        {
            Advance(lane);
        }
    }

    /// <summary>Skips duplicate events until the lane sends a request or is empty.</summary>
    private void Advance(Lane lane)
    {
        while (lane.QueuedEvents.Count > 0 && SkipOrSend(lane, lane.QueuedEvents.Peek()))
        {
            _layout.Metrics.DuplicatesSkipped.Add();
            CompleteEvent(lane);
        }
    }

    /// <summary>
    /// Returns true if the sink is known to have an event. Otherwise reads the key's version or writes the
    /// event.
    /// </summary>
    private bool SkipOrSend(Lane lane, in SourceEvent next)
    {
        if (!_layout.Options.Idempotent || !_layout.CanReadSink)
        {
            Write(lane, next);
            return false;
        }

        if (!_sinkVersionByKey.TryGetValue(next.Key, out long version))
        {
            lane.Request = NewRequest(lane, _callIds.Next(), KvFunction.Read, next.Key, Value.Nil);
            Send(lane);
            return false;
        }

        if (version >= next.Version)
        {
            return true;
        }

        Write(lane, next);
        return false;
    }

    private void Write(Lane lane, in SourceEvent next)
    {
        // A multi-key transaction produces several events with the same operation number.
        int operation = _sinkCaller.IsOpen(next.Operation) ? _callIds.Next() : next.Operation;
        Value value = _layout.SinkValueOf(next.Version, next.Payload);
        bool isIdempotent = _layout.Options.Idempotent;
        lane.Request = NewRequest(lane, operation, KvFunction.Write, next.Key, value) with
        {
            Parent = next.Operation,
            Body = next.Payload,
            IdempotencyKey = isIdempotent ? _layout.IdempotencyKeyOf(next) : null,
            IsIdempotent = isIdempotent,
        };
        Send(lane);
    }

    private static KvRequest NewRequest(
        Lane lane,
        int operation,
        KvFunction function,
        string key,
        Value argument
    ) => new(operation, lane.Client, ++lane.Sequence, function, key, argument, Value.Nil);

    private void Send(Lane lane) => _sinkCaller.Begin(lane.Request!, _layout.DeliveryTimeout, lane);

    private void OnSinkCallEnded(CallResult end)
    {
        var lane = (Lane)end.State!;
        if (end.Reply.Status != KvStatus.Done)
        {
            // Resend the same request, so that the sink can deduplicate it if only the reply was lost.
            _retryTimers.Start(lane, RetryDelay);
            return;
        }

        SourceEvent next = lane.QueuedEvents.Peek();
        if (end.Request.Function == KvFunction.Read)
        {
            _sinkVersionByKey[next.Key] = SourceEvent.VersionOf(end.Reply.Result);
        }
        else
        {
            _sinkVersionByKey[next.Key] = next.Version;
            CompleteEvent(lane);
        }

        Advance(lane);
        _onProgress();
    }

    private void CompleteEvent(Lane lane)
    {
        PendingCount--;
        _layout.RecordDelivery(lane.QueuedEvents.Dequeue(), _world.Loop.Now);
    }

    /// <summary>A queue of events that are delivered sequentially.</summary>
    private sealed class Lane(int client)
    {
        public int Client => client;

        public Queue<SourceEvent> QueuedEvents { get; } = new();

        public long Sequence { get; set; }

        public KvRequest? Request { get; set; }
    }
}
