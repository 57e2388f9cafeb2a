using Simulation.Kernel.Nodes;

namespace Simulation.Messaging.Consumers;

/// <summary>Processes a consumer's messages one at a time.</summary>
internal interface IMessageProcessor
{
    /// <summary>Whether a message is being processed.</summary>
    bool IsBusy { get; }

    /// <summary>
    /// Starts processing a message, which always completes asynchronously. The processor must be idle.
    /// </summary>
    void Begin(in Message message);

    /// <summary>Abandons the current message, which another consumer may then process.</summary>
    void Stop();

    /// <summary>Handles a network message. Returns false if it is not for this instance.</summary>
    bool TryHandle(ProcessRef source, object message);
}
