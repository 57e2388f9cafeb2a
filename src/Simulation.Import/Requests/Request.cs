using Simulation.Import.Traces;

namespace Simulation.Import.Requests;

/// <summary>The service and name of an endpoint, as the input spells them.</summary>
internal readonly record struct EndpointKey(string Service, string Name) : IComparable<EndpointKey>
{
    /// <summary>The hash, which is stored because every request's key is looked up many times.</summary>
    private readonly int _hash = HashCode.Combine(Service, Name);

    public string Service { get; } = Service;

    public string Name { get; } = Name;

    public EndpointKey WithService(string service) => new(service, Name);

    public EndpointKey WithName(string name) => new(Service, name);

    public override int GetHashCode() => _hash;

    public int CompareTo(EndpointKey other) =>
        string.CompareOrdinal(Service, other.Service) is not 0 and var order
            ? order
            : string.CompareOrdinal(Name, other.Name);
}

/// <summary>Which side of a call the traces show.</summary>
internal enum Visibility : byte
{
    /// <summary>The callee emitted a span.</summary>
    Traced,

    /// <summary>The callee emits no spans, so the caller's span is used instead.</summary>
    Untraced,

    /// <summary>The callee normally emits a span, but there is none for this call.</summary>
    Missing,
}

/// <summary>One request to an endpoint, with the call that caused it.</summary>
internal sealed class Request
{
    /// <summary>
    /// The largest difference between two timestamps that may be rounding. Some SDKs truncate to 1 ms.
    /// </summary>
    public const long RoundingNanoseconds = 2_000_000;

    // Values are copied from the spans, which are scattered in memory and slow to visit.
    private readonly long _clientDuration;
    private readonly Outcome _clientOutcome;
    private List<Request>? _calls;

    public required EndpointKey Key { get; set; }

    /// <summary>The span that handles the request, or the caller's span if the request is not traced.</summary>
    public required Span Span
    {
        get;
        init => (field, Start, Failed) = (value, value.Start, value.Outcome != Outcome.Success);
    }

    /// <summary>The caller's span, or null if there is none.</summary>
    public Span? Client
    {
        get;
        init =>
            (field, _clientDuration, _clientOutcome) = (
                value,
                value?.Duration ?? 0,
                value?.Outcome ?? Outcome.Success
            );
    }

    /// <summary>The calling request, or null for an entry request or a fragment.</summary>
    public Request? Parent { get; set; }

    /// <summary>The calls, ordered by their start.</summary>
    public IReadOnlyList<Request> Calls => (IReadOnlyList<Request>?)_calls ?? [];

    public Visibility Visibility { get; set; }

    /// <summary>The start on the callee's clock.</summary>
    public long Start { get; private init; }

    /// <summary>The end on the callee's clock. A consumer's work can continue after its span.</summary>
    public long End { get; set; }

    /// <summary>The start of the call on the caller's clock.</summary>
    public long CallStart { get; set; }

    /// <summary>Whether the request is a message that is published or delivered.</summary>
    public bool IsMessage { get; init; }

    /// <summary>Whether the request only forwards to an endpoint whose name it has taken.</summary>
    public bool IsPassThrough { get; set; }

    /// <summary>The attempt that repeats this failed one, or null.</summary>
    public Request? NextAttempt { get; set; }

    public bool IsRetry { get; set; }

    /// <summary>Whether all workers were busy when the request arrived.</summary>
    public bool Waited { get; set; }

    /// <summary>The span in which the caller took a pooled connection for this call, or null.</summary>
    public Span? Acquire { get; set; }

    /// <summary>The time for which the call waited for a pooled connection before it started.</summary>
    public long PoolWait { get; set; }

    /// <summary>The span in which this request gave up waiting for a pooled connection, or null.</summary>
    public Span? PoolTimeout { get; set; }

    /// <summary>What the call does with a database or cache.</summary>
    public Access Access => (Client ?? Span).Operation.Access;

    /// <summary>The called database system, or null.</summary>
    public string? Database => (Client ?? Span).Operation.Database;

    /// <summary>Whether only its RPC interface identifies the callee.</summary>
    public bool IsByInterface =>
        Visibility == Visibility.Untraced
        && Span.Operation is { Peer: null, Host: null, RpcService: not null };

    /// <summary>A Bloom filter of the services that the request reaches.</summary>
    public ulong ReachMask { get; set; }

    public long Duration => End - Start;

    public long CallDuration => Client is null ? Duration : _clientDuration;

    public long CallEnd => CallStart + CallDuration;

    /// <summary>The part of the call that is spent outside the callee's span.</summary>
    public long Gap => Math.Max(0, CallDuration - Duration);

    public bool Failed { get; private init; }

    public bool CallFailed => Failed || _clientOutcome != Outcome.Success;

    /// <summary>Whether the caller gave up before the response.</summary>
    public bool TimedOut =>
        _clientOutcome == Outcome.Timeout
        || (_clientOutcome == Outcome.Failure && Duration > CallDuration + RoundingNanoseconds);

    public Request LastAttempt
    {
        get
        {
            Request last = this;
            while (last.NextAttempt is { } next)
            {
                last = next;
            }

            return last;
        }
    }

    /// <summary>The usual order of calls whose rounded start times are equal.</summary>
    private int TieRank =>
        Access switch
        {
            Access.Read when DatabaseConventions.IsCache(Database) => 0,
            Access.Write when DatabaseConventions.IsCache(Database) => -1,
            Access.Begin => 1,
            Access.Read or Access.Write or Access.Procedure => 2,
            Access.Commit or Access.Rollback => 3,
            _ => 4,
        };

    public void AddCall(Request call)
    {
        call.Parent = this;
        (_calls ??= []).Add(call);
    }

    public void SortCalls() =>
        _calls?.Sort(
            (left, right) =>
                left.CallStart != right.CallStart
                    ? left.CallStart.CompareTo(right.CallStart)
                    : (left.TieRank, left.Span.Id).CompareTo((right.TieRank, right.Span.Id))
        );

    public void RemoveCalls(Predicate<Request> match) => _calls?.RemoveAll(match);

    /// <summary>Returns the requests and everything that they call, each caller before its callees.</summary>
    public static List<Request> Flatten(IEnumerable<Request> roots)
    {
        List<Request> all = [];
        foreach (Request root in roots)
        {
            root.AddTo(all);
        }

        return all;
    }

    private void AddTo(List<Request> all)
    {
        all.Add(this);
        for (int index = 0; index < _calls?.Count; index++)
        {
            _calls[index].AddTo(all);
        }
    }
}
