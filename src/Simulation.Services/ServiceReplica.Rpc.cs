using Simulation.Components.Stores;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Services.Jobs;
using Simulation.Services.Rpc;

namespace Simulation.Services;

/// <content>Handles incoming and outgoing connections.</content>
internal sealed partial class ServiceReplica
{
    /// <inheritdoc/>
    protected override void OnConnected(Connection connection)
    {
        if (_handler.Calls.TryHandleConnected(connection))
        {
            return;
        }

        if (IsDraining || !IsOpen)
        {
            connection.Close();
        }
        else
        {
            _rpcServer!.Accept(connection);
        }
    }

    /// <inheritdoc/>
    protected override void OnMessage(Connection connection, object message)
    {
        switch (message)
        {
            case KvRequest request:
                HandleRequest(connection.Remote, request, connection);
                break;
            case Cancel:
                OnMessage(connection.Remote, message);
                break;
            case RpcPing:
                _rpcServer!.OnPing(connection);
                break;
            default:
                _handler.Calls.Handle(connection, message);
                break;
        }
    }

    /// <inheritdoc/>
    protected override void OnReset(Connection connection)
    {
        if (_handler.Calls.TryReset(connection))
        {
            return;
        }

        _rpcServer!.OnClosed(connection);
        foreach (Job job in _deadlines!.TakeAbandoned(connection))
        {
            Abandon(job);
        }
    }

    private Connection OpenConnection(ProcessRef target) => Connect(target);

    private void Reply(Job job, KvReply reply)
    {
        _handler.RecordResponse(job, reply.Status);
        _scrapeMetrics.RecordResponse(reply.Status, Monotonic - job.ArrivedAt);
        if (_rpcServer is null)
        {
            _callContext.Send(job.Source, reply);
        }
        else
        {
            _rpcServer.Reply(job.Connection, job.Source, job.AttemptId, reply);
        }
    }
}
