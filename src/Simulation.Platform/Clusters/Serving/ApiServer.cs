using System.Globalization;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Clusters.Serving;

/// <summary>
/// An API server and its etcd member, which share a node and fail together. Writes go through the Raft log.
/// Lists and watches are served from a cache that may be stale. Lists are served one at a time. Writes and watch
/// events wait for the list in progress but overtake the queued ones, which approximates fair queuing.
/// </summary>
/// <remarks>
/// Source: Kubernetes, "API Concepts" (watches, 410 Gone); its cacher.go and etcd's defaults.
/// </remarks>
internal sealed class ApiServer(
    int index,
    IReadOnlyList<ProcessRef> servers,
    ApiOptions options,
    ApiControl control,
    ObjectSnapshot first,
    IClusterObserver observer
) : ReplicatedProcess(index, servers.Count, servers, Timing)
{
    /// <summary>The role of the server whose etcd member is the leader.</summary>
    public const string LeaderRole = "store-leader";

    private readonly ObjectState _state = new();
    private readonly WatchCache _cache = new(options.Compaction);
    private readonly Dictionary<int, (Connection Client, int Number)> _pendingWrites = [];
    private readonly List<(Connection Client, WriteResponse Answer)> _pendingResponses = [];
    private readonly Queue<StoreCommand> _deferredCommands = new();
    private readonly Queue<StoreCommand> _commandsBehindList = new();
    private readonly Queue<(SimTime Due, ObjectChange Change)> _delayedChanges = new();
    private readonly Queue<(SimTime Due, Connection? Client, Subscribe Asked)> _pendingLists = new();
    private ProcessTimer _watchLagTimer = null!;
    private ProcessTimer _listTimer = null!;
    private Connection? _currentClient;
    private SimTime _listBusyUntil;
    private int _lastCommandId;

    /// <summary>etcd's <c>--heartbeat-interval</c>, <c>--election-timeout</c> and
    /// <c>--snapshot-count</c>.</summary>
    private static RaftOptions Timing { get; } =
        new()
        {
            HeartbeatInterval = 100.Milliseconds,
            ElectionTimeoutMin = 1.Seconds,
            ElectionTimeoutMax = 2.Seconds,
            SnapshotAfter = 10_000,
        };

    /// <inheritdoc/>
    public override string Describe() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{(IsLeading ? "leads, " : "")}revision {_state.Revision}, {_pendingWrites.Count} writes in hand"
        );

    /// <inheritdoc/>
    protected override string LeadingRole => LeaderRole;

    /// <inheritdoc/>
    protected override string FollowingRole => "";

    /// <inheritdoc/>
    protected override void OnReplicaStart()
    {
        _watchLagTimer = CreateTimer("late", () =>
        {
            PublishDelayed();
            _cache.Flush();
        });
        _listTimer = CreateTimer("list", () =>
        {
            while (_commandsBehindList.TryDequeue(out StoreCommand? command))
            {
                Forward(command);
            }

            SendListResponses();
        });
    }

    /// <inheritdoc/>
    protected override void OnConnected(Connection connection) { }

    /// <inheritdoc/>
    protected override void OnMessage(Connection connection, object message)
    {
        _currentClient = connection;
        base.OnMessage(connection, message);
        _currentClient = null;
    }

    /// <inheritdoc/>
    protected override void OnReset(Connection connection)
    {
        _cache.RemoveWatcher(connection);
        int[] open = [.. _pendingWrites.Where(one => one.Value.Client == connection).Select(one => one.Key)];
        foreach (int number in open)
        {
            _pendingWrites.Remove(number);
        }
    }

    /// <inheritdoc/>
    protected override void OnRequest(ProcessRef source, object message)
    {
        switch (message)
        {
            case WriteRequest request:
                Handle(_currentClient!, request);
                break;
            case Subscribe request:
                Handle(_currentClient!, request);
                break;
            case StoreCommand command:
                Forward(command);
                break;
            case ObjectWrite write:
                Forward(new StoreCommand(ReplicaIndex, Address.Incarnation, 0, write));
                break;
            case ListAll:
                Handle(
                    null,
                    new Subscribe([.. _state.Objects.Kinds.Select(kind => new Selection(kind))], null)
                );
                break;
            case BreakWatches:
                _cache.CloseWatches();
                break;
            default:
                throw new InvariantViolation($"an API server understands {message}");
        }
    }

    /// <inheritdoc/>
    protected override void Apply(ISized command, long term)
    {
        var request = (StoreCommand)command;
        WriteResult result = _state.Apply(request.Write, out ObjectChange? change);
        if (change is not null)
        {
            observer.OnCommitted(change);
            PublishAfterLag(change);
        }

        if (
            request.Server == ReplicaIndex
            && request.Incarnation == Address.Incarnation
            && _pendingWrites.Remove(request.Number, out (Connection Client, int Number) who)
        )
        {
            _pendingResponses.Add((who.Client, new WriteResponse(who.Number, result)));
        }
    }

    /// <summary>
    /// Sends watch events before write responses, so that a writer sees its own change first.
    /// </summary>
    protected override void OnApplied()
    {
        if (Leader is not null)
        {
            while (_deferredCommands.TryDequeue(out StoreCommand? command))
            {
                Forward(command);
            }
        }

        _cache.Flush();
        foreach ((Connection client, WriteResponse answer) in _pendingResponses)
        {
            client.Send(answer);
        }

        _pendingResponses.Clear();
    }

    /// <summary>Does nothing, because this log holds no client writes.</summary>
    protected override void OnSalvage() { }

    /// <inheritdoc/>
    protected override ISized TakeSnapshot() => _state.TakeSnapshot();

    /// <summary>
    /// Restores a snapshot and closes all watches, because they have missed earlier changes.
    /// </summary>
    protected override void Restore(ISized? state)
    {
        ObjectSnapshot snapshot = (ObjectSnapshot?)state ?? first;
        _state.Restore(snapshot);
        _delayedChanges.Clear();
        _cache.CloseWatches();
        _cache.Restore(snapshot);
    }

    private void Handle(Connection client, WriteRequest request)
    {
        if (_pendingWrites.Count >= options.Writes)
        {
            client.Send(new WriteResponse(request.Number, new WriteResult(WriteStatus.Overloaded, null)));
            return;
        }

        int number = ++_lastCommandId;
        _pendingWrites.Add(number, (client, request.Number));
        var command = new StoreCommand(ReplicaIndex, Address.Incarnation, number, request.Write);
        if (_pendingLists.Count > 0)
        {
            _commandsBehindList.Enqueue(command);
        }
        else
        {
            Forward(command);
        }
    }

    /// <summary>Forwards a write to the leader, or holds it until there is one.</summary>
    private void Forward(StoreCommand command)
    {
        if (Core.IsLeader)
        {
            Propose(command);
        }
        else if (Leader is { } leader)
        {
            Send(leader, command);
        }
        else
        {
            _deferredCommands.Enqueue(command);
        }
    }

    private void Handle(Connection? client, Subscribe request)
    {
        if (request.Since is { } since)
        {
            if (since > _cache.Revision)
            {
                // This server is behind the client, so a response would move the client's cache backwards.
                client!.Send(new TooManyRequests());
            }
            else if (!_cache.TryResume(client!, request.Selections, since))
            {
                client!.Send(new RevisionTooOld());
            }

            return;
        }

        if (_pendingLists.Count >= options.Reads)
        {
            client?.Send(new TooManyRequests());
            return;
        }

        _listBusyUntil =
            (_listBusyUntil > Monotonic ? _listBusyUntil : Monotonic)
            + options.ListCost * _cache.CountObjects(request.Selections);
        _pendingLists.Enqueue((_listBusyUntil, client, request));
        if (_pendingLists.Count == 1)
        {
            SendListResponses();
        }
    }

    private void SendListResponses()
    {
        while (_pendingLists.TryPeek(out (SimTime Due, Connection? Client, Subscribe Asked) next))
        {
            if (next.Due > Monotonic)
            {
                _listTimer.Set(next.Due - Monotonic);
                return;
            }

            _pendingLists.Dequeue();
            if (next.Client is { Cause: ResetCause.None })
            {
                _cache.SendList(next.Client, next.Asked.Selections);
            }
        }
    }

    private void PublishAfterLag(ObjectChange change)
    {
        SimDuration lag = control.WatchLagByServer[ReplicaIndex];
        if (
            _pendingLists.TryPeek(out (SimTime Due, Connection?, Subscribe) list)
            && list.Due - Monotonic > lag
        )
        {
            lag = list.Due - Monotonic;
        }

        if (lag > SimDuration.Zero || _delayedChanges.Count > 0)
        {
            _delayedChanges.Enqueue((Monotonic + lag, change));
            PublishDelayed();
            return;
        }

        Publish(change);
    }

    private void PublishDelayed()
    {
        while (_delayedChanges.TryPeek(out (SimTime Due, ObjectChange Change) next))
        {
            if (next.Due > Monotonic)
            {
                _watchLagTimer.Set(next.Due - Monotonic);
                return;
            }

            _delayedChanges.Dequeue();
            Publish(next.Change);
        }
    }

    private void Publish(ObjectChange change)
    {
        _cache.Apply(change, Monotonic);
        observer.OnPublished(ReplicaIndex, change);
    }
}

/// <summary>Observes the API servers. Each server reports each change once.</summary>
internal interface IClusterObserver
{
    /// <summary>Called when a store member applies a committed change.</summary>
    void OnCommitted(ObjectChange change);

    /// <summary>Called when the API server with the given index publishes a change to its clients.</summary>
    void OnPublished(int server, ObjectChange change);
}

/// <summary>Makes an API server list all objects and discard the result, to generate load.</summary>
internal sealed record ListAll;

/// <summary>Makes an API server close all watches.</summary>
internal sealed record BreakWatches;
