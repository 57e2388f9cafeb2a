using Simulation.Components.Calls;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Services.Rpc;

/// <summary>A channel's connections and the keepalive pings that detect dead ones.</summary>
/// <param name="tools">The caller's context.</param>
/// <param name="options">The caller's gRPC options.</param>
/// <param name="onSilent">Receives a link whose ping has timed out.</param>
internal sealed class RpcLinks(RpcContext tools, RpcOptions options, Action<RpcLink> onSilent)
{
    private readonly List<RpcLink> _links = [];
    private SimDuration? _keepAliveInterval = options.KeepAlive;

    private TimerPool<RpcLink> KeepAliveTimers => field ??= new(tools.Line, "keep-alive", KeepAlive);

    /// <summary>The connect timeout.</summary>
    public static SimDuration ConnectTimeout { get; } = 20.Seconds;

    private SimTime Monotonic => tools.Line.Monotonic;

    /// <summary>Returns the jittered back-off before the next connection attempt.</summary>
    public static SimDuration ReconnectDelay(Backoff backoff, int failures, RandomStream random)
    {
        SimDuration pause = backoff.First;
        for (int count = 0; count < failures && (backoff.Max is not { } limit || pause < limit); count++)
        {
            pause = pause.Scale(8, 5);
        }

        pause = backoff.Max is { } max && max < pause ? max : pause;
        return pause.Scale(4, 5) + new SimDuration(random.NextBelow(pause.Scale(2, 5).Nanoseconds + 1));
    }

    /// <summary>Starts connecting to a replica.</summary>
    public RpcLink Open(RpcPeer peer, ProcessRef replica)
    {
        var link = new RpcLink(tools.Connect(replica), peer);
        _links.Add(link);
        return link;
    }

    /// <summary>Returns the link for a connection, or null if there is none.</summary>
    public RpcLink? Find(Connection connection)
    {
        foreach (RpcLink link in _links)
        {
            if (ReferenceEquals(link.Connection, connection))
            {
                return link;
            }
        }

        return null;
    }

    /// <summary>
    /// Records a received message and returns the connection's link, or null if there is none.
    /// </summary>
    public RpcLink? RecordActivity(Connection connection)
    {
        if (Find(connection) is not { } link)
        {
            return null;
        }

        link.LastReceivedAt = Monotonic;
        if (link.IsPingPending)
        {
            link.IsPingPending = false;
            KeepAliveTimers.Stop(link.KeepAliveTimer!);
            link.KeepAliveTimer = KeepAliveTimers.Start(link, _keepAliveInterval!.Value);
        }

        return link;
    }

    /// <summary>Doubles the keepalive interval if the server reported too many pings.</summary>
    /// <remarks>Source: gRFC A8, "Client-side Keepalive".</remarks>
    public void OnGoAway(RpcGoAway goAway)
    {
        if (goAway.IsForPings)
        {
            _keepAliveInterval *= 2;
        }
    }

    /// <summary>Starts keepalive monitoring, which continues while the connection has open calls.</summary>
    public void StartKeepAlive(RpcLink link)
    {
        if (link.KeepAliveTimer is null && _keepAliveInterval is { } interval)
        {
            link.LastReceivedAt = Monotonic;
            link.KeepAliveTimer = KeepAliveTimers.Start(link, interval);
        }
    }

    private void KeepAlive(RpcLink link)
    {
        link.KeepAliveTimer = null;
        if (link.IsPingPending)
        {
            onSilent(link);
        }
        else if (link.ActiveCalls.Count > 0)
        {
            SimDuration idleTime = Monotonic - link.LastReceivedAt;
            SimDuration interval = _keepAliveInterval!.Value;
            link.IsPingPending = idleTime >= interval;
            if (link.IsPingPending)
            {
                link.Connection.Send(new RpcPing());
            }

            link.KeepAliveTimer = KeepAliveTimers.Start(
                link,
                link.IsPingPending ? options.KeepAliveTimeout : interval - idleTime
            );
        }
    }

    /// <summary>Closes a draining connection if it has no open calls.</summary>
    public void CloseIfDone(RpcLink link)
    {
        if (link.IsDraining && link.ActiveCalls.Count == 0 && _links.Contains(link))
        {
            Close(link);
        }
    }

    public void Close(RpcLink link)
    {
        link.Connection.Close();
        Remove(link);
    }

    /// <summary>Removes a closed connection.</summary>
    public void Remove(RpcLink link)
    {
        _links.Remove(link);
        if (link.KeepAliveTimer is { } timer)
        {
            KeepAliveTimers.Stop(timer);
            link.KeepAliveTimer = null;
        }
    }
}
