using Simulation.Applications.Processes;
using Simulation.Components.Waits;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Runtime;

namespace Simulation.Applications.Storage;

/// <summary>A statement on its way to a database server.</summary>
/// <param name="Text">The SQL text.</param>
/// <param name="IsQuery">Whether the statement only reads, so that the server can reply at once.</param>
internal sealed record SqlRequest(string Text, bool IsQuery) : ISized
{
    public long PayloadBytes => Text.Length;
}

/// <summary>A database server's reply to a <see cref="SqlRequest"/>.</summary>
internal sealed record SqlReply;

/// <summary>A TCP connection from an application to a database server. It carries one statement at a time.</summary>
internal sealed class SqliteLink : IConnectionOwner
{
    private readonly Connection _connection;
    private readonly ObservedConnection? _observed;
    private bool _hasArrived;
    private bool _hasReply;

    public SqliteLink(ApplicationProcess client, ProcessRef server)
    {
        using var _ = HookTable.Suspend();
        Client = client;
        _connection = Connection.Open(client.Ref, server, ConnectionOptions.Default);
        _connection.Owner = this;
        _observed = ObservedLinks.Of(server.World).Connect(client.Ref, server);
    }

    public ApplicationProcess Client { get; }

    /// <summary>The reason why the connection has ended, or <see cref="ResetCause.None"/>.</summary>
    public ResetCause Cause => _connection.Cause;

    /// <summary>Whether the server process that accepted the connection still has it.</summary>
    public bool IsServed => _connection.Peer.IsListening;

    public void Send(SqlRequest request)
    {
        using var _ = HookTable.Suspend();
        _hasArrived = _hasReply = false;
        _observed?.OnSent();
        _connection.Send(request);
    }

    /// <summary>Sends the server's reply.</summary>
    public void Reply()
    {
        using var _ = HookTable.Suspend();
        _connection.Peer.Send(new SqlReply());
    }

    /// <summary>Blocks until the server has the request. Returns false on timeout or reset.</summary>
    public bool WaitForArrival(SimTime? deadline) => WaitUntil(() => _hasArrived, deadline);

    /// <summary>Blocks until the client has the reply. Returns false on timeout or reset.</summary>
    public bool WaitForReply(SimTime? deadline) => WaitUntil(() => _hasReply, deadline);

    /// <summary>Blocks until the connection is reset or the deadline has passed.</summary>
    public void WaitForReset(SimTime? deadline) => WaitUntil(static () => false, deadline);

    public void Abort()
    {
        using var _ = HookTable.Suspend();
        _observed?.OnClosed(hasFailed: Cause != ResetCause.None);
        _connection.Abort();
    }

    /// <summary>Called when the server receives the request.</summary>
    public void OnArrived()
    {
        _hasArrived = true;
        Wake();
    }

    void IConnectionOwner.OnMessage(object message)
    {
        _hasReply = true;
        _observed?.OnReceived();
        Wake();
    }

    void IConnectionOwner.OnReset()
    {
        _observed?.OnFailed();
        Wake();
    }

    private void Wake() => Client.Host.Scheduler.Waiters.WakeAll(this);

    private bool WaitUntil(Func<bool> isDone, SimTime? deadline)
    {
        bool hasTime = true;
        while (hasTime && !isDone() && Cause == ResetCause.None)
        {
            hasTime = Client.Host.Scheduler.Waiters.Wait(this, deadline);
        }

        return isDone();
    }
}
