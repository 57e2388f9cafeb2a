using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Messaging.Logs;

namespace Simulation.Messaging.Consumers;

/// <summary>Asks random brokers for the group coordinator, over the connections that also carry fetches.</summary>
/// <remarks>Source: <c>lookupCoordinator</c> in Kafka's <c>AbstractCoordinator</c>.</remarks>
/// <param name="brokers">The broker connections and cluster metadata.</param>
/// <param name="self">The member's process.</param>
/// <param name="abandon">Called with a broker that has not answered within the request timeout.</param>
internal sealed class CoordinatorFinder(
    BrokerConnections brokers,
    ProcessRef self,
    TimerFactory createTimer,
    Action<int> abandon
)
{
    /// <summary>Fires when the next request is due.</summary>
    private ProcessTimer Timer => field ??= createTimer("find-coordinator", Ask);

    /// <summary>The interval between requests, which is twice Kafka's <c>retry.backoff.ms</c>.</summary>
    private static readonly SimDuration Interval = 200.Milliseconds;

    /// <summary>The unanswered request to each broker.</summary>
    private readonly Dictionary<int, (Connection Connection, SimTime SentAt)> _requests = [];

    private RandomStream Random =>
        field ??= self.World.Random.Split($"find-coordinator/{self.Name}/{self.Incarnation}");

    /// <summary>Starts to ask, unless the first metadata, which also names the coordinator, is still to come.</summary>
    public void Start()
    {
        if (brokers.Metadata is null)
        {
            brokers.RefreshMetadata();
        }
        else if (!Timer.IsSet)
        {
            Timer.Set(BrokerConnections.RetryBackoff);
        }
    }

    public void Stop() => Timer.Cancel();

    public void OnAnswered(int broker) => _requests.Remove(broker);

    private void Ask()
    {
        Timer.Set(Interval);
        int broker = Random.NextBelow(brokers.Count);
        SimTime now = self.Node.Clock.Monotonic;
        if (_requests.TryGetValue(broker, out var open) && brokers.BrokerOf(open.Connection) is not null)
        {
            if (now - open.SentAt < brokers.RequestTimeout)
            {
                // A second request would only queue behind the first.
                return;
            }

            abandon(broker);
        }

        _requests[broker] = (brokers.ConnectionTo(broker), now);
        brokers.Send(broker, new FindCoordinator());
    }
}
