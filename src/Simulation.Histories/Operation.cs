using Simulation.Kernel.Time;

namespace Simulation.Histories;

/// <summary>How an operation ended, as its client knows it.</summary>
public enum Outcome
{
    /// <summary>
    /// Nobody knows whether it took effect, and it may still do so at any later time (Jepsen's info).
    /// </summary>
    Lost,

    /// <summary>It took effect and the client was told (Jepsen's ok).</summary>
    Succeeded,

    /// <summary>It certainly did not happen and never will (Jepsen's fail).</summary>
    Refused,
}

/// <summary>One request of a client: what it asked, when, and what it was told.</summary>
public sealed record Operation
{
    /// <summary>Changes only in one that is lent, see <see cref="History.Lend"/>.</summary>
    private Recorded _fields;

    /// <summary>
    /// Place in the history's list of operations, counted from 0 in the order of invocation.
    /// </summary>
    public required int Index
    {
        get => _fields.Index;
        init => _fields.Index = value;
    }

    /// <summary>
    /// The client's process; it has at most one open operation, unless an earlier one was lost.
    /// </summary>
    public required int Process
    {
        get => _fields.Process;
        init => _fields.Process = value;
    }

    /// <summary>What is asked, one of <see cref="Functions"/> for registers.</summary>
    public required string Function
    {
        get => _fields.Function;
        init => _fields.Function = value;
    }

    /// <summary>The object it concerns; null when the history has just one.</summary>
    public string? Key
    {
        get => _fields.Key;
        init => _fields.Key = value;
    }

    /// <summary>
    /// What goes in: the value written or appended, <c>[expected, new]</c> for a cas, nil for a read.
    /// </summary>
    public Value Argument
    {
        get => _fields.Argument;
        init => _fields.Argument = value;
    }

    /// <summary>What came back: the value read; nil when nothing did.</summary>
    public Value Result
    {
        get => _fields.Result;
        init => _fields.Result = value;
    }

    /// <summary>How it ended.</summary>
    public Outcome Outcome
    {
        get => _fields.Outcome;
        init => _fields.Outcome = value;
    }

    /// <summary>Why it was refused or lost, in the component's words; null when it succeeded.</summary>
    public string? Error
    {
        get => _fields.Error;
        init => _fields.Error = value;
    }

    /// <summary>When the client asked; real time, not the client's clock.</summary>
    public SimTime Invoked
    {
        get => _fields.Invoked;
        init => _fields.Invoked = value;
    }

    /// <summary>When the client was told, or gave up; null when the run ended first.</summary>
    public SimTime? Completed
    {
        get => _fields.Completed;
        init => _fields.Completed = value;
    }

    /// <summary>
    /// Whether the client got an answer to what it asked: also a cas that was told that another value stands
    /// there, a dequeue that was told that the queue is empty, and a transaction that was told that it cannot be.
    /// </summary>
    public bool IsAnswered =>
        Outcome == Outcome.Succeeded
        || IsAborted
        || (Outcome == Outcome.Refused && Error is Functions.CasMismatch or Functions.QueueEmpty);

    /// <summary>Whether it cannot have changed anything: of transactions, those that certainly wrote nothing.</summary>
    public bool OnlyReads =>
        Function switch
        {
            Functions.Read or Functions.Get or Functions.Query or Functions.Scan => true,
            Functions.Poll or Functions.Settle or Functions.Effect or Functions.Audit => true,
            Functions.Transaction => Outcome != Outcome.Lost && AreReads(Result.Items),
            _ => false,
        };

    /// <summary>Whether it concerns the records of a log.</summary>
    public bool IsOfLog =>
        Function is Functions.Send or Functions.Poll or Functions.Settle or Functions.Effect;

    /// <summary>Whether it is a transaction that the database undid.</summary>
    public bool IsAborted =>
        Outcome == Outcome.Refused
        && Error is not null
        && Error.StartsWith(Functions.Aborted, StringComparison.Ordinal);

    /// <summary>
    /// Place of the invocation among all events; this, not the times, is the real-time order.
    /// </summary>
    public required int InvokedOrder
    {
        get => _fields.InvokedOrder;
        init => _fields.InvokedOrder = value;
    }

    /// <summary>
    /// Place of the completion among all events; <see cref="int.MaxValue"/> for an operation that was lost or
    /// never completed, since it stays open to the end.
    /// </summary>
    public required int CompletedOrder
    {
        get => _fields.CompletedOrder;
        init => _fields.CompletedOrder = value;
    }

