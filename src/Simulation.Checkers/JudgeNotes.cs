using Simulation.Checkers.Sessions;
using Simulation.Checkers.Specifications;
using Simulation.Checkers.Transactions;
using Simulation.Checkers.Transactions.Lists;
using Simulation.Histories;

namespace Simulation.Checkers;

/// <summary>
/// A cache of the analysis of the most recent history, which speeds up further checks of the same instance.
/// It never affects a verdict. Not thread-safe.
/// </summary>
public sealed class JudgeNotes
{
    private History? _history;
    private TransactionLog? _log;
    private ListFacts? _listFacts;
    private (IReadOnlyList<Operation>, Specification, FailedCas)? _sessionInput;
    private SessionLogCandidates? _sessionLogs;

    /// <inheritdoc cref="SessionLogCandidates.Of"/>
    internal SessionLogCandidates? SessionLogsOf(
        History history,
        Specification specification,
        FailedCas failedCas
    )
    {
        if (_sessionInput != (history.Operations, specification, failedCas))
        {
            _sessionLogs = SessionLogCandidates.Of(history.Operations, specification, failedCas);
            _sessionInput = (history.Operations, specification, failedCas);
        }

        return _sessionLogs;
    }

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

    /// <summary>Returns the cached model-independent analysis of a list-append history.</summary>
    internal ListFacts ListFactsOf(TransactionLog log) =>
        _listFacts?.Log == log ? _listFacts : _listFacts = new ListFacts(log);
}
