using Simulation.Kernel.Time;

namespace Simulation.Histories.Reading;

/// <summary>Builds operations by pairing each process's invocations with their completions.</summary>
internal sealed class EventPairing(List<HistoryProblem> problems)
{
    private readonly ChunkedList<OperationFields> _operations = new();
    private readonly StepPool _stepPool = new();
    private readonly ClientNumbers _clientNumbers = new();
    private readonly IndependentKeys _independentKeys = new();
    private readonly Dictionary<int, OpenOperation> _openByProcess = [];

    /// <summary>
    /// The latest invocation time among the completed operations, and that invocation's line.
    /// </summary>
    private (long Began, int Line) _latestInvocation = (long.MinValue, 0);
    private int _nextEventOrder;
    private bool _hasTimes = true;
    private string? _whyUncheckable;

    /// <summary>
    /// The error for the first completion of a file that has had no invocations. It is reported only if an
    /// invocation follows.
    /// </summary>
    private HistoryProblem? _missingInvocation;

    /// <summary>
    /// Whether an indeterminate update had a timeout error and no value, which identifies Porcupine's etcd
    /// logs.
    /// </summary>
    public bool HasBareTimeouts { get; private set; }

    public bool HasOperations => _operations.Count > 0;

    public UnreadFields Fields { get; } = new();

    private SessionField Sessions => field ??= new(_operations, _clientNumbers);

    /// <summary>
    /// Adds the next event in real-time order. Events that are not from a client are ignored.
    /// </summary>
    public void Add(in HistoryEvent e)
    {
        bool isInvocation = string.Equals(e.Type, "invoke", StringComparison.Ordinal);
        int inferredProcess = isInvocation ? _operations.Count : InferProcess(e);
        if (_clientNumbers.NumberOf(e, inferredProcess, problems) is not { } process)
        {
            return;
        }

        _hasTimes &= e.Time is not null;
        _whyUncheckable ??= e.WhyUncheckable;
        if (isInvocation)
        {
            Invoke(e, process);
        }
        else if (_openByProcess.Remove(process, out OpenOperation open))
        {
            Complete(e, process, open);
        }
        else
        {
            CompleteWithoutInvocation(e, process);
        }
    }

    /// <summary>Builds the history. Call it only once. Operations without a completion remain open.</summary>
    public History ToHistory(string name, FailedCas failedCas)
    {
        bool isKeyed = _independentKeys.IsDetected;
        HistoryProblem?[] errors = [Fields.Finish(isKeyed), isKeyed ? _independentKeys.Contradiction : null];
        problems.AddRange(errors.OfType<HistoryProblem>());
        HistoryProblem? warning = Sessions.Finish();
        Operation[] operations = _operations.Drain(
            (one, index) =>
                _independentKeys
                    .Unwrap(_hasTimes ? one : WithOrderAsTime(one), index, isKeyed)
                    .ToOperation(index)
        );
        return LogSteps.Split(
            new History(name, operations)
            {
                HasTimes = _hasTimes,
                HasRealTime = _missingInvocation is null,
                FailedCas = failedCas,
                WhyUncheckable = _whyUncheckable,
                Warning = warning is null ? null : (warning.Line, warning.Column, warning.Message),
            }
        );
    }

    /// <summary>Replaces an operation's timestamps with the indexes of its events.</summary>
    private static OperationFields WithOrderAsTime(OperationFields one)
    {
        one.Invoked = new SimTime(one.InvokedOrder);
        one.Completed = one.Completed is null ? null : new SimTime(one.CompletedOrder);
        return one;
    }

    private void Invoke(in HistoryEvent e, int process)
    {
        if (_missingInvocation is not null)
        {
            AddProblemOnce(_missingInvocation);
            return;
        }

        if (_openByProcess.TryGetValue(process, out OpenOperation open))
        {
            Fail(
                e,
                $"process {process} invokes an operation before the one on line {open.Line} has completed"
            );
            return;
        }

        if (e.Function == Functions.Cas && e.Value.AsList is not { Count: 2 })
        {
            Fail(e, $"the value of a cas must be [expected, new], not {e.Value}");
        }

        _openByProcess.Add(process, new OpenOperation(_operations.Count, e.Line, _latestInvocation));
        _operations.Add(
            new OperationFields
            {
                Process = process,
                Function = e.Function!,
                Key = _independentKeys.KeyOf(e, _operations.Count),
                Argument = ArgumentOf(e),
                Invoked = new SimTime(e.Time ?? 0),
                InvokedOrder = _nextEventOrder++,
            }
        );
        if (e.Session is { } session)
        {
            Sessions.Add(_operations.Count - 1, session);
        }
    }