    /// <summary>For whoever makes or lends it.</summary>
    internal ref Recorded Fields => ref _fields;

    /// <summary>This one, or a copy where it is only lent.</summary>
    public Operation Keep()
    {
        if (!_fields.IsLent)
        {
            return this;
        }

        Operation kept = this with { Argument = Argument.Copy(), Result = Result.Copy() };
        kept._fields.IsLent = false;
        return kept;
    }

    private static bool AreReads(ReadOnlySpan<Value> steps)
    {
        foreach (Value step in steps)
        {
            if (step.Items is [{ AsText: not (Functions.StepRead or Functions.Read) }, ..])
            {
                return false;
            }
        }

        return true;
    }
}

/// <summary>The names of the functions on objects, as Jepsen and Porcupine write them.</summary>
public static class Functions
{
    /// <summary>Reads the value of a key.</summary>
    public const string Read = "read";

    /// <summary>Writes the value of a key.</summary>
    public const string Write = "write";

    /// <summary>
    /// Compare-and-set: writes the new value where the expected one stands, else is refused.
    /// </summary>
    public const string Cas = "cas";

    /// <summary>The error of a cas that found another value: an answer, though nothing was written.</summary>
    public const string CasMismatch = "mismatch";

    /// <summary>Adds a number to a counter, or an element to a set.</summary>
    public const string Add = "add";

    /// <summary>Takes an element out of a set.</summary>
    public const string Remove = "remove";

    /// <summary>Puts a value at the end of a queue.</summary>
    public const string Enqueue = "enqueue";

    /// <summary>Takes a value from the front of a queue.</summary>
    public const string Dequeue = "dequeue";

    /// <summary>The error of a dequeue that found nothing: an answer, though nothing was taken.</summary>
    public const string QueueEmpty = "empty";

    /// <summary>Makes an identifier that nobody else gets.</summary>
    public const string Generate = "generate";

    /// <summary>Reads the text of a key; a key that was never put holds the empty text.</summary>
    public const string Get = "get";

    /// <summary>Writes the text of a key.</summary>
    public const string Put = "put";

    /// <summary>Adds a text to the end of the text of a key.</summary>
    public const string Append = "append";

    /// <summary>Finds all keys whose records have an attribute: a list of [key, value].</summary>
    public const string Query = "query";

    /// <summary>Finds all keys of a range, [first, last], that have a value: a list of [key, value].</summary>
    public const string Scan = "scan";

    /// <summary>
    /// Puts a record at the end of a partition of a log, its key: the argument is the record's value,
    /// <c>[producer, number]</c>, which no other send has, and the result its offset. A producer's numbers grow in the
    /// order in which it sends. A send of a transaction that came to nothing is refused.
    /// </summary>
    public const string Send = "send";

    /// <summary>
    /// Takes records out of partitions: the result is a list of <c>[partition, offset, value]</c>. Whoever is given
    /// other partitions, or goes back in one, polls from then on as another process.
    /// </summary>
    public const string Poll = "poll";

    /// <summary>
    /// Says that a group is done with all records of a partition, its key, below an offset, the argument: after a
    /// crash the group goes on there. The result is the group's name, which may be left out where there is just one.
    /// </summary>
    public const string Settle = "settle";

    /// <summary>
    /// Does what a record of a partition, its key, asks for: the argument is the record's value, and the result the
    /// name of the group that does it, which may be left out where there is just one. Refused where it had been done
    /// before, and so was not done again.
    /// </summary>
    public const string Effect = "effect";

    /// <summary>
    /// Looks at what is left of a saga, some time after its end: the argument is what its client had written to
    /// the key, and the result has a list for each of its steps, of <c>do</c> and <c>undo</c> as they happened.
    /// </summary>
    public const string Audit = "audit";

    /// <summary>
    /// A transaction: its argument is a list of steps <c>[function, key, value]</c>, and its result is the
    /// list of all steps it made, with what the reads returned as far as the client was told.
    /// </summary>
    public const string Transaction = "txn";

    /// <summary>
    /// How the error of a transaction begins that the database undid, which is an answer: <c>aborted:
    /// deadlock</c>.
    /// </summary>
    public const string Aborted = "aborted";

    /// <summary>A step that reads a key: a register's value, or a list.</summary>
    public const string StepRead = "r";

    /// <summary>A step that writes a register.</summary>
    public const string StepWrite = "w";

    /// <summary>A step that adds a value to the end of a list.</summary>
    public const string StepAppend = "append";
}
