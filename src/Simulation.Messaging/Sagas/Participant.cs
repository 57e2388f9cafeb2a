using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel.Randomness;

namespace Simulation.Messaging.Sagas;

/// <summary>
/// Executes one step for an orchestrator. The step's store keeps a list of each saga's executions and
/// compensations, updated by compare-and-set. With idempotency keys, a repeated step has no effect, and a
/// step that arrives after its compensation is rejected. A step whose target is a topic or queue publishes a
/// message instead, and another one as its compensation.
/// </summary>
/// <remarks>
/// Source: Garcia-Molina and Salem, "Sagas", SIGMOD 1987; Stripe's API reference, "Idempotent requests".
/// </remarks>
internal sealed class Participant
{
    private static readonly Value ExecutedOnly = Value.Of(SagaJournal.Executed);

    private readonly SagaLayout _layout;
    private readonly SagaStepOptions _step;
    private readonly CallIdAllocator _callIds;
    private readonly ComponentCaller _caller;
    private readonly WriteRecorder _executions;
    private readonly WriteRecorder _compensations;
    private readonly bool _publishes;
    private readonly CallContext _context;
    private readonly Action<StepAttempt, StepResult?> _onAttemptEnded;
    private readonly Stack<StoreSession> _idleSessions = new();

    /// <summary>
    /// Creates the participant for the step with the given index. <c>ended</c> receives each attempt's
    /// result, or null if the attempt must be retried. <c>afterCall</c> runs after each result of a store call.
    /// </summary>
    public Participant(
        SagaLayout layout,
        int place,
        CallContext callContext,
        RandomStream random,
        Action<StepAttempt, StepResult?> ended,
        Action afterCall
    )
    {
        _layout = layout;
        _step = layout.Options.Steps[place];
        _context = callContext;
        _onAttemptEnded = ended;
        _callIds = CallIdAllocator.Of(layout.World);
        Component store = layout.Stores[place];
        _caller = new ComponentCaller(store, callContext, random, result =>
        {
            OnCallResult(result);
            afterCall();
        });
        _publishes = layout.PublishingSteps.Contains(place);
        _executions = layout.RecorderFor(place, WriteKind.Effect);
        _compensations = layout.RecorderFor(place, WriteKind.Compensation);
    }

    /// <summary>Starts an attempt to execute, compensate or unlock a step.</summary>
    public void Begin(StepAttempt attempt)
    {
        if (_publishes)
        {
            BeginPublishing(attempt);
            return;
        }

        if (
            attempt.RequestedAction == StepAction.Unlock
            || (attempt.RequestedAction == StepAction.Do && _step.Lock && !attempt.HasLock)
        )
        {
            attempt.IsInLockPhase = true;
            CallStore(attempt, KvFunction.Read);
            return;
        }

        // Assume the usual value. The compare-and-set fails if the store has another.
        attempt.KnownValue = attempt.RequestedAction == StepAction.Undo ? ExecutedOnly : Value.Nil;
        if (Refuses(attempt))
        {
            CallStore(attempt, KvFunction.Read);
        }
        else
        {
            AppendEntry(attempt);
        }
    }

    private void BeginPublishing(StepAttempt attempt)
    {
        if (Refuses(attempt))
        {
            _onAttemptEnded(attempt, StepResult.Refused);
        }
        else
        {
            Publish(attempt);
        }
    }

    private bool Refuses(StepAttempt attempt) =>
        attempt.RequestedAction == StepAction.Do
        && _step.Rejects(attempt.StepIndex, attempt.Saga.Key, attempt.Saga.Value);

    private void CallStore(StepAttempt attempt, KvFunction function, Value argument = default)
    {
        string key = attempt.IsInLockPhase
            ? "lock " + attempt.Saga.Key
            : $"saga {attempt.Saga.Id}.{attempt.StepIndex}";
        Send(attempt, CreateRequest(attempt, function, key, argument));
    }

    /// <summary>Publishes the saga's key and value, for a step whose target accepts only writes.</summary>
    private void Publish(StepAttempt attempt)
    {
        KvRequest request = CreateRequest(attempt, KvFunction.Write, attempt.Saga.Key, attempt.Saga.Value);
        int step = attempt.RequestedAction == StepAction.Undo ? ~attempt.StepIndex : attempt.StepIndex;
        Send(
            attempt,
            HasKeys(attempt)
                ? request with
                {
                    IdempotencyKey = new(_layout.Client, attempt.Saga.Id, step),
                }
                : request
        );
    }

