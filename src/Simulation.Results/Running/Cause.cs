namespace Simulation.Results.Running;

/// <summary>What happened to a failed or slow request.</summary>
internal enum CauseVerb
{
    WaitingFor,
    WaitingForLock,
    QueuedAt,
    RejectedBy,

    /// <summary>The callee returned an error.</summary>
    FailedAt,

    /// <summary>The caller ended the call itself, as an open circuit breaker does.</summary>
    FailedCalling,
    LostWithClient,

    /// <summary>Any cause beyond the number that a workload keeps.</summary>
    Other,
}

/// <summary>Why requests failed or were slow, such as <c>waiting for pg shard 0 (no primary)</c>.</summary>
/// <param name="Group">The name of the processes in reports, without the shard.</param>
internal sealed record Cause(CauseVerb Verb, string Group = "")
{
    /// <summary>The shard or partition, such as <c>shard 0</c>, or null.</summary>
    public string? Shard { get; init; }

    /// <summary>What the requests waited for at the group, such as <c>the disk</c>, or null.</summary>
    public string? Resource { get; init; }

    /// <summary>The state of the group or its queue, such as <c>no primary</c>, or null.</summary>
    public string? State { get; init; }

    /// <summary>The requests' error, or null if there is none or a <see cref="State"/> explains it.</summary>
    public FailureReason? Error { get; init; }

    /// <summary>Returns the cause without its shard or partition, between which a problem can spread or move.</summary>
    public Cause WithoutShard() => this with { Shard = null };

    /// <summary>Returns the text that results store.</summary>
    public override string ToString() =>
        Verb switch
        {
            CauseVerb.WaitingFor or CauseVerb.WaitingForLock => Resource is null
                ? $"waiting for {Group}"
                : $"waiting for {Resource} at {Group}",
            CauseVerb.QueuedAt => $"queued at {Group}",
            CauseVerb.RejectedBy => $"rejected by {Group}",
            CauseVerb.FailedAt => $"failed at {Group}",
            CauseVerb.FailedCalling => $"failed calling {Group}",
            CauseVerb.LostWithClient => "lost with a crashed client",
            _ => "other causes",
        }
        + (Shard is null ? "" : $" {Shard}")
        + ((State ?? Error?.Label) is { } detail ? $" ({detail})" : "");
}
