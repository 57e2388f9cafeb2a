using System.Globalization;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;

namespace Simulation.Messaging.Events;

/// <summary>
/// A replica of an event store. It holds all events and, as leader, accepts appends whose expected version
/// matches.
/// </summary>
/// <remarks>Source: KurrentDB 25 documentation, "Clustering" and "Appending events".</remarks>
/// <param name="place">The replica's index.</param>
/// <param name="layout">The shared configuration.</param>
/// <param name="truth">Reports this replica's state to the ground truth.</param>
internal sealed class EventReplica(int place, EventLayout layout, EventTruth truth)
    : ReplicatedProcess(place, layout.Replicas.Count, layout.Replicas, layout.Raft)
{
    private readonly PendingWrites _pendingWrites = new();
    private EventLog _log = null!;

    /// <inheritdoc/>
    public override string Describe() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{(IsLeading ? "leader" : "replica")} with {_log.Count} events"
        );

    /// <inheritdoc/>
    protected override void OnReplicaStart()
    {
        if (ReplicaIndex == 0 && Address.Incarnation == 1)
        {
            // A new cluster holds an election immediately instead of waiting for a timeout.
            Send(Address, new TakeOver());
        }
    }

    /// <inheritdoc/>
    protected override void OnRequest(ProcessRef source, object message)
    {
        switch (message)
        {
            case ChangesRequest { IsLinearizable: false } changes:
                Send(source, _log.ReadChanges(changes));
                break;
            case ReadStream { IsAnywhere: true } read when _log.Read(read.Stream, read.From) is { } events:
                Send(source, new EventReply.Loaded(read.Call, events));
                break;
            case EventRequest or ChangesRequest when !Core.IsLeader:
                Send(source, CreateRefusal(message));
                break;
            case ReadStream or ChangesRequest:
                Core.Read(Now, message, source);
                break;
            case AppendEvents append when _log.FindKnownReply(append) is { } known:
                Send(source, known);
                break;
            case AppendEvents append:
                _pendingWrites.Add(Propose(append), Term, source);
                break;
            default:
                throw new InvariantViolation($"an event store understands {message}");
        }
    }

    /// <inheritdoc/>
    protected override void Apply(ISized command, long term)
    {
        var append = (AppendEvents)command;
        EventReply reply = _log.Append(append);
        if (reply is EventReply.Appended { IsRepeated: false } appended)
        {
            RecordApplied(appended.Position - append.Events.Length + 1);
        }

        if (_pendingWrites.Take(LastApplied, term) is { } writer)
        {
            Send(writer, reply);
        }
    }

    /// <inheritdoc/>
    protected override ISized TakeSnapshot() =>
        throw new InvariantViolation("an event store never compacts its log");

    /// <inheritdoc/>
    protected override void Restore(ISized? state)
    {
        Invariant.That(state is null);
        _log = new EventLog(layout.Events);
        truth.Begin(_log);
    }

    /// <inheritdoc/>
    protected override void ReplyToWaiters()
    {
        ReadRounds reads = Core.Leadership.Reads;
        while (!Core.IsLeader && reads.TryTakeAny(out WaitingRead lost))
        {
            Send((ProcessRef)lost.Client, CreateRefusal(lost.Request));
        }

        while (Core.IsLeader && reads.TryTakeServed(LastApplied, out WaitingRead served))
        {
            Send((ProcessRef)served.Client, CreateReply(served.Request));
        }
    }

    private object CreateRefusal(object request) =>
        request is ChangesRequest changes
            ? changes.Decline()
            : new EventReply.NotLeading(((EventRequest)request).Call, Leader);

    private object CreateReply(object request)
    {
        if (request is not ReadStream read)
        {
            return _log.ReadChanges((ChangesRequest)request);
        }

        // A forced promotion does not wait for this leader's lease, so the caller may have seen the successor's events.
        return _log.Read(read.Stream, read.From) is { } events
            ? new EventReply.Loaded(read.Call, events)
            : new EventReply.NotLeading(read.Call, Leader: null);
    }

    /// <summary>Records the events from a position onwards in the metrics and the ground truth.</summary>
    private void RecordApplied(long first)
    {
        for (long position = first; position < _log.Count; position++)
        {
            (EventStream stream, int at) = _log[position];
            ref readonly StoredEvent added = ref stream[at];
            bool isFirst = layout.Meters.RecordEvent(position, added.Kind);
            if (stream.IsSnapshot)
            {
                CheckSnapshot(stream.Name, stream.AsAppended(at).Payload);
                continue;
            }

            int replaced = at == 0 ? Applied.Nothing : stream[at - 1].Id.Operation;
            truth.RecordApplied(stream.Name, added.Id.Operation, replaced, position);
            if (isFirst)
            {
                layout.Truth.Observe(added.Id.Operation, added.Id.Place, replaced);
            }
        }
    }

    /// <summary>Asserts that a snapshot equals the state obtained by replaying its stream.</summary>
    private void CheckSnapshot(string snapshots, Value snapshot)
    {
        EventSlice events = _log.Read(snapshots[EventLog.SnapshotStreamOf("").Length..], seen: 0)!.Value;
        int version = (int)snapshot.Items[0].AsNumber;
        Invariant.That(version <= events.End);
        Invariant.That(events.UpTo(version).FoldOnto(Value.Nil) == snapshot.Items[1]);
    }
}
