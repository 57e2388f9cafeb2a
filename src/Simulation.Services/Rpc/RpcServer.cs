using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Services.Rpc;

/// <summary>
/// Manages a replica's incoming gRPC connections, and enforces their stream, age and ping limits.
/// </summary>
/// <param name="options">The replica's gRPC options.</param>
/// <param name="callContext">The replica's send and timer functions.</param>
/// <param name="random">The random stream for jitter.</param>
internal sealed class RpcServer(RpcOptions options, CallContext callContext, RandomStream random)
{
    private readonly List<Session> _sessions = [];
    private readonly Dictionary<Connection, Session> _byConnection = [];
    private readonly List<ResponseStream> _streams = [];
    private bool _wasPinged;

    private TimerPool<ResponseStream> StreamTimers => field ??= new(callContext, "next-message", Continue);

    private TimerPool<Session> ConnectionAgeTimers => field ??= new(callContext, "connection-age", Retire);

    /// <summary>Accepts a new connection.</summary>
    public void Accept(Connection connection)
    {
        var session = new Session(connection);
        _sessions.Add(session);
        _byConnection.Add(connection, session);
        connection.Send(new RpcSettings(options.Streams));
        if (options.Age is { } age)
        {
            // Add 10% jitter so that callers do not reconnect together.
            SimDuration spread = new(random.NextBelow((age / 5).Nanoseconds + 1));
            session.AgeTimer = ConnectionAgeTimers.Start(session, age - age / 10 + spread);
        }
    }

    /// <summary>Replies to a ping, or closes the connection if the caller pings too often.</summary>
    public void OnPing(Connection connection)
    {
        if (!_byConnection.TryGetValue(connection, out Session? session))
        {
            return;
        }

        _wasPinged = true;
        bool isEarly = session.PingedAt is { } last && callContext.Monotonic < last + options.PingMin;
        session.PingedAt = callContext.Monotonic;
        if (isEarly && ++session.PingStrikes > options.Strikes && options.Strikes > 0)
        {
            connection.Send(new RpcGoAway(IsForPings: true));
            connection.Close();
            OnClosed(connection);
            return;
        }

        connection.Send(new RpcPong());
    }

    /// <summary>Sends GOAWAY on all connections because the replica is draining.</summary>
    public void DrainAll()
    {
        foreach (Session session in _sessions.Where(session => !session.IsDraining))
        {
            SendGoAway(session);
        }
    }

    /// <summary>Sends a response on the request's connection, as a stream if configured.</summary>
    /// <param name="connection">The connection, or null if the request arrived without one.</param>
    /// <param name="source">The caller.</param>
    /// <param name="attempt">The ID by which the caller can cancel the request, or null if it cannot.</param>
    /// <param name="reply">The response.</param>
    public void Reply(Connection? connection, ProcessRef source, int? attempt, KvReply reply)
    {
        if (options.Stream is { } stream && reply.Status == KvStatus.Done)
        {
            SendPart(
                new ResponseStream(connection, source, attempt, reply)
                {
                    RemainingMessages = stream.Messages - 1,
                },
                stream
            );
        }
        else
        {
            SendFinal(connection, source, reply);
        }
    }

    /// <summary>Stops streaming the response of a cancelled attempt.</summary>
    public void StopStreams(int attempt) => StopStreams(response => response.Attempt == attempt);

    private void Retire(Session session)
    {
        session.AgeTimer = null;
        SendGoAway(session);
    }

    private void Continue(ResponseStream response)
    {
        _streams.Remove(response);
        if (response.RemainingMessages > 0)
        {
            SendPart(response, options.Stream!);
        }
        else
        {
            SendFinal(response.Connection, response.Source, response.Reply);
        }
    }

    /// <summary>Removes a closed connection and stops its streams.</summary>
    public void OnClosed(Connection connection)
    {
        if (_byConnection.Remove(connection, out Session? session))
        {
            _sessions.Remove(session);
            if (session.AgeTimer is { } timer)
            {
                ConnectionAgeTimers.Stop(timer);
            }

            StopStreams(response => ReferenceEquals(response.Connection, connection));
        }
    }

    private static void SendGoAway(Session session)
    {
        session.IsDraining = true;
        session.Connection.Send(new RpcGoAway(IsForPings: false));
    }

    private void StopStreams(Predicate<ResponseStream> isUnwanted)
    {
        foreach (ResponseStream response in _streams.FindAll(isUnwanted))
        {
            StreamTimers.Stop(response.NextMessageTimer!);
            _streams.Remove(response);
        }
    }

    private void SendPart(ResponseStream response, StreamOptions stream)
    {
        response.RemainingMessages--;
        if (response.Connection is { } connection)
        {
            Send(connection, new RpcPart(response.Attempt));
        }

        response.NextMessageTimer = StreamTimers.Start(response, stream.Every);
        _streams.Add(response);
    }

    private void SendFinal(Connection? connection, ProcessRef source, KvReply reply)
    {
        if (connection is not null)
        {
            Send(connection, reply);
        }
        else
        {
            callContext.Send(source, reply);
        }
    }

    /// <summary>Sends response data, which resets the connection's ping strikes.</summary>
    private void Send(Connection connection, object message)
    {
        connection.Send(message);
        if (_wasPinged && _byConnection.TryGetValue(connection, out Session? session))
        {
            session.PingedAt = null;
            session.PingStrikes = 0;
        }
    }

    private sealed class Session(Connection connection)
    {
        public Connection Connection => connection;

        public ProcessTimer? AgeTimer { get; set; }

        /// <summary>The time of the last ping since data was sent, or null if there was none.</summary>
        public SimTime? PingedAt { get; set; }

        /// <summary>The number of early pings.</summary>
        public int PingStrikes { get; set; }

        public bool IsDraining { get; set; }
    }

    private sealed class ResponseStream(
        Connection? connection,
        ProcessRef source,
        int? attempt,
        KvReply reply
    )
    {
        public Connection? Connection => connection;

        public ProcessRef Source => source;

        public int? Attempt => attempt;

        public KvReply Reply => reply;

        /// <summary>The timer for the next message.</summary>
        public ProcessTimer? NextMessageTimer { get; set; }

        /// <summary>The number of messages remaining before the last.</summary>
        public int RemainingMessages { get; set; }
    }
}
