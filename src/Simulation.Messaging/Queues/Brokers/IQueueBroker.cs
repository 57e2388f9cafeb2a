using Simulation.Components.Queues.State;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Queues.Brokers;

/// <summary>The broker operations shared by classic and quorum queues.</summary>
internal interface IQueueBroker
{
    /// <summary>The broker's monotonic time, for timeouts.</summary>
    SimTime Time { get; }

    /// <summary>The broker's address.</summary>
    ProcessRef Ref { get; }

    /// <summary>Whether publishes are rejected because the queue is full.</summary>
    bool IsFull { get; }

    /// <summary>Emits a component event.</summary>
    void ReportEvent(string eventName);

    /// <summary>Opens a connection to another process.</summary>
    Connection ConnectTo(ProcessRef target);

    /// <summary>The queue's state if this broker is the leader, or else null.</summary>
    QueueState? LeaderState { get; }

    /// <summary>Submits a client's command to the queue.</summary>
    /// <param name="channel">The channel to confirm on once it is applied, or null.</param>
    /// <param name="number">The client's publish sequence number.</param>
    void Submit(QueueCommand command, Channel? channel = null, long number = 0);

    /// <summary>Stops retrying the pending publishes of a disconnected client.</summary>
    void Abandon(Channel channel);

    /// <summary>
    /// Registers a new publisher. If the registration must be replicated, the broker later sets
    /// <see cref="Channel.IsRegistered"/> and calls <see cref="Channels.ForwardRegistered"/>.
    /// </summary>
    void Register(Channel channel) => channel.IsRegistered = true;
}
