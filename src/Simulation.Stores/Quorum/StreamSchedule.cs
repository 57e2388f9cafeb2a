using Akka.Actor;
using Simulation.Components.Sharding;
using Simulation.Kernel;
using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>
/// Paces the streams of one move, which share its rate. A slice holds the bytes of a fixed time, so the number of
/// events does not depend on the rate.
/// </summary>
/// <param name="onFailure">Ends the move when a node fails. If null, the move waits for the node.</param>
internal sealed class StreamSchedule(
    World world,
    IReadOnlyList<RangeStream> streams,
    NodeChange change,
    Action<ProcessRef>? onFailure
) : SimEvent
{
    private const int BackoffsMax = 3;

    private static readonly SimDuration SliceTime = 50.Milliseconds;
    private static readonly SimDuration ResendAfter = 1.Seconds;

    private readonly List<StreamSlice> _inFlight = [];

    /// <summary>The most slices in flight: enough to keep both disks and a round trip busy.</summary>
    private readonly long _window =
        8
        + (
            2
            * streams.Max(one => world.Topology.TypicalLatency(one.Source, one.Target).Nanoseconds)
            / SliceTime.Nanoseconds
        );

    public bool IsComplete => !Unfinished.Any();

    private IEnumerable<RangeStream> Unfinished =>
        _inFlight.Select(slice => slice.Stream).Concat(streams.Where(one => one.UnsentBytes > 0));

    /// <summary>Records that a slice is stored. Returns false if it was not in flight.</summary>
    public bool TryAcknowledge(StreamSlice slice) => _inFlight.Remove(slice);

    /// <summary>Sends the slices that are due, and waits for the bytes of the next one.</summary>
    public override void Fire(object? message, object? sender, long tag)
    {
        if (IsComplete)
        {
            return;
        }

        if (
            onFailure is not null
            && Unfinished.Select(one => one.FailedNode).FirstOrDefault(one => one is not null) is { } failed
        )
        {
            onFailure(failed);
            return;
        }

        foreach (StreamSlice slice in _inFlight.Where(one => one.ResendAt <= world.Loop.Now))
        {
            Send(slice);
        }

        SimDuration wait = SliceTime;
        if (
            _inFlight.Count < _window
            && streams.MaxBy(one => (double)one.UnsentBytes / one.Bytes) is { UnsentBytes: > 0 } next
        )
        {
            Bandwidth rate = RateOf(next);
            long bytes = Math.Clamp(
                rate.BytesPerSecond / (1.Seconds.Nanoseconds / SliceTime.Nanoseconds),
                1,
                next.UnsentBytes
            );
            wait = rate.TimeFor(bytes);
            _inFlight.Add(next.TakeSlice(bytes));
        }

        world.Loop.After(wait, this);
    }

    /// <summary>Returns the move's rate, or that of the stream's link or disk if it is lower.</summary>
    private Bandwidth RateOf(RangeStream stream)
    {
        long?[] limits =
        [
            change.Rate.BytesPerSecond,
            world.Topology.LinkBetween(stream.Source, stream.Target).Profile.Bandwidth?.BytesPerSecond,
            stream.Source.Node.Device.WriteRate?.BytesPerSecond,
            stream.Target.Node.Device.WriteRate?.BytesPerSecond,
        ];
        return new Bandwidth(limits.Min()!.Value);
    }

    private void Send(StreamSlice slice)
    {
        RangeStream stream = slice.Stream;
        if (slice.Attempts > 0)
        {
            change.Progress.WaitingFor =
                $"the stream from {stream.Source.Node.Name} to {stream.Target.Node.Name}";
        }

        slice.ResendAt = world.Loop.Now + (ResendAfter * (1 << Math.Min(slice.Attempts++, BackoffsMax)));
        if (stream.Source.IsUp)
        {
            stream.Source.Tell(new SendSlice { Slice = slice }, ActorRefs.NoSender);
        }
    }
}
