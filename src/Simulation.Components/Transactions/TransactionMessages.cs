using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Transactions;

/// <summary>The operation of one transaction step.</summary>
internal enum TransactionFunction
{
    /// <summary>Reads a key. The result is nil if the key was never written.</summary>
    Read,

    /// <summary>Writes a key.</summary>
    Write,

    /// <summary>Appends a value to the list at a key.</summary>
    Append,

    /// <summary>Reads all existing keys in a range (a predicate read).</summary>
    ReadRange,

    /// <summary>Reads a key and takes its write lock even if the row is absent, as an upsert does.</summary>
    ReadForUpdate,

    /// <summary><c>SELECT ... FOR UPDATE</c>. The product and level decide whether it locks an absent row.</summary>
    SelectForUpdate,

    /// <summary>Writes a key that has no row. If it has one, the transaction aborts.</summary>
    Insert,
}

/// <summary>One step of a transaction.</summary>
/// <param name="Function">The operation.</param>
/// <param name="Key">The key, or the first key of a range.</param>
/// <param name="Argument">The value to write or append, the last key of a range, or nil for a read.</param>
internal readonly record struct TransactionStep(TransactionFunction Function, string Key, Value Argument)
{
    /// <summary>The size in a message, in bytes.</summary>
    public long SizeBytes =>
        Payload.Number + Payload.Of(Key, Argument) + Payload.Beyond(Increment?.Argument ?? Value.Nil);

    /// <summary>
    /// The value that the conditional write behind a locking read expects, or null for any. Some products lock no row
    /// that has another value. The argument holds it as a list of one item.
    /// </summary>
    internal Value? Condition => Argument.Items is [Value expected] ? expected : (Value?)null;

    /// <summary>The limit of an application's scan, or 0 for any other step.</summary>
    internal int Limit { get; init; }

    /// <summary>Whether the step is a scan that locks its rows.</summary>
    internal bool LocksRows { get; init; }

    /// <summary>Whether the step reads a counter for an increment, and so omits the row's payload.</summary>
    internal bool ReadsNumberOnly { get; init; }

    /// <summary>
    /// The increment that the coordinator writes after this read, as in <c>SET n = n + 1</c>, or null.
    /// </summary>
    internal KvRequest? Increment { get; init; }

    /// <summary>Whether the step, or one that the coordinator adds for it, changes its key.</summary>
    internal bool LeadsToWrite => IsWrite || Increment is not null;

    /// <summary>Whether the step changes its key. All other steps return what they read.</summary>
    internal bool IsWrite =>
        Function is TransactionFunction.Write or TransactionFunction.Append or TransactionFunction.Insert;
}

/// <summary>
/// A client's request to run the next steps of a transaction. The first request starts the transaction, and the
/// node that receives it becomes the coordinator. A client has at most one open transaction, and may send its steps
/// together or one at a time.
/// </summary>
/// <param name="Operation">The transaction's index in the history, which identifies it.</param>
/// <param name="Client">The client's number, unique in the world.</param>
/// <param name="FirstStep">
/// The zero-based index of the first step within the transaction. A retry reuses it, and is answered without being
/// executed again.
/// </param>
/// <param name="Steps">The steps, in order. May be empty in a commit or abort request.</param>
/// <param name="End">Whether the transaction continues, commits or aborts after these steps.</param>
internal sealed record TransactionRequest(
    int Operation,
    int Client,
    int FirstStep,
    IReadOnlyList<TransactionStep> Steps,
    TransactionEnd End
) : ISized, ITryRequest
{
    /// <inheritdoc cref="ITryRequest.TryId"/>
    internal int TryId { get; init; }

    /// <summary>A number that distinguishes this run of the transaction from the client's earlier ones.</summary>
    internal int Run { get; init; }

    /// <summary>Whether the client has sent these steps before, and has closed that try without a reply.</summary>
    internal bool ReplacesEarlierTries { get; init; }

    int ITryRequest.TryId => TryId;

    bool ITryRequest.ReplacesEarlierTries => ReplacesEarlierTries;

    (int, int) ITryMessage.Exchange => (Operation, FirstStep ^ (Run << 20));

    /// <summary>
    /// The number of the write that caused this one, for the <see cref="WriteLedger"/>. Null if the transaction keeps
    /// the number of its cause, or has no cause.
    /// </summary>
    internal int? Parent { get; init; }

    /// <summary>The consistency that the caller requests, or null for the store's settings.</summary>
    internal RequestConsistency? Consistency { get; init; }

    /// <summary>Whether the whole transaction only reads single keys, like <c>BEGIN READ ONLY</c>.</summary>
    internal bool IsReadOnly { get; init; }

    /// <summary>Whether the coordinator's admission limit has refused the steps, which then must not run.</summary>
    internal bool IsRefused { get; init; }

    /// <summary>Whether the client has no think time, so that its silence means that it has given up.</summary>
    internal bool ContinuesAtOnce { get; init; }

    /// <summary>
    /// Returns whether an interactive client still has its connection to a coordinator open, which overrides
    /// <see cref="ContinuesAtOnce"/>. Null for other clients.
    /// </summary>
    internal Func<ProcessRef, bool>? IsConnectedTo { get; init; }

    /// <summary>The consistency if standbys or followers may serve the transaction, and null otherwise.</summary>
    internal RequestConsistency? ReplicaConsistency =>
        IsReadOnly
        && Consistency
            is { From: ReadFrom.Replica or ReadFrom.Nearest }
                or { From: null, MaxStaleness: not null }
            ? Consistency
            : null;

    /// <summary>Records where the client's request waits, for reports.</summary>
    internal RequestWaits Waits { get; init; }

    /// <summary>The position among the client's transactions, or null if their operation ids increase.</summary>
    internal int? Sequence { get; init; }

    /// <summary>Whether the request commits, and none of its steps writes or locks.</summary>
    internal bool CommitsOnlyReads =>
        End == TransactionEnd.Commit
        && Steps.All(step => step.Function is TransactionFunction.Read or TransactionFunction.ReadRange);

    /// <summary>A number that increases with each transaction of the client.</summary>
    internal int Order => Sequence ?? Operation;

    /// <summary>For an event store, the stream state that the command requires. Null for any.</summary>
    internal Value? Expected { get; init; }

    /// <summary>For an event store, the id of the command's events. Null means <see cref="Operation"/>.</summary>
    internal int? EventId { get; init; }

    /// <inheritdoc/>
    public long PayloadBytes => Payload.Sum(Steps, step => step.SizeBytes);
}

