using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Topologies;

/// <summary>The data that waits for a limited bandwidth. Several pairs of locations can share one queue.</summary>
/// <param name="bandwidth">The rate at which the queue drains.</param>
/// <param name="limit">The maximum queue size, or null for no limit.</param>
internal sealed class LinkQueue(Bandwidth bandwidth, ByteSize? limit)
{
    private SimTime _busyUntil;

    /// <summary>The total transmission time of the messages.</summary>
    public WorkTotal Transmitting { get; private set; }

    /// <summary>Returns the time needed to transmit the data that is already queued.</summary>
    public SimDuration Backlog(SimTime now) => _busyUntil > now ? _busyUntil - now : SimDuration.Zero;

    /// <summary>Returns the queue as a resource that the given pairs of locations share.</summary>
    public Resource AsResource(
        World world,
        string setting,
        string location,
        IReadOnlyList<(Place, Place)> pairs
    ) =>
        new("link", setting, () => ResourceReading.Of(Transmitting, Backlog(world.Loop.Now)))
        {
            Location = location,
            Link = pairs,
            Bandwidth = bandwidth,
        };

    /// <summary>Queues a message and returns its wait until it has left, or null if the queue is full.</summary>
    public Transit? Enqueue(SimTime now, long sizeBytes)
    {
        SimDuration wait = Backlog(now);
        if (limit is { } most && wait > bandwidth.TimeFor(most.Bytes))
        {
            return null;
        }

        SimDuration transmission = bandwidth.TimeFor(sizeBytes);
        _busyUntil = now + wait + transmission;
        Transmitting = Transmitting.Plus(transmission);
        return new Transit(AtSender: wait + transmission, Transmission: new(this, _busyUntil, transmission));
    }

    /// <summary>Gives back the transmission time of data that will not be sent.</summary>
    public void Release(SimDuration unsent)
    {
        _busyUntil -= unsent;
        Transmitting = Transmitting with { Nanoseconds = Transmitting.Nanoseconds - unsent.Nanoseconds };
    }
}

/// <summary>The period in which a queue transmits one message.</summary>
internal sealed record TransmissionPeriod(LinkQueue Queue, SimTime EndsAt, SimDuration Length)
{
    /// <summary>Returns the part of the period that has not passed.</summary>
    public SimDuration LeftAt(SimTime now) =>
        EndsAt <= now ? SimDuration.Zero
        : EndsAt - now < Length ? EndsAt - now
        : Length;
}
