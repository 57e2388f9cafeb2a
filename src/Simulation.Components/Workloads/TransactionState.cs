using System.Runtime.InteropServices;
using Simulation.Components.Transactions;
using Simulation.Components.Workloads.Generators;
using Simulation.Histories;
using Simulation.Kernel;

namespace Simulation.Components.Workloads;

/// <summary>The steps of a client's transaction and their results so far, independent of the protocol.</summary>
/// <param name="written">Sets the size of written values. Null if they are plain numbers.</param>
/// <param name="lists">Allocates the lists that the history stores.</param>
internal sealed class TransactionState(WrittenSize? written, ListSlab lists)
{
    private readonly List<TransactionStep> _steps = [];
    private readonly List<Value> _results = [];

    /// <summary>The steps in history format, without read results.</summary>
    private readonly List<Value> _invokedSteps = [];
    private readonly List<Value> _completedSteps = [];
    private TransactionProgram _program = null!;

    /// <summary>The steps that are known so far.</summary>
    public IReadOnlyList<TransactionStep> Steps => _steps;

    /// <summary>Returns a copy of a range of the steps.</summary>
    public IReadOnlyList<TransactionStep> StepsFrom(int first, int end) =>
        CollectionsMarshal.AsSpan(_steps)[first..end].ToArray();

    /// <summary>The number of steps that have a result.</summary>
    public int ResultCount => _results.Count;

    /// <summary>Whether all steps are known.</summary>
    public bool IsComplete { get; private set; }

    /// <summary>Starts a new transaction.</summary>
    public void Begin(TransactionProgram program)
    {
        _program = program;
        _steps.Clear();
        _invokedSteps.Clear();
        Add(program.Opening);
        _results.Clear();
        IsComplete = !program.IsInteractive;
    }

    /// <summary>
    /// Adds the remaining steps of an interactive transaction, once the opening steps have results.
    /// </summary>
    /// <returns>False if the client decides to abort.</returns>
    public bool TryAddNextSteps()
    {
        IsComplete = true;
        if (_program.After(_results) is not { } rest)
        {
            return false;
        }

        Add(rest);
        return true;
    }

    /// <summary>Records the results of the next steps.</summary>
    public void AddResults(IReadOnlyList<Value> results)
    {
        Invariant.That(_results.Count + results.Count <= _steps.Count);
        for (int place = 0; place < results.Count; place++)
        {
            Value result = results[place];
            bool isRead =
                _steps[_results.Count] is { IsWrite: false, Function: not TransactionFunction.ReadRange };
            _results.Add(isRead ? _program.Understand(result) : result);
        }
    }

    /// <summary>Returns the steps in history format, with the read results that are known.</summary>
    public Value ToHistorySteps()
    {
        _completedSteps.Clear();
        for (int i = 0; i < _steps.Count; i++)
        {
            bool hasResult = i < _results.Count && !_steps[i].IsWrite && !_results[i].IsNil;
            _completedSteps.Add(hasResult ? ToHistoryStep(_steps[i], _results[i]) : _invokedSteps[i]);
        }

        return lists.Of(CollectionsMarshal.AsSpan(_completedSteps));
    }

    private void Add(IReadOnlyList<TransactionStep> steps)
    {
        for (int place = 0; place < steps.Count; place++)
        {
            TransactionStep step = written?.Of(steps[place]) ?? steps[place];
            _steps.Add(step);
            _invokedSteps.Add(ToHistoryStep(step, step.IsWrite ? step.Argument : Value.Nil));
        }
    }

    private Value ToHistoryStep(in TransactionStep step, Value value) =>
        lists.Of(Value.Of(NameOf(step.Function)), Value.Of(step.Key), value);

    private static string NameOf(TransactionFunction function) =>
        function switch
        {
            TransactionFunction.Read
            or TransactionFunction.ReadRange
            or TransactionFunction.ReadForUpdate
            or TransactionFunction.SelectForUpdate => Functions.StepRead,
            TransactionFunction.Write or TransactionFunction.Insert => Functions.StepWrite,
            TransactionFunction.Append => Functions.StepAppend,
        };
}
