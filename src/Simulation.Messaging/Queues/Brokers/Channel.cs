using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Queues.Brokers;

/// <summary>A client's connection to a broker.</summary>
internal sealed class Channel(Connection connection)
{
    public Connection Connection => connection;

    /// <summary>When the broker last received a message from the client.</summary>
    public SimTime LastReceivedAt { get; set; }

    /// <summary>The client's consumer number, or 0 if it is not a consumer.</summary>
    public long SubscriberNumber { get; set; }

    /// <summary>The publishes that wait for a memory alarm to clear, or null if the client is not blocked.</summary>
    public Queue<Publish>? BlockedPublishes { get; set; }

    /// <summary>Whether the queue has accepted the channel as a publisher.</summary>
    public bool IsRegistered { get; set; }

    /// <summary>The publishes that wait for the channel's registration with the queue's leader.</summary>
    public Queue<Publish> UnregisteredPublishes => field ??= [];

    /// <summary>The last delivery tag sent to the client.</summary>
    public long LastTag { get; set; }
}
