using System.Globalization;
using Simulation.Components.Clusters.Objects;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Clusters.Serving;

/// <summary>
/// An API server with its member of the store, which share a node and its fate. Writes go through the store's log;
/// lists and watches are answered from a cache, which may be behind.
/// </summary>
/// <param name="place">Its place among the servers.</param>
/// <param name="servers">All of them.</param>
/// <param name="options">What the scenario says.</param>
/// <param name="control">What faults do to it.</param>
/// <param name="first">The objects with which the run begins.</param>
/// <param name="witness">Is told what is agreed on, and where deployments are reached.</param>
/// <remarks>Source: Kubernetes, "API Concepts" (watches, 410 Gone); its cacher.go and etcd's defaults.</remarks>
internal sealed class ApiServer(
    int place,
    IReadOnlyList<ProcessRef> servers,
    ApiOptions options,
    ApiControl control,
    ObjectSnapshot first,
    IClusterWitness witness
) : ReplicatedProcess(place, servers.Count, servers, Timing)
{
    /// <summary>The role of the server whose member of the store leads.</summary>
    public const string LeaderRole = "store-leader";

    private readonly ObjectState _state = new();
    private readonly WatchCache _cache = new(options.Compaction);
    private readonly Dictionary<int, (Connection Client, int Number)> _waiting = [];
    private readonly List<(Connection Client, Written Answer)> _answers = [];
    private readonly Queue<StoreCommand> _held = new();
    private readonly Queue<(SimTime Due, ObjectChange Change)> _late = new();
    private readonly Queue<(SimTime Due, Connection? Client, Subscribe Asked)> _lists = new();
    private ProcessTimer _lateTimer = null!;
    private ProcessTimer _listTimer = null!;
    private Connection? _asking;
    private SimTime _freeAt;
    private int _number;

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
            $"{(IsLeading ? "leads, " : "")}revision {_state.Revision}, {_waiting.Count} writes in hand"
        );

    /// <inheritdoc/>
    protected override string LeadingRole => LeaderRole;

    /// <inheritdoc/>
    protected override string FollowingRole => "";

    /// <inheritdoc/>
    protected override void OnReplicaStart()
    {
        _lateTimer = CreateTimer("late", TakeLate);
        _listTimer = CreateTimer("list", AnswerLists);
    }

    /// <inheritdoc/>
    protected override void OnConnected(Connection connection) { }

    /// <inheritdoc/>
    protected override void OnMessage(Connection connection, object message)
    {
        _asking = connection;
        base.OnMessage(connection, message);
        _asking = null;
    }

    /// <inheritdoc/>
    protected override void OnReset(Connection connection)
    {
        _cache.Forget(connection);
        int[] open = [.. _waiting.Where(one => one.Value.Client == connection).Select(one => one.Key)];
        foreach (int number in open)
        {
            _waiting.Remove(number);
        }
    }

    /// <inheritdoc/>
    protected override void OnRequest(ProcessRef source, object message)
    {
        switch (message)
        {
            case AskWrite asked:
                Take(_asking!, asked);
                break;
            case Subscribe asked:
                Take(_asking!, asked);
                break;
            case StoreCommand command:
                Pass(command);
                break;
            case ObjectWrite write:
                Pass(new StoreCommand(Place, Address.Incarnation, 0, write));
                break;
            case ListAll:
                Take(
                    null,
                    new Subscribe([.. _state.Objects.Kinds.Select(kind => new Selection(kind))], null)
                );
                break;
            case BreakWatches:
                _cache.Break();
                break;
            default:
                throw new InvariantViolation($"an API server understands {message}");
        }
    }

    /// <inheritdoc/>
    protected override void Apply(ISized command, long term)
    {
        var asked = (StoreCommand)command;
        WriteResult result = _state.Apply(asked.Write, out ObjectChange? change);
        if (change is not null)
        {
            witness.OnAgreed(change);
            Learn(change);
        }

        if (
            asked.Server == Place
            && asked.Life == Address.Incarnation
            && _waiting.Remove(asked.Number, out (Connection Client, int Number) who)
        )
        {
            _answers.Add((who.Client, new Written(who.Number, result)));
        }
    }

    /// <summary>Who watches hears of a change before who made it hears that it is done.</summary>
    protected override void OnApplied()
    {
        if (Leader is not null)
        {
            while (_held.TryDequeue(out StoreCommand? command))
            {
                Pass(command);
            }
        }

        _cache.Tell();
        foreach ((Connection client, Written answer) in _answers)
        {
            client.Send(answer);
        }

        _answers.Clear();
    }

    /// <summary>Does nothing, because this log holds no client writes.</summary>
    protected override void OnSalvage() { }

    /// <inheritdoc/>
    protected override ISized TakeSnapshot() => _state.Copy();

    /// <summary>Who watched missed what happened before the snapshot, and has to ask anew.</summary>
    protected override void Restore(ISized? state)
    {
        ObjectSnapshot snapshot = (ObjectSnapshot?)state ?? first;
        _state.Restore(snapshot);
        _late.Clear();
        _cache.Break();
        _cache.Restore(snapshot);
    }

    private void Take(Connection client, AskWrite asked)
    {
        if (_waiting.Count >= options.Writes)
        {
            client.Send(new Written(asked.Number, new WriteResult(WriteStatus.Overloaded, null)));
            return;
        }

        int number = ++_number;
        _waiting.Add(number, (client, asked.Number));
        Pass(new StoreCommand(Place, Address.Incarnation, number, asked.Write));
    }

    /// <summary>Brings a write to the member that leads; while there is none, it waits.</summary>
    private void Pass(StoreCommand command)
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
            _held.Enqueue(command);
        }
    }

    private void Take(Connection? client, Subscribe asked)
    {
        if (asked.Since is { } since)
        {
            if (since > _cache.Revision)
            {
                // This server is behind: to answer would take the client back in time.
                client!.Send(new TooMany());
            }
            else if (!_cache.TryResume(client!, asked.Selections, since))
            {
                client!.Send(new TooOld());
            }

            return;
        }

        if (_lists.Count >= options.Reads)
        {
            client?.Send(new TooMany());
            return;
        }

        _freeAt = (_freeAt > Now ? _freeAt : Now) + options.ListCost * _cache.Count(asked.Selections);
        _lists.Enqueue((_freeAt, client, asked));
        AnswerLists();
    }

    private void AnswerLists()
    {
        while (_lists.TryPeek(out (SimTime Due, Connection? Client, Subscribe Asked) next))
        {
            if (next.Due > Now)
            {
                _listTimer.Set(next.Due - Now);
                return;
            }

            _lists.Dequeue();
            if (next.Client is { Cause: ResetCause.None })
            {
                _cache.List(next.Client, next.Asked.Selections);
            }
        }
    }

    private void Learn(ObjectChange change)
    {
        SimDuration lag = control.Lag[Place];
        if (lag > SimDuration.Zero || _late.Count > 0)
        {
            _late.Enqueue((Now + lag, change));
            TakeLate();
            return;
        }

        Show(change);
    }

    private void TakeLate()
    {
        while (_late.TryPeek(out (SimTime Due, ObjectChange Change) next))
        {
            if (next.Due > Now)
            {
                _lateTimer.Set(next.Due - Now);
                return;
            }

            _late.Dequeue();
            Show(next.Change);
        }
    }

    private void Show(ObjectChange change)
    {
        _cache.Take(change, Now);
        witness.OnKnown(Place, change);
    }
}

/// <summary>Follows what API servers know, each in its own time: it hears everything once from each.</summary>
internal interface IClusterWitness
{
    /// <summary>A member of the store has learnt of a change that is agreed on.</summary>
    void OnAgreed(ObjectChange change);

    /// <summary>An API server at this place tells its clients of a change.</summary>
    void OnKnown(int server, ObjectChange change);
}

/// <summary>Has an API server list all objects, for somebody who is of no interest.</summary>
internal sealed record ListAll;

/// <summary>Has an API server end all watches.</summary>
internal sealed record BreakWatches;
