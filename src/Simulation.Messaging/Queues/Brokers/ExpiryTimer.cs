using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Queues.Brokers;

/// <summary>Fires once when the message at the head of a queue reaches its TTL.</summary>
internal sealed class ExpiryTimer(IQueueBroker broker, ProcessTimer timer)
{
    private SimTime? _due;

    /// <summary>Sets the next expiry time by the broker's clock. Null cancels the timer.</summary>
    public void Update(SimTime? due)
    {
        if (due == _due)
        {
            return;
        }

        _due = due;
        if (due is { } time)
        {
            timer.Set(time - broker.Ref.Node.Clock.Now);
        }
        else
        {
            timer.Cancel();
        }
    }

    public bool Owns(ProcessTimer other) => ReferenceEquals(other, timer);

    /// <summary>Returns whether the expiry time has come. If the clock was set back, waits again.</summary>
    public bool CheckDue()
    {
        if (_due > broker.Ref.Node.Clock.Now)
        {
            timer.Set(_due.Value - broker.Ref.Node.Clock.Now);
        }

        return !timer.IsSet;
    }
}