    private KvRequest CreateRequest(StepAttempt attempt, KvFunction function, string key, Value argument)
    {
        if (!_idleSessions.TryPop(out StoreSession? lane))
        {
            lane = new StoreSession(_callIds.Next());
        }

        attempt.StoreSession = lane;
        attempt.LastFunction = function;
        Value expected = function == KvFunction.Cas ? attempt.KnownValue : Value.Nil;
        return new KvRequest(_callIds.Next(), lane.Client, ++lane.Sequence, function, key, argument, expected)
        {
            Parent = attempt.IsInLockPhase ? Applied.Nothing : attempt.Saga.Id,
            Waits = attempt.Waits,
        };
    }

    private void Send(StepAttempt attempt, KvRequest request) =>
        _caller.Begin(
            request,
            _layout.Options.AttemptTimeout,
            attempt,
            attempt.RequestedAction == StepAction.Undo ? _compensations : _executions
        );

    private bool HasKeys(StepAttempt attempt) =>
        _layout.Options.Keys is { } kept && _context.Clock.Now < attempt.Saga.Began + kept;

    private void OnCallResult(CallResult end)
    {
        var attempt = (StepAttempt)end.State!;
        if (end.DefiniteReply is not null)
        {
            // Reuse the session only after a reply. An unanswered request may still be in flight, and the
            // store would treat it as stale.
            _idleSessions.Push(attempt.StoreSession!);
        }

        switch (end.Reply.Status)
        {
            case KvStatus.Mismatch:
                CallStore(attempt, KvFunction.Read);
                break;
            case KvStatus.Done when _publishes:
                RecordPublished(attempt);
                _onAttemptEnded(attempt, StepResult.Done);
                break;
            case KvStatus.Done when attempt.IsInLockPhase:
                ContinueLock(attempt, end.Reply.Result);
                break;
            case KvStatus.Done when attempt.LastFunction == KvFunction.Cas:
                RecordAcknowledged(attempt, end.Request.Argument);
                _onAttemptEnded(attempt, StepResult.Done);
                break;
            case KvStatus.Done when Refuses(attempt):
                _onAttemptEnded(attempt, StepResult.Refused);
                break;
            case KvStatus.Done:
                attempt.KnownValue = end.Reply.Result;
                RecordAcknowledged(attempt, attempt.KnownValue);
                AppendEntry(attempt);
                break;
            default:
                _onAttemptEnded(attempt, null);
                break;
        }
    }

    /// <summary>Records an acknowledged message. With idempotency keys, a repeat counts once.</summary>
    private void RecordPublished(StepAttempt attempt)
    {
        Value entry =
            attempt.RequestedAction == StepAction.Undo ? SagaJournal.Compensated : SagaJournal.Executed;
        Value known = _layout.Journal?.AcknowledgedOf(attempt.Saga.Id, attempt.StepIndex) ?? Value.Nil;
        if (_layout.Options.Keys is null || !known.Items.Contains(entry))
        {
            RecordAcknowledged(attempt, Value.Of([.. known.Items, entry]));
        }
    }

    private void RecordAcknowledged(StepAttempt attempt, Value entries) =>
        _layout.Journal?.RecordAcknowledged(attempt.Saga.Id, attempt.StepIndex, entries);

