using Simulation.Kernel.Time;

namespace Simulation.Histories;

/// <summary>What an operation consists of, while it may still change.</summary>
internal record struct Recorded
{
    public int Index;
    public int Process;
    public string Function;
    public string? Key;
    public Value Argument;
    public Value Result;
    public Outcome Outcome;
    public string? Error;
    public SimTime Invoked;
    public int InvokedOrder;
    public int CompletedOrder;
    public bool IsLent;

    /// <summary>
    /// The time with its highest bit turned over, so that 0 is none: a run keeps millions of operations, and a time
    /// that may be null takes twice the room.
    /// </summary>
    private long _completed;

    public SimTime? Completed
    {
        readonly get => _completed == 0 ? null : new SimTime(_completed ^ long.MinValue);
        set => _completed = (value?.Nanoseconds ^ long.MinValue) ?? 0;
    }

    /// <summary>Becomes an open operation, field by field: to copy all at once takes a call of the runtime.</summary>
    public void Begin(int process, string function, string? key, Value argument, SimTime now, int order)
    {
        Process = process;
        Function = function;
        Key = key;
        Argument = argument;
        Result = default;
        Outcome = Outcome.Lost;
        Error = null;
        Invoked = now;
        Completed = null;
        InvokedOrder = order;
    }

    /// <summary>The operation as it is now; one that was lost stays open to the end.</summary>
    public readonly Operation ToOperation(int index) =>
        new()
        {
            Index = index,
            Process = Process,
            Function = Function,
            Key = Key,
            Argument = Argument,
            Result = Result,
            Outcome = Outcome,
            Error = Error,
            Invoked = Invoked,
            Completed = Completed,
            InvokedOrder = InvokedOrder,
            CompletedOrder = Outcome == Outcome.Lost ? int.MaxValue : CompletedOrder,
        };
}
