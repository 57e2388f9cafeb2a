using System.Globalization;
using Simulation.Components.Calls;
using Simulation.Components.Transactions;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Events;

/// <summary>
/// A stateless application process. For each command, it loads the stream, decides, and appends the resulting
/// events with an optimistic concurrency check.
/// </summary>
/// <param name="number">The zero-based index of the application.</param>
/// <param name="layout">The shared configuration.</param>
internal sealed class CommandHandler(int number, EventLayout layout) : Process
{
    /// <summary>The error for a command that failed the expected-version check.</summary>
    public const string WrongVersionError = "wrong-version";

    /// <summary>
    /// The error for a command whose stream has an event in a schema that the application cannot read.
    /// </summary>
    public const string TooNewError = "too-new";

    /// <summary>An expected version that no stream has, so that an append only detects a duplicate.</summary>
    private const int NoVersion = -1;

    private readonly EventStoreOptions _options = layout.Options;
    private readonly HashSet<int> _pendingOperationIds = [];

    /// <summary>
    /// Replies to rejected commands, so that a late duplicate is rejected again instead of executed.
    /// </summary>
    private readonly Dictionary<int, TransactionReply> _refusalByOperation = [];

    /// <summary>
    /// Each client's last command that may have taken effect. Its duplicates are never reported as aborted.
    /// </summary>
    private readonly Dictionary<int, int> _lastPossiblyApplied = [];
    private CallIdAllocator _callIds = null!;
    private TimerPool<PendingCommand> _workTimers = null!;
    private EventStoreClient _store = null!;

    private bool WritesNewVersion => _options.Schema?.IsWrittenBy(number, World.Loop.Now) == true;

    /// <inheritdoc/>
    public override string Describe() =>
        string.Create(CultureInfo.InvariantCulture, $"{_pendingOperationIds.Count} commands under way");

