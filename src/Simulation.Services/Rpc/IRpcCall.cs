namespace Simulation.Services.Rpc;

/// <summary>The channel's view of a call.</summary>
internal interface IRpcCall
{
    /// <summary>The connection on which the call has a stream, or null while it waits for one.</summary>
    RpcLink? Link { get; set; }

    /// <summary>The call's queue ticket, used to skip stale entries. 0 if the call is not queued.</summary>
    long Ticket { get; set; }
}

/// <summary>
/// The owner of a channel's calls. These callbacks must not start or end another call synchronously.
/// </summary>
internal interface IRpcCaller
{
    /// <summary>Sends a call on a connection.</summary>
    void SendCall(IRpcCall call, RpcLink link);

    /// <summary>Fails a call because no replica is reachable.</summary>
    void Refuse(IRpcCall call);

    /// <summary>Fails a call because its connection was lost.</summary>
    void OnConnectionLost(IRpcCall call);
}
