using Simulation.Components.Stores.Raft;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;

namespace Simulation.Components.Stores;

/// <summary>What a client may ask of a key. The numbers stay, since fingerprints of loads contain them.</summary>
public enum KvFunction
{
    /// <summary>The value of the key.</summary>
    Read,

    /// <summary>A new value for the key.</summary>
    Write,

    /// <summary>A new value where the expected one stands.</summary>
    Cas,

    /// <summary>Adds the argument, a whole number, to a counter.</summary>
    Increment,

    /// <summary>The number of a counter; 0 before its first increment.</summary>
    ReadCounter,

    /// <summary>Puts the argument into a set.</summary>
    AddElement,

    /// <summary>Takes the argument out of a set; nothing when it is not in it.</summary>
    RemoveElement,

    /// <summary>The elements of a set, in an order that means nothing; the empty list before the
    /// first.</summary>
    ReadSet,

    /// <summary>Puts the argument at the end of a queue.</summary>
    Enqueue,

    /// <summary>Takes the element at the front of a queue; <see cref="KvStatus.Mismatch"/> when it is
    /// empty.</summary>
    Dequeue,

    /// <summary>A number that no other request gets from the same key.</summary>
    GenerateId,

    /// <summary>All records that have an attribute, as a list of [key, value].</summary>
    Query = 13,

    /// <summary>All keys from one to another that have a value, as a list of [key, value]; the argument is the
    /// last one.</summary>
    Scan = 14,
}

/// <summary>A client's request to any replica of a key-value store, whatever its protocol.</summary>
/// <param name="Operation">The operation's index in the history: its identity, also as a write.</param>
/// <param name="Client">The client's number, unique in the world.</param>
/// <param name="Sequence">Counts the client's operations from 1; a retry repeats it, so that a store can
/// apply once.</param>
/// <param name="Function">What is asked.</param>
/// <param name="Key">The key.</param>
/// <param name="Argument">The value written, or for a cas the new value; nil for a read.</param>
/// <param name="Expected">For a cas the value that must stand; else nil.</param>
/// <param name="Token">What the client has seen and written so far, as the store told it with its last
/// answer; null for nothing, or where the store tells nothing.</param>
public sealed record KvRequest(
    int Operation,
    int Client,
    long Sequence,
    [property: WrittenAs(nameof(KvRequest.Asked))] KvFunction Function,
    string Key,
    Value Argument,
    Value Expected,
    SessionToken? Token = null
) : ICorruptible, ISized
{
    /// <summary>
    /// When the client asked, by its own clock: the same in every attempt, so that replicas that know nothing of each
    /// other stamp one write alike. Null where nobody says.
    /// </summary>
    public SimTime? AskedAt { get; init; }

    /// <summary>
    /// How much longer whoever sends this waits for the answer; null where nobody says. A component that calls others
    /// begins nothing for it afterwards.
    /// </summary>
    public SimDuration? TimeLeft { get; init; }

    /// <summary>By what number a <see cref="Cancel"/> calls this attempt off, unique in the world; null where none
    /// will.</summary>
    public int? Attempt { get; init; }

    /// <summary>Until when whoever has it may begin something for it, by that one's clock; null for ever.</summary>
    internal SimTime? Deadline { get; init; }

    /// <summary>Whether it looks at more than one key.</summary>
    public bool IsOfManyKeys => OfState?.IsOfManyKeys ?? KvFunctions.IsOfManyKeys(Function);

    /// <summary>
    /// What a component that is built on the store asks of its whole state instead of <see cref="Function"/>,
    /// which then only says whether it reads; null for what clients ask.
    /// </summary>
    internal StateFunction? OfState { get; init; }

    /// <summary>What is asked, in a word.</summary>
    internal string Asked => OfState?.Name ?? Function.ToString();

    /// <inheritdoc/>
    public long PayloadBytes => Payload.Of(Key, Argument) + Payload.Of(Expected) + Payload.Of(Token);

    /// <inheritdoc/>
    public object Corrupted() => this with { Argument = CorruptedValue.Of(Argument) };

    /// <summary>The request as whoever takes it up keeps it: the time left runs from now on.</summary>
    internal KvRequest Received(SimTime now) =>
        TimeLeft is { } left ? this with { Deadline = now + left, TimeLeft = null, Attempt = null } : this;

    /// <summary>The request for whoever does not mind how long its caller waits, nor tells others.</summary>
    internal KvRequest Timeless() =>
        TimeLeft is null && Attempt is null ? this : this with { TimeLeft = null, Attempt = null };

    /// <summary>The request as it is sent on, with the time that is left of it.</summary>
    internal KvRequest Sent(SimTime now) =>
        Deadline is { } end ? this with { Deadline = null, TimeLeft = LeftOf(end, now) } : this;

    /// <summary>Whether it is too late to begin anything for it.</summary>
    internal bool IsOver(SimTime now) => now >= Deadline;

    /// <summary>How long a call for it may take: no longer than there is time left.</summary>
    internal SimDuration Within(SimDuration limit, SimTime now) =>
        Deadline is { } end && LeftOf(end, now) < limit ? LeftOf(end, now) : limit;

    private static SimDuration LeftOf(SimTime end, SimTime now) => now < end ? end - now : SimDuration.Zero;
}

