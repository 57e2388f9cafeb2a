using Simulation.Components.Stores;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Calls;

/// <summary>
/// The client library of a component. It runs in the caller's process and translates a <see cref="KvRequest"/> to
/// the component's own protocol.
/// </summary>
/// <remarks>
/// A caller gets a client from <see cref="Component.CreateClient"/> and uses only <see cref="Begin"/> and
/// <see cref="Cancel"/>. The simulator calls the other methods with the inputs of the caller's process.
/// </remarks>
public interface IComponentClient
{
    /// <summary>
    /// Starts a call. Unless it is cancelled, the call completes exactly once through
    /// <see cref="ClientContext.Complete"/>, by the end of the timeout and never before this method returns.
    /// </summary>
    /// <param name="request">
    /// The request, with a new operation id from <see cref="ClientContext.CreateRequest"/> or
    /// <see cref="ClientContext.Forward"/>. The target stores a write under that id.
    /// </param>
    /// <param name="timeout">The timeout for all attempts together.</param>
    /// <param name="state">A value to return in <see cref="CallResult.State"/>.</param>
    void Begin(KvRequest request, SimDuration timeout, object? state = null);

    /// <summary>
    /// Abandons a call, which then never completes. A write may still take effect. Does nothing if the call is not
    /// open.
    /// </summary>
    /// <param name="operation">The request's operation id.</param>
    void Cancel(int operation);

    /// <summary>
    /// Handles a connectionless message. Returns false if the message is not for this client, so that it goes to the
    /// process's other clients and then to the process.
    /// </summary>
    bool TryHandle(ProcessRef source, object message) => false;

    /// <summary>Handles the refusal of a sent message. Returns false if this client did not send it.</summary>
    bool TryHandleRefusal(ProcessRef target, object message) => false;

    /// <summary>Called when a timer from <see cref="ClientContext.CreateTimer(string)"/> fires.</summary>
    void OnTimer(ProcessTimer timer) { }

    /// <summary>Called when a connection from <see cref="ClientContext.Connect"/> is established.</summary>
    void OnConnected(Connection connection) { }

    /// <summary>Called when a message arrives on a connection from <see cref="ClientContext.Connect"/>.</summary>
    void OnMessage(Connection connection, object message) { }

    /// <summary>Called when a connection from <see cref="ClientContext.Connect"/> is reset.</summary>
    void OnReset(Connection connection) { }
}
