using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Components.Sagas;

/// <summary>
/// The lab's own book of how far each saga is, which no service has: for what is measured, and for when it is time to
/// look at what was left of one.
/// </summary>
/// <param name="options">What the sagas are.</param>
/// <param name="meters">Where they are measured.</param>
/// <param name="truth">Where it is told what was committed.</param>
internal sealed class ChoreographyBook(SagaOptions options, SagaMeters meters, SagaTruth truth)
{
    /// <summary>How long a look at a saga may take before somebody else takes it up.</summary>
    private static readonly SimDuration LookLimit = 10.Seconds;

    private readonly SortedDictionary<int, Entry> _entries = [];
    private readonly SortedSet<int> _open = [];
    private readonly Queue<int> _ended = new();
    private readonly Queue<(int Saga, SimTime Since)> _looks = new();
    private long _committed;
    private SimTime _lastMove;

    /// <summary>For how long nothing may have happened to any saga until those that are open count as left.</summary>
    /// <remarks>Whoever died is missed after a session of the group, and what he left unsent is found by a look into
    /// the outbox.</remarks>
    private SimDuration Quiet =>
        options.Audit!.Value + ChoreographedSaga.Session * 2 + (options.Outbox?.Poll ?? default) * 2;

    /// <summary>A client has asked for a saga.</summary>
    public void Begin(int saga, string key, Value value, SimTime now)
    {
        if (!_entries.ContainsKey(saga))
        {
            var record = new SagaRecord(saga, key, value, now);
            _entries.Add(saga, new Entry(record));
            _open.Add(saga);
            _lastMove = now;
            meters.Note(null, record, now);
        }
    }

    /// <summary>Something has happened to a step; the lab may not have heard of what was before that.</summary>
    public void Note(SagaEvent told, SimTime now)
    {
        Entry entry = _entries[told.Saga];
        bool isUndo = told.Fact == StepFact.Undone;
        while (entry.Saga.Ended is null && !IsBefore(entry.Saga, told))
        {
            bool isFurther = entry.Saga.IsUndoing
                ? entry.Saga.Step < told.Place
                : entry.Saga.Step > told.Place;
            if (isFurther || (entry.Saga.IsUndoing && !isUndo))
            {
                return;
            }

            bool turnsBack = isUndo && !entry.Saga.IsUndoing && entry.Saga.Step == told.Place + 1;
            Move(entry, turnsBack ? StepEnd.Refused : StepEnd.Done, now);
        }

        if (entry.Saga.Ended is null)
        {
            Move(entry, told.Fact == StepFact.Refused ? StepEnd.Refused : StepEnd.Done, now);
        }
    }

    /// <summary>The sagas that somebody should look at now, which are those that ended a while ago; and those that are
    /// open when nothing happens any more.</summary>
    /// <param name="now">Real time.</param>
    /// <param name="most">How many at most.</param>
    public IReadOnlyList<SagaRecord> TakeDue(SimTime now, int most)
    {
        List<int> due = [];
        while (_looks.TryPeek(out (int Saga, SimTime Since) look) && now >= look.Since + LookLimit)
        {
            // Whoever looked has died, or heard nothing.
            _looks.Dequeue();
            if (!_entries[look.Saga].IsLookedAt)
            {
                due.Add(look.Saga);
            }
        }

        while (
            due.Count < most
            && _ended.TryPeek(out int saga)
            && now >= _entries[saga].Saga.Ended!.Value + options.Audit!.Value
        )
        {
            due.Add(_ended.Dequeue());
        }

        if (due.Count == 0 && _open.Count > 0 && now >= _lastMove + Quiet)
        {
            due.AddRange(_open.Take(most));
            _open.ExceptWith(due);
        }

        due.ForEach(saga => _looks.Enqueue((saga, now)));
        return [.. due.Select(saga => _entries[saga].Saga)];
    }

    /// <summary>It is written down what was left of a saga.</summary>
    public void EndLook(int saga) => _entries[saga].IsLookedAt = true;

    private static bool IsBefore(SagaRecord saga, SagaEvent told) =>
        saga.Step == told.Place && saga.IsUndoing == (told.Fact == StepFact.Undone);

    private void Move(Entry entry, StepEnd end, SimTime now)
    {
        SagaRecord before = entry.Saga;
        entry.Saga = before.After(end, options.Steps.Count, now);
        entry.IsLookedAt = false;
        _lastMove = now;
        meters.Note(before, entry.Saga, now);
        if (entry.Saga.Ended is null)
        {
            _open.Add(entry.Saga.Id);
        }
        else
        {
            _open.Remove(entry.Saga.Id);
            _ended.Enqueue(entry.Saga.Id);
            if (!entry.Saga.IsUndoing)
            {
                truth.Show(entry.Saga.Key, entry.Saga.Id, _committed++);
            }
        }
    }

    private sealed class Entry(SagaRecord saga)
    {
        public SagaRecord Saga { get; set; } = saga;

        public bool IsLookedAt { get; set; }
    }
}
