using Simulation.Kernel.Networking;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Topologies;

/// <summary>The runtime state of a one-way link between two locations: its profile, random stream and queue.</summary>
internal sealed class Link
{
    private readonly RandomStream _random;
    private readonly LinkQueue? _queue;

    internal Link(LinkProfile profile, RandomStream random, LinkQueue? queue)
    {
        _queue = queue;
        Profile = profile;
        _random = random;
        Latency = profile.Latency;
    }

    /// <summary>The link's configuration.</summary>
    public LinkProfile Profile { get; }

    /// <summary>The total number of bytes sent on the link.</summary>
    public long SentBytes { get; private set; }

    /// <summary>Whether messages wait for bandwidth.</summary>
    internal bool HasQueue => _queue is not null;

    private Distribution Latency { get; }

    /// <summary>Counts sent bytes. Lost messages count too, because the sender pays for them.</summary>
    internal void CountBytes(long sizeBytes) => SentBytes += sizeBytes;

    /// <summary>Randomly decides whether a message is lost.</summary>
    internal bool ShouldDrop() => Profile.Loss.Happens(_random);

    /// <summary>Randomly decides whether a message is duplicated.</summary>
    internal bool ShouldDuplicate() => Profile.Duplicate.Happens(_random);

    /// <summary>Returns the time needed to transmit the data that is already queued.</summary>
    internal SimDuration Backlog(SimTime now) => _queue?.Backlog(now) ?? SimDuration.Zero;

    /// <summary>Queues a message and returns its delay, or null if the queue is full.</summary>
    internal Transit? Carry(SimTime now, long sizeBytes)
    {
        var flight = new Transit(Flight: DrawFlight());
        return _queue is null ? flight : _queue.Enqueue(now, sizeBytes)?.Plus(flight);
    }

    /// <summary>Draws the time that a message spends on the wire.</summary>
    internal SimDuration DrawFlight()
    {
        var delay = new SimDuration(Latency.Draw(_random));
        if (Profile.Reorder.Happens(_random))
        {
            delay += Profile.ReorderGap;
        }

        return delay;
    }
}
