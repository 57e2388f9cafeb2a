using Simulation.Kernel.Nodes;

namespace Simulation.Components.Waits;

/// <summary>
/// Records where one client request waits. Messages carry it like a trace context. Recording only observes, so no
/// process may base a decision on it. The default value records nothing, and neither does that of an ended request.
/// </summary>
internal readonly record struct RequestWaits
{
    /// <summary>The name of a wait for a lock.</summary>
    internal const string Lock = "a lock";

    private readonly RequestTimeline? _timeline;
    private readonly int _generation;

    internal RequestWaits(RequestTimeline timeline)
    {
        _timeline = timeline;
        _generation = timeline.Generation;
    }

    /// <summary>The request's timeline, or null if the request has ended or is not recorded.</summary>
    public RequestTimeline? Timeline => _timeline?.Generation == _generation ? _timeline : null;

    /// <summary>Whether the request was recorded and has ended, so that its client no longer waits.</summary>
    public bool HasEnded => _timeline is not null && _timeline.Generation != _generation;

    /// <summary>
    /// Starts a wait inside a process. It lasts until it is ended, the process starts another wait for the request,
    /// or the call to the process ends.
    /// </summary>
    /// <param name="what">The words that follow "waiting for", such as <c>a lock</c>.</param>
    public OpenWait Begin(ProcessRef at, string what) => Add(WaitKind.Named, at, at, what);

    /// <summary>Starts a wait in a queue, which ends like that of <see cref="Begin"/>.</summary>
    /// <param name="at">The process that holds the request.</param>
    /// <param name="backlog">The state of the queue, or null if the request does not have to wait.</param>
    public OpenWait BeginQueue(ProcessRef at, QueueBacklog? backlog) =>
        backlog is null ? default : Add(WaitKind.Queue, at, backlog.Owner, backlog);

    /// <summary>
    /// Starts a call to a component. <see cref="OpenWait.SentTo"/> names the replica of each attempt.
    /// </summary>
    /// <param name="at">The calling process.</param>
    /// <param name="callee">Any process of the called replica group.</param>
    /// <param name="partition">The partition of a topic, or null.</param>
    public OpenWait BeginCall(ProcessRef at, ProcessRef callee, int? partition = null) =>
        Add(WaitKind.Call, at, callee, detail: null, partition);

    /// <summary>Starts a wait for a consumer to receive a message through a broker.</summary>
    public OpenWait BeginDelivery(ProcessRef at, ProcessRef broker) =>
        Add(WaitKind.Call, at, broker, "a consumer");

    /// <summary>Starts a call that has just been sent to a process.</summary>
    public OpenWait BeginAttempt(ProcessRef at, ProcessRef target) =>
        Add(WaitKind.Attempt, at, target, detail: null);

    /// <summary>Omits this value from traces, because a message's text must not change when its request ends.</summary>
    public override string ToString() => "";

    private OpenWait Add(
        WaitKind kind,
        ProcessRef at,
        ProcessRef target,
        object? detail,
        int? partition = null
    ) =>
        Timeline?.Add(kind, at, target, detail, partition) is { } index ? new OpenWait(this, index) : default;
}

/// <summary>A wait that a request has started. The default value ignores all calls.</summary>
/// <param name="Index">The wait's index in the request's timeline.</param>
internal readonly record struct OpenWait(RequestWaits Request, int Index)
{
    /// <summary>The failure of a call that got no reply.</summary>
    public const string NoReply = "no answer in time";

    /// <summary>The failure of an attempt whose target named another replica.</summary>
    public const string Redirected = "redirected";

    /// <summary>Records an attempt of this call, and returns the wait to use from now on.</summary>
    public OpenWait SentTo(ProcessRef target) =>
        Request.Timeline is { } timeline ? this with { Index = timeline.Send(Index, target) } : default;

    /// <summary>Ends the wait, unless it has already ended.</summary>
    /// <param name="failure">The error of a failed call, or null.</param>
    public void End(string? failure = null) => Request.Timeline?.End(Index, failure);
}
