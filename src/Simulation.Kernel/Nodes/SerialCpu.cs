using Simulation.Kernel.Events;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Nodes;

/// <summary>Charges a fixed cost for each message, one at a time, to processes without their own costs.</summary>
/// <remarks>
/// It cannot run on <see cref="ServerCpu"/> without changing released results. It fixes a message's delay in advance,
/// which <c>slow-cpu</c> needs when the message is sent. It also keeps working during a pause, uses none of the node's
/// cores, and is not multiplied by <see cref="Node.Slowness"/>.
/// </remarks>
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
