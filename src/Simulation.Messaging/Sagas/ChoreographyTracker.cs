using Simulation.Components;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Sagas;

/// <summary>
/// Tracks the progress of every choreographed saga, for metrics and for the audit. The services do not
/// use it to make decisions.
/// </summary>
internal sealed class ChoreographyTracker(
    SagaOptions options,
    SagaMeters meters,
    SagaTruth truth,
    SagaJournal? journal
)
{
    private readonly SortedDictionary<int, Entry> _entries = [];
    private readonly SortedSet<int> _openSagaIds = [];
    private long _commitCount;
    private SimTime _activeUntil;

    /// <summary>How long all sagas must be idle before the open ones are considered stuck.</summary>
    /// <remarks>Allows for a consumer session to expire and an outbox poll to find unsent events.</remarks>
    private SimDuration IdleThreshold =>
        (options.Audit ?? default)
        + ChoreographedSaga.SessionTimeout * 2
        + (options.Outbox?.Poll ?? default) * 2;

    /// <summary>Records the start of a saga.</summary>
    public void Begin(int saga, string key, Value value, SimTime now)
    {
        if (!_entries.ContainsKey(saga))
        {
            var record = new SagaRecord(saga, key, value, now);
            RecordActivity(now);
            _entries.Add(saga, new Entry(record));
            _openSagaIds.Add(saga);
            meters.Record(null, record, now);
        }
    }

    /// <summary>Records a step's event, inferring any earlier steps that were not reported.</summary>
    public void Record(SagaEvent sagaEvent, SimTime now)
    {
        Entry entry = _entries[sagaEvent.Saga];
        bool isUndo = sagaEvent.Fact == SagaStepOutcome.Undone;
        while (entry.Saga.Ended is null && !IsBefore(entry.Saga, sagaEvent))
        {
            bool isFurther = entry.Saga.IsCompensating
                ? entry.Saga.Step < sagaEvent.StepIndex
                : entry.Saga.Step > sagaEvent.StepIndex;
            if (isFurther || (entry.Saga.IsCompensating && !isUndo))
            {
                return;
            }

            bool turnsBack =
                isUndo && !entry.Saga.IsCompensating && entry.Saga.Step == sagaEvent.StepIndex + 1;
            AdvanceSaga(entry, turnsBack ? StepResult.Refused : StepResult.Done, now);
        }

        if (entry.Saga.Ended is null)
        {
            AdvanceSaga(
                entry,
                sagaEvent.Fact == SagaStepOutcome.Refused ? StepResult.Refused : StepResult.Done,
                now
            );
        }
    }

    /// <summary>Returns whether the step that an event reports as done had been executed before.</summary>
    public bool IsRepeated(SagaEvent sagaEvent) =>
        sagaEvent.Fact == SagaStepOutcome.Done
        && _entries[sagaEvent.Saga].Saga is var saga
        && (saga.Ended is not null || saga.IsCompensating || saga.Step > sagaEvent.StepIndex);

    /// <summary>Records that a service works on a saga, and will for at least a further duration.</summary>
    public void RecordActivity(SimTime now, SimDuration duration = default)
    {
        MarkStuck(now);
        _activeUntil = now + duration > _activeUntil ? now + duration : _activeUntil;
    }

    /// <summary>Returns the open sagas that have made no progress since a period in which all were idle.</summary>
    public IEnumerable<DueSaga> FindStuck(SimTime now)
    {
        MarkStuck(now);
        return from id in _openSagaIds
            let entry = _entries[id]
            where entry.StuckAt is not null
            select new DueSaga(id, entry.Saga.Key, entry.Saga.Value, entry.StuckAt!.Value);
    }

    private static bool IsBefore(SagaRecord saga, SagaEvent sagaEvent) =>
        saga.Step == sagaEvent.StepIndex && saga.IsCompensating == (sagaEvent.Fact == SagaStepOutcome.Undone);

    private void MarkStuck(SimTime now)
    {
        if (now >= _activeUntil + IdleThreshold)
        {
            foreach (int id in _openSagaIds)
            {
                _entries[id].StuckAt = now;
            }
        }
    }

    private void AdvanceSaga(Entry entry, StepResult end, SimTime now)
    {
        SagaRecord before = entry.Saga;
        entry.Saga = before.After(end, options.Steps.Count, now);
        RecordActivity(now);
        entry.StuckAt = null;
        meters.Record(before, entry.Saga, now);
        if (entry.Saga.Ended is not null)
        {
            _openSagaIds.Remove(entry.Saga.Id);
            journal?.RecordEnd(entry.Saga.Id, entry.Saga.Key, entry.Saga.Value, now);
            if (!entry.Saga.IsCompensating)
            {
                truth.RecordCommit(entry.Saga.Key, entry.Saga.Id, _commitCount++);
            }
        }
    }

    private sealed class Entry(SagaRecord saga)
    {
        public SagaRecord Saga { get; set; } = saga;

        public SimTime? StuckAt { get; set; }
    }
}
