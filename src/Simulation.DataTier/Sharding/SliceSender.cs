using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding;

/// <summary>Sends the bytes of a copy over links and disks, at the requested rate or as fast as those allow.</summary>
/// <remarks>
/// Slices grow while they meet no queue, so the number of events follows the time and not the bytes. A saturated link
/// or disk gets a queue of about <see cref="QueueTarget"/>, in which the foreground load also waits.
/// </remarks>
internal sealed class SliceSender
{
    private const int Window = 8;
    private const long SliceBytesMin = 1 << 10;

    private static readonly SimDuration Interval = 250.Milliseconds;
    private static readonly SimDuration QueueTarget = 100.Milliseconds;
    private static readonly SimDuration TimeoutMin = 1.Seconds;

    /// <summary>How far the copy may fall behind its rate, as between batches, and still make up for it.</summary>
    private static readonly SimDuration CreditMax = 1.Seconds;

    private readonly IProcessContext _context;
    private readonly ProcessTimer _paceTimer;
    private readonly List<SentSlice> _inFlight = [];
    private SliceStream? _stream;
    private long _unsentBytes;
    private long _pacedBytes;
    private long _sliceBytes = 64 << 10;
    private long _lastId;
    private SimTime _paidUntil;
    private SimTime _lastSentAt;
    private SimDuration _latency;
    private SimDuration _timeout = TimeoutMin;

    public SliceSender(IProcessContext context)
    {
        _context = context;
        _paceTimer = context.CreateTimer("copy", Send);
        _lastId = Now.Nanoseconds;
    }

    /// <summary>The total time that bytes have waited to be sent. It excludes the latency of the last slice.</summary>
    public SimDuration ThrottledTime { get; private set; }

    private SimTime Now => _context.World.Loop.Now;

    /// <summary>Starts sending a positive number of bytes, for a change that began at a time.</summary>
    public void Begin(SliceStream stream, long bytes, SimTime changeBegun)
    {
        (_stream, _unsentBytes, _lastSentAt) = (stream, bytes, Now);

        // A round trip without queues: to the source, the target, a follower and back.
        ProcessRef[] path = [stream.Source, stream.Route.Target, .. stream.Route.Followers];
        _latency = path.Max(one => _context.World.Topology.TypicalLatency(_context.Address, one)) * 4;
        _paidUntil = changeBegun > _paidUntil ? changeBegun : _paidUntil;
        Pace();
    }

    public void Stop()
    {
        (_stream, _pacedBytes) = (null, 0);
        _inFlight.Clear();
        _paceTimer.Cancel();
    }

    /// <summary>Completes a slice once a majority of the target's running replicas have it.</summary>
    public void OnStored(SliceStored stored)
    {
        if (
            _stream is not { } stream
            || _inFlight.Find(one => one.Id == stored.Id) is not { } slice
            || --slice.MissingAcks > 0
        )
        {
            return;
        }

        SimDuration elapsed = Now - slice.SentAt;
        _inFlight.Remove(slice);

        _timeout = TimeoutMin + (elapsed * 2);
        long fitting = (long)(
            slice.Bytes * Math.Min(4, (_latency + QueueTarget).Nanoseconds / (elapsed.Nanoseconds + 1.0))
        );
        _sliceBytes = Math.Max(fitting < slice.Bytes ? SliceBytesMin : _sliceBytes, fitting);
        stream.OnStored(slice.Bytes);
        Pace();
        if (_inFlight.Count == 0 && _pacedBytes == 0)
        {
            End(stream);
        }
    }

    /// <summary>Ends the stream early if a slice is overdue.</summary>
    public void OnTick()
    {
        if (
            _stream is { } stream
            && _inFlight is [var oldest, ..]
            && Now - oldest.SentAt > _timeout + _latency
        )
        {
            _timeout += TimeoutMin;
            _sliceBytes = Math.Max(SliceBytesMin, _sliceBytes / 4);
            End(stream);
        }
    }

    private void End(SliceStream stream)
    {
        Stop();
        stream.OnEnded();
    }

    private void Pace()
    {
        if (_pacedBytes > 0 || _unsentBytes == 0 || _inFlight.Count >= Window)
        {
            return;
        }

        Bandwidth rate = _stream!.Rate;
        long perInterval = 1 + (long)(rate.BytesPerSecond * (Interval.Nanoseconds / 1e9));
        _pacedBytes = Math.Min(_unsentBytes, Math.Min(_sliceBytes, perInterval));
        _paidUntil =
            (Now - _paidUntil > CreditMax ? Now - CreditMax : _paidUntil) + rate.TimeFor(_pacedBytes);
        _paceTimer.Set(_paidUntil > Now ? _paidUntil - Now : SimDuration.Zero);
    }

    private void Send()
    {
        ThrottledTime += Now - _lastSentAt;
        _lastSentAt = Now;
        SliceRoute route = _stream!.Route;
        int followers = route.Followers.Count(one =>
            _stream.WaitsForFollowers
            && one.IsUp
            && _context.World.Network.Connects(route.Target, one)
            && _context.World.Network.Connects(one, route.Mover)
        );
        _inFlight.Add(
            new(++_lastId, _pacedBytes, Now)
            {
                MissingAcks = 1 + Math.Min(followers, (route.Followers.Count + 1) / 2),
            }
        );
        _context.Send(
            _stream.Source,
            new MoveSlice(_lastId, _pacedBytes, SliceStage.Source) { Route = route }
        );
        (_unsentBytes, _pacedBytes) = (_unsentBytes - _pacedBytes, 0);
        Pace();
    }

    private sealed record SentSlice(long Id, long Bytes, SimTime SentAt)
    {
        public int MissingAcks { get; set; }
    }
}

/// <summary>A copy between two processes.</summary>
/// <param name="OnStored">Called with the size of each slice that the target has stored.</param>
/// <param name="OnEnded">Called when all bytes are stored, or when a slice is lost.</param>
internal sealed record SliceStream(
    ProcessRef Source,
    SliceRoute Route,
    Bandwidth Rate,
    Action<long> OnStored,
    Action OnEnded
)
{
    public bool WaitsForFollowers { get; init; } = true;
}
