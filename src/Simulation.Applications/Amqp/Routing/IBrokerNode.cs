using Simulation.Components.Queues.State;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Amqp.Routing;

/// <summary>The clocks, the disk and the log of the node on which a broker runs.</summary>
internal interface IBrokerNode
{
    /// <summary>The wall clock, by which messages expire.</summary>
    SimTime Now { get; }

    /// <summary>The monotonic clock, which timeouts use.</summary>
    SimTime Monotonic { get; }

    long UnixSeconds { get; }

    /// <summary>Returns a positive number that is greater than all earlier ones, also after a restart.</summary>
    long NextId();

    /// <summary>Writes a definition, a binding or a <see cref="StoredMessage"/>, or deletes it for null.</summary>
    void Store(long id, object? value);

    /// <summary>Calls an action when all writes so far are durable.</summary>
    void AfterSync(Action action);

    void Log(string line);
}

/// <summary>A message in the state in which a restart recovers it.</summary>
internal sealed record StoredMessage(QueueDefinition Queue, HeldMessage Held);
