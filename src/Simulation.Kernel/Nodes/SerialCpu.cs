using Simulation.Kernel.Events;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Nodes;

/// <summary>A core that does one job at a time for a single user, so that each delay is known in advance.</summary>
internal sealed class SerialCpu(EventLoop loop)
{
    private SimTime _busyUntil;
    private WorkTotal _work;

    /// <summary>Whether any message has been queued.</summary>
    public bool IsUsed => _work.Jobs > 0;

    /// <summary>Queues a message and returns the delay until it is handled.</summary>
    public SimDuration Reserve(SimDuration cost)
    {
        SimTime now = loop.Now;
        _busyUntil = (_busyUntil > now ? _busyUntil : now) + cost;
        _work = _work.Plus(cost);
        return _busyUntil - now;
    }

    /// <summary>Discards the backlog after a crash.</summary>
    public void Reset() => _busyUntil = SimTime.Zero;

    public ResourceReading Read() => ResourceReading.Of(_work, _busyUntil - loop.Now);
}
