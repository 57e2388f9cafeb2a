using Simulation.Components.Transactions;
using Simulation.Components.Workloads;
using Simulation.Components.Workloads.Generators;
using Simulation.Histories;

namespace Simulation.Real.Adapters;

/// <summary>
/// A transaction that a real database is taken through step by step, while its client may give up at any time: what was
/// never asked to commit certainly did not happen.
/// </summary>
internal sealed class TransactionInHand
{
    private readonly Lock _gate = new();
    private readonly AskedTransaction _asked = new(written: null, new ListSlab());
    private int _taken;
    private bool _isGivenUp;
    private bool _isCommitAsked;

    /// <summary>Begins with what the client does within it.</summary>
    public TransactionInHand(TransactionProgram program) => _asked.Begin(program);

    /// <summary>The next step; null when it is to be ended.</summary>
    /// <param name="end">With null, how.</param>
    public TransactionStep? Next(out TransactionEnd end)
    {
        lock (_gate)
        {
            end = TransactionEnd.None;
            if (_isGivenUp)
            {
                end = TransactionEnd.Abort;
                return null;
            }

            if (_taken == _asked.Steps.Count && !_asked.IsComplete && !_asked.Continue())
            {
                end = TransactionEnd.Abort;
                return null;
            }

            if (_taken < _asked.Steps.Count)
            {
                return _asked.Steps[_taken++];
            }

            _isCommitAsked = true;
            end = TransactionEnd.Commit;
            return null;
        }
    }

    /// <summary>Takes what the last step gave.</summary>
    public void Learn(Value result)
    {
        lock (_gate)
        {
            if (!_isGivenUp)
            {
                _asked.Learn([result]);
            }
        }
    }

    /// <summary>The client gives up: from now on it is not asked to commit.</summary>
    /// <returns>What that means for it.</returns>
    public Answer GiveUp()
    {
        lock (_gate)
        {
            _isGivenUp = true;
            return _isCommitAsked ? Answer.Late : Aborted("no answer in time");
        }
    }

    /// <summary>What an error of the database means for it.</summary>
    /// <param name="reason">What the database said.</param>
    /// <param name="isDoubtful">Whether the error leaves open what happened.</param>
    public Answer Fail(string reason, bool isDoubtful)
    {
        lock (_gate)
        {
            return _isCommitAsked && isDoubtful ? Answer.Lost(reason) : Aborted(reason);
        }
    }

    /// <summary>It is undone, and the client knows.</summary>
    public static Answer Aborted(string reason) => Answer.Refused($"{Functions.Aborted}: {reason}");

    /// <summary>The steps as a history has them.</summary>
    public Value ToSteps()
    {
        lock (_gate)
        {
            return _asked.ToSteps();
        }
    }
}
