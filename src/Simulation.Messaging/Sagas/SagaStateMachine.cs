namespace Simulation.Messaging.Sagas;

/// <summary>The orchestrators' replicated state machine, which holds the progress of all sagas.</summary>
internal sealed class SagaStateMachine(int stepCount)
{
    private readonly Dictionary<int, SagaRecord> _openSagas = [];
    private readonly Dictionary<int, bool> _closedOutcomes = [];

    /// <summary>The sagas that are running or releasing their locks, ordered by ID.</summary>
    public IEnumerable<SagaRecord> OpenSagas => _openSagas.Values.OrderBy(saga => saga.Id);

    /// <summary>The number of open sagas.</summary>
    public int OpenCount => _openSagas.Count;

    /// <summary>Returns an open saga, or null if there is none with this ID.</summary>
    public SagaRecord? Find(int saga) => _openSagas.GetValueOrDefault(saga);

    /// <summary>
    /// Returns true if a saga completed, false if it was compensated, and null if it is running or unknown.
    /// </summary>
    public bool? OutcomeOf(int saga) =>
        _closedOutcomes.TryGetValue(saga, out bool isDone) ? isDone
        : Find(saga) is { Ended: not null } ended ? !ended.IsCompensating
        : null;

    /// <summary>Applies a command.</summary>
    /// <returns>The saga's new state, or null if the command is a duplicate or closes the saga.</returns>
    public SagaRecord? Apply(SagaCommand command)
    {
        switch (command)
        {
            case SagaCommand.Begin begin when Find(begin.Saga) is null && OutcomeOf(begin.Saga) is null:
                return _openSagas[begin.Saga] = new SagaRecord(begin.Saga, begin.Key, begin.Value, begin.At);
            case SagaCommand.Advance advance
                when Find(advance.Saga) is { Ended: null } saga
                    && (saga.Step, saga.IsCompensating) == (advance.Step, advance.IsCompensating):
                return _openSagas[advance.Saga] = saga.After(advance.End, stepCount, advance.At);
            case SagaCommand.Close close when OutcomeOf(close.Saga) is { } isDone:
                _openSagas.Remove(close.Saga);
                _closedOutcomes[close.Saga] = isDone;
                return null;
            default:
                return null;
        }
    }

    /// <summary>Takes a snapshot. The order of its entries has no effect.</summary>
    public SagaImage ToImage() => new([.. _openSagas.Values], [.. _closedOutcomes]);

    /// <summary>Restores a snapshot.</summary>
    public void Restore(SagaImage image)
    {
        _openSagas.Clear();
        _closedOutcomes.Clear();
        foreach (SagaRecord saga in image.Open)
        {
            _openSagas.Add(saga.Id, saga);
        }

        foreach ((int saga, bool isDone) in image.Closed)
        {
            _closedOutcomes.Add(saga, isDone);
        }
    }
}