    private void Complete(in HistoryEvent e, int process, OpenOperation open)
    {
        ref OperationFields operation = ref _operations[open.Index];
        if (Contradictions.Find(operation, e) is var (completed, invoked))
        {
            Fail(e, $"process {process} completes {completed}, but line {open.Line} invoked {invoked}");
            return;
        }

        _independentKeys.CompareKeys(operation, e, open.Line);
        if (e.Session is { } session && operation.Session is null)
        {
            Sessions.Add(open.Index, session);
        }

        Outcome outcome = e.Type switch
        {
            "ok" => Outcome.Succeeded,
            "fail" => Outcome.Refused,
            _ => Outcome.Lost,
        };
        HasBareTimeouts |=
            outcome == Outcome.Lost && e.Value.IsNil && e.Error == "timed-out" && !operation.Argument.IsNil;
        bool mayHaveResult =
            outcome == Outcome.Succeeded
            || operation.Function == Functions.Transaction
            || LogSteps.AreSteps(e.Value);
        bool isOffset = operation.Function == Functions.Send && e.Value.IsNumber;
        bool hasResult = mayHaveResult && (isOffset || !e.Value.Equals(operation.Argument));
        operation.Outcome = outcome;
        operation.Result = hasResult ? _stepPool.InternCompletion(e.Value, operation.Argument) : Value.Nil;
        operation.Error = e.Error;
        operation.Completed = new SimTime(e.Time ?? 0);
        operation.CompletedOrder = _nextEventOrder++;
        if (_hasTimes && outcome != Outcome.Lost)
        {
            CompareTimes(e, operation.Invoked, open.Latest, open.Line);
        }
    }

    /// <summary>
    /// Reports an operation whose completion timestamp precedes the invocation of an operation that it
    /// follows in event order. Smaller discrepancies are normal, because clients read the clock before they
    /// log an event.
    /// </summary>
    private void CompareTimes(in HistoryEvent e, SimTime began, (long Began, int Line) latest, int line)
    {
        if (e.Time < latest.Began)
        {
            Fail(
                e,
                $"this operation completed at {new SimTime(e.Time.Value)}, before the one on line {latest.Line} "
                    + $"began at {new SimTime(latest.Began)}, but it follows that one in event order"
            );
        }

        _latestInvocation =
            began.Nanoseconds > _latestInvocation.Began ? (began.Nanoseconds, line) : _latestInvocation;
    }

    /// <summary>
    /// Handles a completion without an invocation. A file with only completions is valid, and has session
    /// order but no real-time order.
    /// </summary>
    private void CompleteWithoutInvocation(in HistoryEvent e, int process)
    {
        string subject = _clientNumbers.AreOmitted ? "the event" : $"process {process}";
        HistoryProblem problem = new(
            e.Line,
            e.Column,
            $"{subject} completes an operation that "
                + $"{(_clientNumbers.AreOmitted ? "was never invoked" : "it did not invoke")}"
        );
        bool isFirst = _operations.Count == 0;
        if (e.Function is null || !(isFirst || _missingInvocation is not null))
        {
            problems.Add(problem);
            return;
        }

        HistoryProblem? missingInvocation = _missingInvocation ?? problem;
        _missingInvocation = null;
        int index = _operations.Count;
        Invoke(e, process);
        if (_openByProcess.Remove(process, out OpenOperation open) && open.Index == index)
        {
            Complete(e, process, open);
        }

        _missingInvocation = missingInvocation;
    }

    /// <summary>
    /// Finds the process of the oldest open operation that matches a completion without a process field.
    /// </summary>
    private int InferProcess(in HistoryEvent e)
    {
        if (!_clientNumbers.AreOmitted)
        {
            return _operations.Count;
        }

        foreach (int process in _openByProcess.Keys.Order())
        {
            OperationFields open = _operations[_openByProcess[process].Index];
            bool isSame = e.Function is null || e.Function == open.Function;
            if (isSame && (e.Value.IsNil || MatchesInvocation(open, e.Value)))
            {
                return process;
            }
        }

        return _operations.Count;
    }

    private static bool MatchesInvocation(OperationFields open, Value result)
    {
        if (open.Function != Functions.Transaction)
        {
            return open.Argument.IsNil || open.Argument == result;
        }

        ReadOnlySpan<Value> invokedSteps = open.Argument.Items;
        ReadOnlySpan<Value> steps = result.Items;
        bool isSame = invokedSteps.Length == steps.Length;
        for (int i = 0; isSame && i < invokedSteps.Length; i++)
        {
            ReadOnlySpan<Value> one = invokedSteps[i].Items;
            ReadOnlySpan<Value> other = steps[i].Items;
            isSame = one.Length == other.Length;
            for (int part = 0; isSame && part < one.Length; part++)
            {
                isSame = one[part].IsNil || one[part] == other[part];
            }
        }

        return isSame;
    }

    private Value ArgumentOf(in HistoryEvent e) =>
        e.Function switch
        {
            Functions.Read or Functions.Get => Value.Nil,
            Functions.Transaction => _stepPool.InternInvocation(e.Value),
            _ => e.Value,
        };

    private void AddProblemOnce(HistoryProblem problem)
    {
        if (!problems.Contains(problem))
        {
            problems.Add(problem);
        }
    }

    private void Fail(in HistoryEvent e, string message) =>
        problems.Add(new HistoryProblem(e.Line, e.Column, message));

    /// <summary>An operation that has not completed yet.</summary>
    /// <param name="Index">The operation's index.</param>
    /// <param name="Line">The line of its invocation.</param>
    /// <param name="Latest">The latest invocation among the operations that had completed when it was
    /// invoked.</param>
    private readonly record struct OpenOperation(int Index, int Line, (long Began, int Line) Latest);
}