    /// <inheritdoc/>
    protected override void OnStart()
    {
        TakeRole("application");
        var callContext = new CallContext((target, message) => Send(target, message), CreateTimer, Address);
        _callIds = CallIdAllocator.Of(World);
        _workTimers = new TimerPool<PendingCommand>(callContext, "work", Decide);
        _store = new EventStoreClient(
            callContext,
            CandidateOrder.SortByProximity(Address.Node.Place, Address.Index, layout.Replicas),
            OnStoreResult
        );
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case TransactionRequest { End: TransactionEnd.Abort }:
                // No state is kept between messages, so there is nothing to abort.
                break;
            case TransactionRequest late
                when _refusalByOperation.TryGetValue(late.Operation, out TransactionReply? refusal):
                Send(source, refusal);
                break;
            case TransactionRequest request when _pendingOperationIds.Add(request.Operation):
                Begin(new PendingCommand(source, request));
                break;
            case TransactionRequest retry:
                Address.Postpone(source, retry);
                break;
            case EventReply reply:
                _store.OnReply(source, reply);
                break;
            default:
                throw new InvariantViolation($"an application understands {message}");
        }
    }

    private void Begin(PendingCommand command)
    {
        TransactionRequest request = command.Request;
        if (request.End != TransactionEnd.Commit || !command.TargetsOneStream)
        {
            End(command, TransactionStatus.Aborted, "one-stream-at-a-time");
        }
        else if (command.HasReads)
        {
            Load(command);
        }
        else
        {
            Decide(command);
        }
    }

    private void Load(PendingCommand command)
    {
        command.LoadStartedAt = Monotonic;
        command.Begin(snapshots: null);
        command.AwaitsSnapshot = _options.SnapshotEvery is not null && command.FoundAt is null;
        CallStore(
            command,
            command.AwaitsSnapshot
                ? CreateReadRequest(command, EventLog.SnapshotStreamOf(command.Stream), from: null)
                : CreateReadRequest(command, command.Stream, from: 0)
        );
    }

    /// <summary>
    /// Builds a read request. After a conflict it goes to the leader, because a follower may lack the
    /// conflicting event.
    /// </summary>
    private ReadStream CreateReadRequest(PendingCommand command, string stream, int? from) =>
        new(
            _callIds.Next(),
            stream,
            from,
            _options.Reads == EventReads.Any && command is { ConflictCount: 0, FoundAt: null }
        );

    private void CallStore(PendingCommand command, EventRequest request) =>
        _store.Begin(request, _options.StoreTimeout, command, command.Request.Waits);

    private void OnStoreResult(StoreCallResult end)
    {
        if (end.State is not PendingCommand command)
        {
            // This was a snapshot write, which no command waits for.
            return;
        }

        switch (end.Reply)
        {
            case null:
                bool isUnknown =
                    command.FoundAt is not null || (command.Events.Length > 0 && end.IsIndeterminate);
                End(
                    command,
                    isUnknown ? TransactionStatus.Unknown : TransactionStatus.Aborted,
                    "the store is silent"
                );
                break;
            case EventReply.Loaded { Events: var events }:
                OnLoaded(command, events);
                break;
            case EventReply.WrongVersion when command.IsMismatch:
                End(command, TransactionStatus.Done, null);
                break;
            case EventReply.WrongVersion:
                RetryAfterConflict(command);
                break;
            case EventReply.Appended appended when appended.IsRepeated && command.HasReads:
                command.Position = appended.Position;
                // An earlier attempt appended the events. Compute the reply from the state before them.
                layout.Meters.DuplicateEvents.Add(command.Events.Length);
                command.FoundAt = appended.Before;
                Load(command);
                break;
            case EventReply.Appended appended:
                command.Position = appended.Position;
                layout.Meters.DuplicateEvents.Add(appended.IsRepeated ? command.Events.Length : 0);
                Observe(command);
                End(command, TransactionStatus.Done, null);
                break;
            default:
                throw new InvariantViolation("every reply has a case");
        }
    }

    private void OnLoaded(PendingCommand command, in EventSlice events)
    {
        bool canRead = _options.Schema?.IsReadBy(number, World.Loop.Now) == true;
        int newer = _options.Schema is null ? 0 : events.NewVersionCount;
        if (newer > 0 && !canRead)
        {
            // An earlier attempt or incarnation may already have appended the events.
            bool isUnknown = command.FoundAt is not null || Address.Incarnation > 1;
            layout.Meters.TooNewRejections.Add();
            MechanismLog
                .Record(Address, "unknown-event-version", Symptoms.Failures | Symptoms.Metrics)
                ?.Text =
                    $"the old release on {Address.Node.Name} rejected a command, because it could not read an event "
                    + $"that an upgraded node had written in version {_options.Schema!.Version}";
            End(command, isUnknown ? TransactionStatus.Unknown : TransactionStatus.Aborted, TooNewError);
            return;
        }

        int upcasts = canRead ? events.Count - newer : 0;
        layout.Meters.Upcasts.Add(upcasts);
        if (command.AwaitsSnapshot)
        {
            command.Begin(events);
            CallStore(command, CreateReadRequest(command, command.Stream, command.Version));
            return;
        }

        command.Replay(command.FoundAt is { } place ? events.UpTo(place) : events);
        layout.Meters.ReplayedEvents.Add(command.ReplayedCount);
        if (command.FoundAt is not null)
        {
            command.Decide(WritesNewVersion);
            Observe(command);
            End(command, TransactionStatus.Done, null);
            return;
        }

        int steps = command.ReplayedCount + upcasts * ((_options.Schema?.Version ?? 1) - 1);
        SimDuration work = _options.Replay * steps + new SimDuration(_options.Decide.Draw(Random));
        if (work > SimDuration.Zero)
        {
            _workTimers.Start(command, work);
        }
        else
        {
            Decide(command);
        }
    }

    private void Decide(PendingCommand command)
    {
        command.Decide(WritesNewVersion);
        if (command.HasReads)
        {
            layout.Meters.LoadTime.Record(Monotonic - command.LoadStartedAt);
            WriteSnapshotIfDue(command);
        }

        if (command.Events.Length == 0)
        {
            Observe(command);
            End(command, TransactionStatus.Done, null);
            return;
        }

        if (command.HasReads)
        {
            layout.Meters.Decisions.Add();
        }

        // A mismatch still asks the store, because an earlier attempt of this command may have changed the state.
        int? expected =
            command.IsMismatch ? NoVersion
            : command.HasReads && _options.Expect == ExpectRule.Read ? command.Version
            : null;
        CallStore(command, new AppendEvents(_callIds.Next(), command.Stream, expected, command.Events));
    }

    /// <summary>Records in the ground truth which version each read returned.</summary>
    private void Observe(PendingCommand command)
    {
        int last = command.LastWrite;
        IReadOnlyList<TransactionStep> steps = command.Request.Steps;
        for (int place = 0; place < steps.Count; place++)
        {
            if (steps[place].Function == TransactionFunction.Read)
            {
                layout.Truth.Observe(command.Request.Operation, place, last);
            }
            else
            {
                last = command.Request.Operation;
            }
        }
    }

    private void RetryAfterConflict(PendingCommand command)
    {
        layout.Meters.Conflicts.Add();
        if (++command.ConflictCount <= _options.Retry)
        {
            Load(command);
            return;
        }

        // An append from an earlier incarnation may still arrive, unless the leader has reported a later
        // version.
        bool isCertain =
            Address.Incarnation == 1 || _options.Reads == EventReads.Leader || command.ConflictCount > 1;
        layout.Meters.ConflictRejections.Add();
        End(command, isCertain ? TransactionStatus.Aborted : TransactionStatus.Unknown, WrongVersionError);
    }

    /// <summary>Writes a snapshot in the background if enough events were replayed.</summary>
    private void WriteSnapshotIfDue(PendingCommand command)
    {
        if (command.ReplayedCount >= _options.SnapshotEvery)
        {
            var snapshot = new NewEvent(
                new EventId(command.Version, 0),
                EventKind.Snapshot,
                Value.Of(Value.Of((long)command.Version), command.State)
            )
            {
                IsOfNewVersion = WritesNewVersion,
            };
            string stream = EventLog.SnapshotStreamOf(command.Stream);
            _store.Begin(
                new AppendEvents(_callIds.Next(), stream, Expected: null, [snapshot]),
                _options.StoreTimeout,
                state: null
            );
        }
    }

    private void End(PendingCommand command, TransactionStatus status, string? reason)
    {
        TransactionRequest request = command.Request;
        _pendingOperationIds.Remove(request.Operation);
        if (status != TransactionStatus.Aborted)
        {
            _lastPossiblyApplied[request.Client] = request.Operation;
        }
        else if (
            _lastPossiblyApplied.TryGetValue(request.Client, out int taken)
            && taken == request.Operation
        )
        {
            status = TransactionStatus.Unknown;
        }

        IReadOnlyList<Value> results = status == TransactionStatus.Done ? command.Results : [];
        var reply = new TransactionReply(request.Operation, request.FirstStep, status, results, null, reason)
        {
            Position = command.Position,
            IsOfOneAttempt = true,
        };
        if (status == TransactionStatus.Aborted)
        {
            _refusalByOperation.Add(request.Operation, reply);
        }

        Send(command.Client, reply);
    }
}
