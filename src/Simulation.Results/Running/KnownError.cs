namespace Simulation.Results.Running;

/// <summary>What an error indicates about the cause of a failure.</summary>
internal enum ErrorClass
{
    /// <summary>Any other failure, such as a silent dependency, or an error of a script or an extension.</summary>
    Other,

    /// <summary>No replica served the call before its caller moved on, so the longest wait is the cause.</summary>
    Timeout,

    /// <summary>A queue was full, or the request had waited in it for too long.</summary>
    Overload,

    /// <summary>A component or a policy declined the request for another reason.</summary>
    Refusal,
}

/// <summary>An error that a built-in model returns.</summary>
/// <param name="Text">The error in histories. It is hashed, so it cannot change.</param>
/// <param name="Label">The error in standard terms, or null if <paramref name="Text"/> is clear.</param>
internal sealed record KnownError(ErrorClass Class, string Text, string? Label = null)
{
    /// <summary>Whether missing replicas explain the error, even if they are a minority.</summary>
    public bool LacksReplicas { get; init; }

    /// <summary>Whether a healthy shard returns the error if another shard has no primary.</summary>
    public bool ConcernsAllShards { get; init; }

    /// <summary>Whether the error results from a quota, which does not depend on the state of the replicas.</summary>
    public bool IsOfQuota { get; init; }

