using Simulation.Checkers.Transactions;
using Simulation.Checkers.Transactions.Lists;
using Simulation.Histories;

namespace Simulation.Checkers;

/// <summary>
/// What a judge has worked out of the last history, which spares the next judge of that very history the work. No
/// verdict depends on it. For one thread.
/// </summary>
public sealed class JudgeNotes
{
    private History? _history;
    private TransactionLog? _log;
    private ListFacts? _lists;

    /// <inheritdoc cref="TransactionLog.Of"/>
    internal TransactionLog? LogOf(History history)
    {
        if (!ReferenceEquals(history, _history))
        {
            _log = TransactionLog.Of(history);
            _history = history;
        }

        return _log;
    }

    /// <summary>What the lists of some transactions show by themselves.</summary>
    internal ListFacts ListsOf(TransactionLog log) =>
        _lists?.Log == log ? _lists : _lists = new ListFacts(log);
}