    /// <summary>Handles the result of reading or updating the lock.</summary>
    private void ContinueLock(StepAttempt attempt, Value found)
    {
        int saga = attempt.Saga.Id;
        bool isChanged = attempt.LastFunction == KvFunction.Cas;
        SagaLock known = isChanged ? default : SagaLock.Of(found);
        attempt.KnownValue = found;
        if (attempt.RequestedAction == StepAction.Unlock)
        {
            if (isChanged || !(known.IsFree || known.IsHeldBy(saga)))
            {
                _onAttemptEnded(attempt, StepResult.Done);
            }
            else
            {
                CallStore(attempt, KvFunction.Cas, known.Released().ToValue());
            }
        }
        else if (isChanged || known.IsHeldBy(saga))
        {
            attempt.HasLock = true;
            attempt.IsInLockPhase = false;
            Begin(attempt);
        }
        else if (known.IsFree)
        {
            CallStore(attempt, KvFunction.Cas, known.AcquiredBy(saga).ToValue());
        }
        else
        {
            _layout.Meters.LockWaits.Add();
            _layout
                .Meters.Explain("semantic-lock", Symptoms.Metrics | Symptoms.UsualFailures)
                ?.Text =
                    $"{_layout.Meters.NameOf(attempt.StepIndex)} waited for the lock on {attempt.Saga.Key}, which "
                    + "another saga holds until it ends";
            attempt.Waits.Begin(_context.Address, RequestWaits.Lock);
            _onAttemptEnded(attempt, null);
        }
    }

    /// <summary>
    /// Appends the execution or compensation to the list, unless it is a duplicate or no longer applies.
    /// </summary>
    private void AppendEntry(StepAttempt attempt)
    {
        bool isUndo = attempt.RequestedAction == StepAction.Undo;
        bool hasKeys = HasKeys(attempt);
        bool wasDone = attempt.KnownValue.Items.Contains(SagaJournal.Executed);
        bool wasUndone = attempt.KnownValue.Items.Contains(SagaJournal.Compensated);
        if (hasKeys && (isUndo ? wasUndone : wasDone || wasUndone))
        {
            _layout.Meters.IdempotencyKeyHits.Add();
            _onAttemptEnded(attempt, isUndo || !wasUndone ? StepResult.Done : StepResult.Refused);
            return;
        }

        bool leavesMark = hasKeys && _layout.Options.Planted != PlantedSagaBug.UndoWithoutMark;
        if (isUndo && !wasDone && !leavesMark)
        {
            // There is no execution to compensate.
            _onAttemptEnded(attempt, StepResult.Done);
            return;
        }

        if (wasDone && !isUndo)
        {
            _layout
                .Meters.Explain("step-retry", Explained.Duplicates)
                ?.Text =
                    $"{_layout.Meters.NameOf(attempt.StepIndex)} had succeeded, but its outcome was not known, "
                    + "so it was retried and ran again without an idempotency key";
        }

        Value entry = isUndo ? SagaJournal.Compensated : SagaJournal.ExecutionOf(attempt.Saga.Value);
        CallStore(attempt, KvFunction.Cas, Value.Of([.. attempt.KnownValue.Items, entry]));
    }

    /// <summary>
    /// A client session with one request at a time, because stores treat lower sequence numbers as stale.
    /// </summary>
    internal sealed class StoreSession(int client)
    {
        public int Client => client;

        public long Sequence { get; set; }
    }
}

/// <summary>The purpose of an attempt.</summary>
internal enum StepAction
{
    /// <summary>Execute the step.</summary>
    Do,

    /// <summary>Compensate the step.</summary>
    Undo,

    /// <summary>Release the step's lock after the saga has ended.</summary>
    Unlock,
}

/// <summary>An attempt at one step of a saga.</summary>
/// <param name="saga">The saga's state when the attempt started.</param>
/// <param name="place">The zero-based step index.</param>
/// <param name="aim">The purpose of the attempt.</param>
internal sealed class StepAttempt(SagaRecord saga, int place, StepAction aim)
{
    public SagaRecord Saga => saga;

    public int StepIndex => place;

    public StepAction RequestedAction => aim;

    /// <summary>Records where the request of the saga's client waits.</summary>
    public RequestWaits Waits { get; set; }

    /// <summary>The last known value in the store.</summary>
    public Value KnownValue { get; set; }

    /// <summary>The function of the last store request.</summary>
    public KvFunction LastFunction { get; set; }

    /// <summary>Whether the current request is for the lock rather than the step.</summary>
    public bool IsInLockPhase { get; set; }

    /// <summary>Whether the saga holds the lock.</summary>
    public bool HasLock { get; set; }

    /// <summary>The client session of the current request.</summary>
    public Participant.StoreSession? StoreSession { get; set; }

    /// <summary>The number of failed tries.</summary>
    public int FailureCount { get; set; }
}
