using Simulation.Kernel.Networking;

namespace Simulation.Kernel.Nodes;

/// <summary>
/// A library inside a process, such as a database driver, that sees the process's inputs first. Each method returns
/// true if it handled the input, which the process then does not receive.
/// </summary>
internal interface IProcessInterceptor
{
    bool TryHandleMessage(ProcessRef source, object message);

    bool TryHandleRefusal(ProcessRef target, object message);

    /// <summary>Handles a message on a connection, or a <see cref="ConnectionSignal"/> if its state changed.</summary>
    bool TryHandleConnection(Connection connection, object message);
}
