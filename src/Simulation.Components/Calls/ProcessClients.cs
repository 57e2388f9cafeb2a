using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Calls;

/// <summary>The clients of one process. Passes each connection event and reply to its client.</summary>
internal sealed class ProcessClients : IProcessInterceptor
{
    private readonly List<IComponentClient> _clients = [];
    private readonly List<Func<ProcessRef, object, bool>> _refusalHandlers = [];
    private int _streamCount;

    /// <summary>Returns the clients of a process, creating the collection on first use.</summary>
    public static ProcessClients Of(Process process) =>
        (ProcessClients)(process.Interceptor ??= new ProcessClients());

    public void Add(IComponentClient client)
    {
        _clients.Add(client);
        WatchRefusals(client.TryHandleRefusal);
    }

    /// <summary>Offers each refused message to a handler, which returns whether it had sent the message.</summary>
    public void WatchRefusals(Func<ProcessRef, object, bool> handler) => _refusalHandlers.Add(handler);

    /// <summary>Returns a new number for the name of a client's random stream.</summary>
    public int NextStream() => _streamCount++;

    public bool TryHandleMessage(ProcessRef source, object message)
    {
        for (int i = 0; i < _clients.Count; i++)
        {
            if (_clients[i].TryHandle(source, message))
            {
                return true;
            }
        }

        return false;
    }

    public bool TryHandleRefusal(ProcessRef target, object message) =>
        _refusalHandlers.Exists(handler => handler(target, message));

    public bool TryHandleConnection(Connection connection, object message)
    {
        if (connection.Owner is not ClientContext { Client: var client })
        {
            return false;
        }

        if (message is not ConnectionSignal)
        {
            client.OnMessage(connection, message);
        }
        else if (connection.IsOpen)
        {
            client.OnConnected(connection);
        }
        else
        {
            client.OnReset(connection);
        }

        return true;
    }
}
