using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Consumers;

/// <summary>Measures the utilization of a consumer, which processes one message at a time.</summary>
internal sealed class ConsumerUsage
{
    private readonly ProcessRef _process;
    private SimTime? _busySince;
    private double _busyNanoseconds;
    private double _workNanoseconds;
    private long _messageCount;

    /// <summary>Registers the consumer as a resource whose throughput depends on the given scenario key.</summary>
    public ConsumerUsage(ProcessRef process, string setting)
    {
        _process = process;
        process.World.Resources?.Add(new Resource("consumer", setting, Read) { Process = process });
    }

    /// <summary>Whether a message is being processed.</summary>
    public bool IsBusy => _busySince is not null;

    private double CurrentNanoseconds =>
        _busySince is { } since ? (_process.World.Loop.Now - since).Nanoseconds : 0;

    /// <summary>Starts a message that takes the given time, apart from its calls to other components.</summary>
    public void Begin(SimDuration work)
    {
        _busySince = _process.World.Loop.Now;
        _workNanoseconds += work.Nanoseconds;
        _messageCount++;
    }

    /// <summary>Ends the current message, if there is one.</summary>
    public void End()
    {
        _busyNanoseconds += CurrentNanoseconds;
        _busySince = null;
    }

    private ResourceReading Read()
    {
        double busy = _busyNanoseconds + CurrentNanoseconds;
        return new(busy, _messageCount, 0) { BlockedNanoseconds = Math.Max(0, busy - _workNanoseconds) };
    }
}
