using Simulation.Components.Calls;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Services.Rpc;

/// <summary>A caller's connection to a replica and the calls on it.</summary>
/// <param name="peer">The remote replica.</param>
internal sealed class RpcLink(Connection connection, RpcPeer peer)
{
    public Connection Connection => connection;

    public RpcPeer Peer => peer;

    /// <summary>
    /// The maximum number of concurrent streams, or 0 until the server has sent its settings.
    /// </summary>
    public int MaxStreams { get; set; }

    /// <summary>Whether new calls can start on the connection.</summary>
    public bool IsReady => MaxStreams > 0 && !IsDraining;

    /// <summary>Whether the connection closes after its last open call.</summary>
    public bool IsDraining { get; set; }

    /// <summary>The calls in flight.</summary>
    public List<IRpcCall> ActiveCalls { get; } = [];

    /// <summary>The calls that are waiting for a stream.</summary>
    public RpcQueue WaitingCalls { get; } = new();

    /// <summary>The time of the last received message.</summary>
    public SimTime LastReceivedAt { get; set; }

    /// <summary>Whether a ping is unanswered.</summary>
    public bool IsPingPending { get; set; }

    /// <summary>The keepalive timer, or null if it is not running.</summary>
    public ProcessTimer? KeepAliveTimer { get; set; }
}

/// <summary>A replica that a caller may connect to, like a gRPC subchannel.</summary>
/// <param name="index">The replica's index.</param>
internal sealed class RpcPeer(int index)
{
    public int Index => index;

    public RpcPeerState State { get; set; }

    /// <summary>The connection that is opening or ready, or null if there is none.</summary>
    public RpcLink? Link { get; set; }

    /// <summary>The number of consecutive connection failures.</summary>
    public int Failures { get; set; }

    /// <summary>The timer for the connect timeout or the reconnect back-off.</summary>
    public ProcessTimer? Timer { get; set; }

    /// <summary>Stops the timer and returns it to the pool.</summary>
    public void StopTimer(TimerPool<RpcPeer> timers)
    {
        if (Timer is { } timer)
        {
            timers.Stop(timer);
            Timer = null;
        }
    }
}

/// <summary>The connectivity state of a replica.</summary>
internal enum RpcPeerState
{
    /// <summary>Not connected, and free to connect.</summary>
    Idle,

    /// <summary>A connection is being opened.</summary>
    Connecting,

    /// <summary>Connected.</summary>
    Ready,

    /// <summary>The last connection attempt failed, and the caller is backing off.</summary>
    Resting,
}

/// <summary>A queue of waiting calls that skips abandoned ones.</summary>
internal sealed class RpcQueue
{
    private Queue<(IRpcCall Call, long Ticket)>? _calls;

    /// <summary>Enqueues a call.</summary>
    /// <param name="ticket">A number that the call has never had in any queue.</param>
    public void Add(IRpcCall call, long ticket)
    {
        call.Ticket = ticket;
        (_calls ??= new()).Enqueue((call, ticket));
    }

    /// <summary>Removes and returns all waiting calls.</summary>
    public IReadOnlyList<IRpcCall> TakeAll()
    {
        var calls = new List<IRpcCall>();
        while (Take() is { } call)
        {
            calls.Add(call);
        }

        return calls;
    }

    /// <summary>Removes and returns the oldest waiting call, or null if there is none.</summary>
    public IRpcCall? Take()
    {
        while (_calls is not null && _calls.TryDequeue(out (IRpcCall Call, long Ticket) next))
        {
            if (next.Call.Ticket == next.Ticket)
            {
                next.Call.Ticket = 0;
                return next.Call;
            }
        }

        return null;
    }
}