/// <summary>What happens after the steps of a request.</summary>
internal enum TransactionEnd
{
    /// <summary>More steps follow.</summary>
    None,

    /// <summary>The client requests a commit.</summary>
    Commit,

    /// <summary>The client requests an abort.</summary>
    Abort,
}

/// <summary>The status of a <see cref="TransactionReply"/>.</summary>
internal enum TransactionStatus
{
    /// <summary>The steps succeeded, and so did the commit if one was requested.</summary>
    Done,

    /// <summary>
    /// The transaction was definitely aborted, at the client's request or for the reason in the reply.
    /// </summary>
    Aborted,

    /// <summary>The request had no effect at this node, but another may serve it.</summary>
    Redirect,

    /// <summary>It is not known whether the transaction committed.</summary>
    Unknown,
}

/// <summary>A coordinator's reply to a <see cref="TransactionRequest"/>.</summary>
/// <param name="Operation">The request's operation.</param>
/// <param name="FirstStep">The request's first step.</param>
/// <param name="Status">The outcome.</param>
/// <param name="Results">
/// One value per step on success. A read returns its value, a range read returns a list of [key, value], and other
/// steps return nil.
/// </param>
/// <param name="Target">
/// The node to try after a <see cref="TransactionStatus.Redirect"/>, or null if none is known.
/// </param>
/// <param name="Reason">
/// The reason for an abort in kebab-case, such as <c>write-conflict</c> or <c>deadlock</c>. Null otherwise.
/// </param>
internal sealed record TransactionReply(
    int Operation,
    int FirstStep,
    TransactionStatus Status,
    IReadOnlyList<Value> Results,
    ProcessRef? Target,
    string? Reason
) : ISized, ITryReply
{
    /// <inheritdoc cref="KvReply.TryId"/>
    internal int? TryId { get; init; }

    /// <inheritdoc cref="TransactionRequest.Run"/>
    internal int Run { get; init; }

    int? ITryReply.TryId => TryId;

    (int, int) ITryMessage.Exchange => (Operation, FirstStep ^ (Run << 20));

    /// <summary>
    /// The zero-based position of the transaction's last change in the global order. Null if there is no such order
    /// or no change.
    /// </summary>
    internal long? Position { get; init; }

    /// <summary>
    /// Whether an abort applies only to this copy of the request. A restarted server may still commit another copy.
    /// </summary>
    internal bool IsOfOneAttempt { get; init; }

    /// <summary>The operation that wrote the version which the latest step read, or null if it read none.</summary>
    internal int? LastSource { get; init; }

    /// <summary>The cause of a redirect, or null if the client should remember the server that it finds.</summary>
    internal RedirectHint? Hint { get; init; }

    /// <inheritdoc/>
    public long PayloadBytes => Payload.Sum(Results, Payload.Of);

    ITryReply ITryReply.WithTryId(int tryId) => this with { TryId = tryId };
}
