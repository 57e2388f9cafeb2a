using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Queues.Brokers;

/// <summary>Fires once when the message at the head of a queue reaches its TTL.</summary>
internal sealed class ExpiryTimer(IQueueBroker broker, TimerFactory createTimer, Action expire)
{
    private SimTime? _due;

    private ProcessTimer Timer => field ??= createTimer("message-ttl", OnDue);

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
            Timer.Set(time - broker.Ref.Node.Clock.Now);
        }
        else
        {
            Timer.Cancel();
        }
    }

    /// <summary>Returns whether the expiry time has come. If the clock was set back, waits again.</summary>
    private void OnDue()
    {
        if (_due > broker.Ref.Node.Clock.Now)
        {
            Timer.Set(_due.Value - broker.Ref.Node.Clock.Now);
        }

        if (!Timer.IsSet)
        {
            expire();
        }
    }
}
