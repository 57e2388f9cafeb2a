using Simulation.Components.Clusters.Reconciling;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Serving;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Clusters.Reconciling;

/// <summary>
/// A client that writes objects and watches them into an <see cref="ObjectView"/>. It starts with the API
/// server at index <c>first</c>, and fails over to the next after a reset or timeout. The host must forward
/// its connection events.
/// </summary>
internal sealed class ApiClient(IApiHost host, IReadOnlyList<ProcessRef> servers, int first)
{
    private static readonly SimDuration Timeout = 10.Seconds;
    private static readonly SimDuration ReconnectDelay = 1.Seconds;

    /// <summary>
    /// The idle time after which a watch connection is probed, like client-go's HTTP/2 pings.
    /// </summary>
    private static readonly SimDuration IdleProbeAfter = 30.Seconds;

    private readonly SortedList<int, Pending> _pendingWrites = [];
    private IReadOnlyList<Selection> _selections = [];
    private Connection? _connection;
    private ProcessTimer? _reconnectTimer;
    private ProcessTimer? _muteTimer;
    private bool _needsList;
    private SimTime _lastMessageAt;
    private SimTime _connectStartedAt;
    private int _serverIndex = first % servers.Count;
    private int _lastRequestId;

    /// <summary>The local cache of watched objects.</summary>
    public ObjectView View { get; } = new();

    /// <summary>Called after each message from the server has been fully processed.</summary>
    public Action OnUpdated { get; set; } = () => { };

    /// <summary>Connects and watches the selected objects. Pass an empty list to only write.</summary>
    public void Watch(IReadOnlyList<Selection> selections)
    {
        _selections = selections;
        if (_connection is null)
        {
            Connect();
        }
        else if (_connection.IsOpen)
        {
            Subscribe();
        }
    }

    /// <summary>Stops watching, clears the cache and abandons pending writes.</summary>
    public void Reset()
    {
        _selections = [];
        View.Clear();
        foreach (Pending pending in _pendingWrites.Values)
        {
            pending.IsSent = true;
        }

        Reconnect();
    }

    /// <summary>Ignores watch events for a duration and then lists again. Writes are not affected.</summary>
    public void Mute(SimDuration duration)
    {
        _needsList = true;
        _muteTimer ??= host.CreateTimer("muted", () => Watch(_selections));
        _muteTimer.Set(duration);
    }

    /// <summary>Sends a write and calls <c>onEnd</c> once with its result.</summary>
    public void Write(ObjectWrite write, Action<WriteResult> onEnd)
    {
        int number = ++_lastRequestId;
        var pending = new Pending(write, onEnd, host.Monotonic);
        _pendingWrites.Add(number, pending);
        if (_connection is { IsOpen: true })
        {
            Send(number, pending);
        }
    }

    /// <summary>Fails over if the server has timed out. Must be called periodically.</summary>
    public void CheckTimeouts()
    {
        bool hasTimedOut =
            _connection is { IsOpen: false } && host.Monotonic - _connectStartedAt >= Timeout
            || _pendingWrites.Count > 0
                && host.Monotonic - _pendingWrites.GetValueAtIndex(0).Since >= Timeout;
        if (hasTimedOut)
        {
            _serverIndex = (_serverIndex + 1) % servers.Count;
            Reconnect();
        }
        else if (
            _selections.Count > 0
            && _pendingWrites.Count == 0
            && host.Monotonic - _lastMessageAt >= IdleProbeAfter
        )
        {
            // A server that loses power sends no reset, so a client that only watches would wait forever.
            Write(new ObjectWrite(WriteVerb.Read, new LeaseObject("ping")), _ => { });
        }
    }

    /// <summary>Starts the watch and sends pending writes on a new connection.</summary>
    public void OnConnected(Connection connection)
    {
        if (!ReferenceEquals(connection, _connection))
        {
            return;
        }

        Subscribe();
        foreach ((int number, Pending pending) in _pendingWrites)
        {
            Send(number, pending);
        }
    }

    /// <summary>Schedules a reconnection to the next server.</summary>
    public void OnReset(Connection connection)
    {
        if (ReferenceEquals(connection, _connection))
        {
            _connection = null;
            _serverIndex = (_serverIndex + 1) % servers.Count;
            AbandonSentWrites();
            ScheduleRetry();
        }
    }

    /// <summary>Handles a message from the API server.</summary>
    public void OnMessage(Connection connection, object message)
    {
        if (!ReferenceEquals(connection, _connection))
        {
            return;
        }

        _lastMessageAt = host.Monotonic;
        switch (message)
        {
            case WatchEvents when _needsList:
            case ListResponse when _muteTimer is { IsSet: true }:
                break;
            case WatchEvents changed:
                foreach (ObjectChange change in changed.Changes)
                {
                    View.Apply(change);
                }

                break;
            case WriteResponse written:
                if (_pendingWrites.Remove(written.Number, out Pending? ended))
                {
                    ended.OnEnd(written.Result);
                }

                break;
            case ListResponse listed:
                _needsList = false;
                View.Replace(listed.Revision, listed.Objects);
                break;
            case RevisionTooOld:
                connection.Send(new Subscribe(_selections, null));
                break;
            case TooManyRequests:
                ScheduleRetry();
                break;
            default:
                throw new InvariantViolation($"a client of API servers understands {message}");
        }

        OnUpdated();
    }

    private void Connect()
    {
        _connectStartedAt = host.Monotonic;
        _connection = host.Open(servers[_serverIndex]);
    }

    private void Reconnect()
    {
        _connection?.Close();
        _connection = null;
        AbandonSentWrites();
        Connect();
    }

    private void Subscribe()
    {
        if (_selections.Count > 0)
        {
            _connection!.Send(
                new Subscribe(_selections, View.IsComplete && !_needsList ? View.Revision : null)
            );
        }
    }

    private void Send(int number, Pending pending)
    {
        pending.IsSent = true;
        _connection!.Send(new WriteRequest(number, pending.Write));
    }

    private void ScheduleRetry()
    {
        _reconnectTimer ??= host.CreateTimer("reconnect", () =>
        {
            if (_connection is null)
            {
                Connect();
            }
            else if (_connection.IsOpen)
            {
                Subscribe();
            }
        });
        _reconnectTimer.Set(ReconnectDelay);
    }

    /// <summary>Completes all in-flight writes with an unknown outcome.</summary>
    private void AbandonSentWrites()
    {
        KeyValuePair<int, Pending>[] sent = [.. _pendingWrites.Where(one => one.Value.IsSent)];
        foreach ((int number, _) in sent)
        {
            _pendingWrites.Remove(number);
        }

        foreach ((_, Pending pending) in sent)
        {
            pending.OnEnd(new WriteResult(WriteStatus.Lost, null));
        }
    }

    private sealed class Pending(ObjectWrite write, Action<WriteResult> onEnd, SimTime since)
    {
        public ObjectWrite Write => write;

        public Action<WriteResult> OnEnd => onEnd;

        public SimTime Since => since;

        public bool IsSent { get; set; }
    }
}