/// <summary>Whoever made an attempt waits for it no longer: what has not begun for it need not. Only components that
/// say so are sent this.</summary>
/// <param name="Attempt">See <see cref="KvRequest.Attempt"/>.</param>
public sealed record Cancel(int Attempt);

/// <summary>How a replica answered.</summary>
public enum KvStatus
{
    /// <summary>It took effect; a read carries its value.</summary>
    Done,

    /// <summary>A cas found another value, or a dequeue an empty queue, and changed nothing.</summary>
    Mismatch,

    /// <summary>It did not happen and will not, for the reason given.</summary>
    Refused,

    /// <summary>It did not happen here; another replica may take it.</summary>
    Redirect,

    /// <summary>Who answers does not know whether it happened, or ever will: that says nothing against the one who
    /// answers.</summary>
    Unknown,
}

/// <summary>A replica's answer to a <see cref="KvRequest"/>.</summary>
/// <param name="Operation">The request's operation.</param>
/// <param name="Status">How it ended at this replica.</param>
/// <param name="Result">The value read, taken or generated; nil otherwise.</param>
/// <param name="Target">With <see cref="KvStatus.Redirect"/>, who may take it; null when nobody is
/// known.</param>
/// <param name="Reason">With <see cref="KvStatus.Refused"/> and <see cref="KvStatus.Unknown"/>, why, in a few words;
/// else null.</param>
/// <param name="Token">What the client has now seen and written, to be sent with its next request; null where
/// the store has no sessions.</param>
public sealed record KvReply(
    int Operation,
    KvStatus Status,
    Value Result,
    ProcessRef? Target,
    string? Reason,
    SessionToken? Token = null
) : ICorruptible, ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Payload.Of(Result) + Payload.Of(Token);

    /// <summary>The reason of a store that has nothing but registers.</summary>
    public const string OnlyRegisters = "the store has registers only";

    /// <summary>The reason of a replica that is about to stop: another one may take what it refuses.</summary>
    public const string Draining = "the replica is draining";

    /// <summary>
    /// Whom it is for, where a component without data answers: two workloads that meet there may both have an operation
    /// of this number. Null where the operation says enough.
    /// </summary>
    internal int? Client { get; init; }

    /// <summary>
    /// Why the replica did not serve the request; null for a redirect to the leader and for other replies.
    /// </summary>
    internal RedirectHint? Hint { get; init; }

    /// <summary>Whether it did not happen only because the replica is about to stop.</summary>
    internal bool IsDraining =>
        Status == KvStatus.Refused && string.Equals(Reason, Draining, StringComparison.Ordinal);

    /// <inheritdoc/>
    public object Corrupted() => this with { Result = CorruptedValue.Of(Result) };

    /// <summary>The answer of a component without data.</summary>
    internal static KvReply To(KvRequest request, KvStatus status, string? reason = null) =>
        new(request.Operation, status, default, null, reason) { Client = request.Client };

    /// <summary>It took effect.</summary>
    public static KvReply Done(int operation, Value result = default, SessionToken? token = null) =>
        new(operation, KvStatus.Done, result, null, null, token);

    /// <summary>A cas found another value, or a dequeue none.</summary>
    public static KvReply Mismatch(int operation, SessionToken? token = null) =>
        new(operation, KvStatus.Mismatch, default, null, null, token);

    /// <summary>It did not and will not happen.</summary>
    public static KvReply Refused(int operation, string reason) =>
        new(operation, KvStatus.Refused, default, null, reason);

    /// <summary>It may have happened, and nobody will say.</summary>
    public static KvReply Unknown(int operation, string reason) =>
        new(operation, KvStatus.Unknown, default, null, reason);

    /// <summary>Another replica may take it.</summary>
    public static KvReply Redirect(int operation, ProcessRef? target) =>
        new(operation, KvStatus.Redirect, default, target, null);

    /// <summary>Returns a redirect from a replica that normally serves such a request.</summary>
    internal static KvReply RedirectOnce(int operation, ProcessRef? target) =>
        new(operation, KvStatus.Redirect, default, target, null) { Hint = RedirectHint.Temporary };

    /// <summary>Returns the redirect that represents a refused connection.</summary>
    internal static KvReply Unreachable(int operation) =>
        new(operation, KvStatus.Redirect, default, null, null) { Hint = RedirectHint.Unreachable };

    /// <summary>
    /// Returns the failure that represents a refused connection, for a caller that need not try another host.
    /// </summary>
    internal static KvReply ConnectionRefused(int operation) =>
        new(operation, KvStatus.Refused, default, null, "refused on the way")
        {
            Hint = RedirectHint.Unreachable,
        };
}
