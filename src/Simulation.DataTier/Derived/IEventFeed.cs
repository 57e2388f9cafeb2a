using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Derived;

/// <summary>The source of the change events that a relay delivers.</summary>
internal interface IEventFeed
{
    /// <summary>Starts the feed, resuming from the previous incarnation's durable state.</summary>
    void Start();

    /// <summary>Handles a message, or ignores it if it is not for this feed.</summary>
    void OnMessage(ProcessRef source, object message);

    /// <summary>
    /// Confirms that the last batch is in the sink, so the feed can discard it and fetch the next.
    /// </summary>
    void OnDelivered();
}
