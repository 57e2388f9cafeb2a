using System.Runtime.InteropServices;
using Simulation.Components.Transactions;
using Simulation.Components.Workloads.Generators;
using Simulation.Histories;
using Simulation.Kernel;

namespace Simulation.Components.Workloads;

/// <summary>The steps of a transaction and what they have given so far, whoever is asked to take them.</summary>
/// <param name="written">Gives what is written its size; null where it has none beyond a number's.</param>
/// <param name="lists">Makes what a history keeps.</param>
internal sealed class AskedTransaction(WrittenSize? written, ListSlab lists)
{
    private readonly List<TransactionStep> _steps = [];
    private readonly List<Value> _results = [];

    /// <summary>The steps as a history has them before anything is known of their results.</summary>
    private readonly List<Value> _untold = [];
    private readonly List<Value> _told = [];
    private TransactionProgram _program = null!;

    /// <summary>The steps as far as they are known.</summary>
    public IReadOnlyList<TransactionStep> Steps => _steps;

    /// <summary>A stretch of the steps, as it stands now.</summary>
    public IReadOnlyList<TransactionStep> StepsFrom(int first, int end) =>
        CollectionsMarshal.AsSpan(_steps)[first..end].ToArray();

    /// <summary>How many steps have given something.</summary>
    public int ResultCount => _results.Count;

    /// <summary>Whether no further steps depend on what these give.</summary>
    public bool IsComplete { get; private set; }

    /// <summary>Takes up a new transaction.</summary>
    public void Begin(TransactionProgram program)
    {
        _program = program;
        _steps.Clear();
        _untold.Clear();
        Add(program.Opening);
        _results.Clear();
        IsComplete = !program.IsInteractive;
    }

    /// <summary>Decides on what follows, once all steps have given something and it is not complete.</summary>
    /// <returns>False when the client wants it undone.</returns>
    public bool Continue()
    {
        IsComplete = true;
        if (_program.After(_results) is not { } rest)
        {
            return false;
        }

        Add(rest);
        return true;
    }

    /// <summary>Takes what the next steps gave.</summary>
    public void Learn(IReadOnlyList<Value> results)
    {
        Invariant.That(_results.Count + results.Count <= _steps.Count);
        for (int place = 0; place < results.Count; place++)
        {
            Value result = results[place];
            bool isRead = _steps[_results.Count].Function == TransactionFunction.Read;
            _results.Add(isRead ? _program.Understand(result) : result);
        }
    }

    /// <summary>The steps as a history has them, with what the reads gave as far as it is known.</summary>
    public Value ToSteps()
    {
        _told.Clear();
        for (int i = 0; i < _steps.Count; i++)
        {
            bool isTold = i < _results.Count && IsRead(_steps[i]) && !_results[i].IsNil;
            _told.Add(isTold ? ToStep(_steps[i], _results[i]) : _untold[i]);
        }

        return lists.Of(CollectionsMarshal.AsSpan(_told));
    }

    private void Add(IReadOnlyList<TransactionStep> steps)
    {
        for (int place = 0; place < steps.Count; place++)
        {
            TransactionStep step = written?.Of(steps[place]) ?? steps[place];
            _steps.Add(step);
            _untold.Add(ToStep(step, IsRead(step) ? Value.Nil : step.Argument));
        }
    }

    private static bool IsRead(in TransactionStep step) =>
        step.Function is TransactionFunction.Read or TransactionFunction.ReadRange;

    private Value ToStep(in TransactionStep step, Value value) =>
        lists.Of(Value.Of(NameOf(step.Function)), Value.Of(step.Key), value);

    private static string NameOf(TransactionFunction function) =>
        function switch
        {
            TransactionFunction.Read or TransactionFunction.ReadRange => Functions.StepRead,
            TransactionFunction.Write => Functions.StepWrite,
            TransactionFunction.Append => Functions.StepAppend,
            _ => throw new InvalidOperationException("A step reads, writes or appends."),
        };
}