    public static IReadOnlyList<KnownError> All { get; } =
    [
        new(ErrorClass.Timeout, "", "still in flight when the run ended"),
        new(ErrorClass.Timeout, "no answer in time", "timeout"),
        new(ErrorClass.Timeout, "timed out", "timeout"),
        new(ErrorClass.Timeout, "nobody took it", "no replica accepted the request"),
        new(ErrorClass.Timeout, "no primary is known", "no leader or primary"),
        new(ErrorClass.Timeout, "nobody leads", "no leader or primary"),
        new(ErrorClass.Timeout, "its time was over", "deadline exceeded"),
        new(ErrorClass.Timeout, "the per-try timeout passed", "per-try timeout"),
        new(ErrorClass.Timeout, "the database is silent", "no response from the database"),
        new(ErrorClass.Timeout, "not sent in time", "delivery timeout"),
        new(ErrorClass.Timeout, "not confirmed in time", "publisher confirm timeout"),
        new(ErrorClass.Timeout, "redirected"),
        new(ErrorClass.Timeout, "timeout"),
        new(ErrorClass.Overload, "no connection was free in time", "connection pool timeout"),
        new(ErrorClass.Overload, "the service is overloaded", "queue full"),
        new(ErrorClass.Overload, "the shard's queue is full", "shard queue full"),
        new(ErrorClass.Overload, "the service sheds load", "load shedding"),
        new(ErrorClass.Overload, "the gateway sheds load", "load shedding"),
        new(ErrorClass.Overload, "shard-overloaded"),
        new(ErrorClass.Overload, "the server is overloaded"),
        new(ErrorClass.Overload, "no connection became free"),
        new(ErrorClass.Refusal, "refused on the way", "connection refused"),
        new(ErrorClass.Refusal, "the action is not available at this time"),
        new(ErrorClass.Refusal, "no endpoint is ready", "no ready endpoints"),
        new(ErrorClass.Refusal, "no replica can be reached", "no reachable replica"),
        new(ErrorClass.Refusal, "the service is starting", "replica still starting"),
        new(ErrorClass.Refusal, "the service is stopping", "replica shutting down"),
        new(ErrorClass.Refusal, "the replica is draining", "replica draining"),
        new(ErrorClass.Refusal, "the circuit is open", "circuit breaker open"),
        new(ErrorClass.Refusal, "the bulkhead is full", "bulkhead full"),
        new(ErrorClass.Refusal, "the rate limit is reached", "rate limited"),
        new(ErrorClass.Refusal, "the sidecar is down", "sidecar down"),
        new(ErrorClass.Refusal, "the keys for tokens cannot be fetched", "token signing keys unavailable"),
        new(ErrorClass.Refusal, "too few replicas are up", "quorum unavailable") { LacksReplicas = true },
        new(
            ErrorClass.Refusal,
            "the sink is behind what the client has written",
            "sink behind the client's writes"
        ),
        new(ErrorClass.Refusal, "shards keep moving", "too many shard redirects"),
        new(ErrorClass.Refusal, "wrong-version", "version conflict"),
        new(ErrorClass.Refusal, "a rule of the mesh refuses it", "rejected by a mesh rule"),
        new(ErrorClass.Refusal, "too many requests are open", "too many requests in flight"),
        new(ErrorClass.Refusal, "fenced", "producer fenced"),
        new(ErrorClass.Refusal, "the store has registers only", "operation not supported"),
        new(ErrorClass.Refusal, "the type has no such function", "operation not supported"),
        new(ErrorClass.Refusal, "a broadcast has sets only", "operation not supported"),
        new(ErrorClass.Refusal, "a derived store reads and writes only", "operation not supported"),
        new(ErrorClass.Refusal, "a saga is something to do, not to read", "operation not supported"),
        new(ErrorClass.Refusal, "a group tells who is in it, and nothing else", "operation not supported"),
        new(ErrorClass.Refusal, "this route only reads", "read-only route"),
        new(ErrorClass.Refusal, "refused"),
        new(ErrorClass.Refusal, "connection refused"),
        new(ErrorClass.Refusal, "throttled") { IsOfQuota = true },
        new(ErrorClass.Refusal, "throttled: a region lags too far", "a region lags too far"),
        new(ErrorClass.Refusal, "the cluster is down") { ConcernsAllShards = true },
        new(ErrorClass.Refusal, "too many redirects"),
        new(ErrorClass.Refusal, "too few replicas are in contact"),
        new(ErrorClass.Refusal, "no standby serves reads"),
        new(ErrorClass.Refusal, "no replica accepts the request"),
        new(ErrorClass.Refusal, "every replica is left out"),
        new(ErrorClass.Refusal, "no route matches the key"),
        new(ErrorClass.Refusal, "shard-moved"),
        new(ErrorClass.Refusal, "the database has no index"),
        new(ErrorClass.Refusal, "the value is not an integer or out of range"),
        new(ErrorClass.Refusal, "the session's writes were lost in a failover"),
        new(ErrorClass.Refusal, "write-behind takes plain writes only"),
        new(ErrorClass.Refusal, "a broker only accepts messages"),
        new(ErrorClass.Refusal, "an alias is moved by compare-and-set"),
        new(ErrorClass.Refusal, "one-stream-at-a-time"),
        new(ErrorClass.Refusal, "too-new"),
        new(ErrorClass.Refusal, "not-a-list"),
        new(ErrorClass.Refusal, "out of order"),
        new(ErrorClass.Refusal, "deadlock"),
        new(ErrorClass.Refusal, "duplicate-key"),
        new(ErrorClass.Refusal, "leader-changed"),
        new(ErrorClass.Refusal, "lease-expired"),
        new(ErrorClass.Refusal, "lock-timeout"),
        new(ErrorClass.Refusal, "no-eligible-replica"),
        new(ErrorClass.Refusal, "presumed-abort"),
        new(ErrorClass.Refusal, "read-conflict"),
        new(ErrorClass.Refusal, "requested"),
        new(ErrorClass.Refusal, "at the client's wish"),
        new(ErrorClass.Refusal, "session-lost"),
        new(ErrorClass.Refusal, "shard-unreachable"),
        new(ErrorClass.Refusal, "snapshot-too-old"),
        new(ErrorClass.Refusal, "wounded"),
        new(ErrorClass.Refusal, "write-conflict"),
        new(ErrorClass.Other, "no name server answered", "DNS timeout"),
        new(ErrorClass.Other, "nobody waits any more", "cancelled or deadline exceeded"),
        new(ErrorClass.Other, "the connection timed out", "connect timeout"),
        new(ErrorClass.Other, "a defect of the service", "application error"),
        new(ErrorClass.Other, "the service is out of memory", "out of memory"),
        new(ErrorClass.Other, "too few replicas answered", "quorum timeout") { LacksReplicas = true },
        new(ErrorClass.Other, "the store is silent", "no response from its store"),
        new(ErrorClass.Other, "the store did not answer", "no response from its store"),
        new(ErrorClass.Other, "the database does not know", "commit outcome unknown"),
        new(ErrorClass.Other, "the outcome of the commit is unknown", "commit outcome unknown"),
        new(ErrorClass.Other, "the sink is silent", "no response from its sink"),
        new(ErrorClass.Other, "a shard is silent", "no response from a shard"),
        new(ErrorClass.Other, "the shard is silent", "no response from a shard"),
        new(ErrorClass.Other, "it was undone", "saga compensated"),
        new(ErrorClass.Other, "undone", "transaction rolled back"),
        new(ErrorClass.Other, "given up", "retries exhausted"),
        new(ErrorClass.Other, "mismatch", "compare-and-set outcome unknown after a retry"),
        new(ErrorClass.Other, "in-doubt"),
        new(ErrorClass.Other, "no quorum"),
        new(ErrorClass.Other, "quorum larger than its array"),
        new(ErrorClass.Other, "connection lost"),
        new(ErrorClass.Other, "connection reset"),
        new(ErrorClass.Other, "the alias cannot be read"),
        new(ErrorClass.Other, "the group has gone on"),
        new(ErrorClass.Other, "the transaction has ended"),
        new(ErrorClass.Other, "the transaction was forgotten"),
        new(ErrorClass.Other, "the transaction timed out between statements"),
        new(ErrorClass.Other, "no cache node answered within the cache's 'timeout'"),
        new(ErrorClass.Other, "the cache node may have applied the write"),
    ];
}
