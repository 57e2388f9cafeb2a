using Simulation.Components.Stores.Levels;
using Simulation.Components.Transactions;
using Simulation.Components.Workloads.Generators;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Workloads;

/// <summary>A client's transaction in flight.</summary>
/// <param name="timer">Fires when the next step is due.</param>
/// <param name="written">Sets the size of written values. Null if they are plain numbers.</param>
/// <param name="lists">Allocates the lists that the history stores.</param>
internal sealed class OpenTransaction(ProcessTimer timer, WrittenSize? written, ListSlab lists)
    : OpenOperation(timer)
{
    private readonly TransactionState _state = new(written, lists);
    private int _sentStepCount;
    private bool _isReadOnly;

    /// <inheritdoc cref="TransactionRequest.Consistency"/>
    public RequestConsistency? Consistency { get; init; }

    public TransactionProgram Program { get; private set; } = null!;

    /// <summary>Whether some step has been answered.</summary>
    public bool HasProgressed => _state.ResultCount > 0;

    /// <summary>Whether the client has requested a commit.</summary>
    public bool IsCommitRequested => Request is TransactionRequest { End: TransactionEnd.Commit };

    /// <summary>Whether the transaction is definitely aborted.</summary>
    public bool IsAborted { get; set; }

    /// <inheritdoc/>
    public override bool MayTakeEffect => IsRerun || (IsCommitRequested && !IsAborted && IsInDoubt);

    /// <summary>Starts a new transaction.</summary>
    public void BeginProgram(TransactionProgram program)
    {
        Program = program;
        _state.Begin(program);
        _sentStepCount = 0;
        _isReadOnly =
            Consistency is not null
            && !program.IsInteractive
            && program.Opening.All(step => step.Function == TransactionFunction.Read);
        IsAborted = false;
        Request = null;
    }

    /// <summary>
    /// Returns the next request. It holds either one step and any buffered writes, or all known steps.
    /// </summary>
    public TransactionRequest NextRequest(TransactionShape shape)
    {
        IReadOnlyList<TransactionStep> steps = _state.Steps;
        bool shouldAbort = _sentStepCount == steps.Count && !_state.IsComplete && !_state.TryAddNextSteps();
        TransactionEnd end = shouldAbort ? TransactionEnd.Abort : TransactionEnd.None;
        int first = _sentStepCount;
        while (shape.BuffersWrites && _sentStepCount < steps.Count && steps[_sentStepCount].IsWrite)
        {
            _sentStepCount++;
        }

        _sentStepCount = shape.IsStepByStep ? Math.Min(_sentStepCount + 1, steps.Count) : steps.Count;
        if (_state.IsComplete && _sentStepCount == steps.Count && end == TransactionEnd.None)
        {
            end = TransactionEnd.Commit;
        }

        return new TransactionRequest(
            Operation,
            Connection,
            first,
            _state.StepsFrom(first, _sentStepCount),
            end
        )
        {
            Waits = Wait.Request,
            Consistency = Consistency,
            IsReadOnly = _isReadOnly,
            ContinuesAtOnce = true,
        };
    }

    /// <summary>Returns a request to abort the transaction.</summary>
    public TransactionRequest CreateAbortRequest() =>
        new(Operation, Connection, _sentStepCount, [], TransactionEnd.Abort);

    /// <summary>Records the results of the last request.</summary>
    public void AddResults(IReadOnlyList<Value> results)
    {
        Invariant.That(_state.ResultCount + results.Count == _sentStepCount);
        _state.AddResults(results);
    }

    /// <inheritdoc cref="TransactionState.ToHistorySteps"/>
    public Value ToHistorySteps() => _state.ToHistorySteps();
}
