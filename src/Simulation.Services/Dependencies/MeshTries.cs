using Simulation.Components.Calls;
using Simulation.Components.Services.Balancing;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Services.Jobs;
using Simulation.Services.Mesh.Sidecars;

namespace Simulation.Services.Dependencies;

/// <summary>Applies a mesh's limits, timeouts and retry conditions to the tries of one caller at one member.</summary>
/// <param name="rules">The mesh rules for these calls.</param>
/// <param name="callContext">The caller's clock.</param>
/// <param name="balancer">Counts the open requests and the failures of each replica.</param>
/// <param name="attempts">Counts the caller's attempts.</param>
/// <param name="ids">The source of IDs for retries.</param>
/// <param name="isRpc">Whether the calls use gRPC.</param>
/// <remarks>
/// Source: Envoy, <c>router.cc</c> and <c>upstream_request.cc</c>. The per-try timeout starts once the try has a
/// connection.
/// </remarks>
internal sealed class MeshTries(
    MeshTarget rules,
    CallContext callContext,
    LoadBalancer balancer,
    CountSeries attempts,
    CallIdAllocator ids,
    bool isRpc
)
{
    private readonly RetryConditions _conditions = RetryConditions.Of(rules.Options, isRpc);
    private readonly ProxyRuleWatch? _watch = rules.WatchOf(balancer, isRpc);
    private readonly MeshConnectionPool _pool = new(
        balancer,
        rules.Options.ConnectionsMax,
        isMultiplexed: isRpc || rules.Options.Like == MeshProduct.Linkerd
    );

    /// <summary>Starts a call. Returns the reason if it is rejected immediately, or null otherwise.</summary>
    public string? BeginCall() => rules.BeginCall(balancer);

    /// <summary>Ends a call.</summary>
    public void EndCall(Attempt attempt)
    {
        _pool.Remove(attempt);
        rules.EndCall(attempt.Retries);
    }

    /// <inheritdoc cref="MeshConnectionPool.FindUnblocked"/>
    public Attempt? FindUnblocked() => _pool.FindUnblocked();

    /// <summary>
    /// Returns whether a try can start at a replica. If not, the attempt waits for a connection, or is retried or
    /// refused.
    /// </summary>
    public bool TryConnect(Attempt attempt, ProcessRef replica)
    {
        _pool.Remove(attempt);
        bool mustWait = !_pool.CanConnect(attempt.ReplicaIndex);
        if ((rules.RejectionWithoutReplicas(balancer, replica) ?? CheckLimit(mustWait)) is { } refusal)
        {
            _ = attempt.Pause(callContext.Monotonic, SimDuration.Zero);
            attempt.Refuse(refusal);
            return false;
        }

        if (mustWait)
        {
            attempt.BlockedReason = "no connection became free";
            attempt.Timer.Set(
                attempt.Pause(callContext.Monotonic, attempt.TimeRemaining(callContext.Monotonic))
            );
            _pool.Enqueue(attempt);
            return false;
        }

        if (rules.Connect(replica, attempt.ReplicaIndex) is not { } rejection)
        {
            _watch?.OnTry(attempt.ReplicaIndex);
            return true;
        }

        _ = attempt.Pause(callContext.Monotonic, SimDuration.Zero);
        RetryOrRefuse(attempt, rejection);
        return false;
    }

    /// <summary>
    /// Returns how long a try may last, and sets its <see cref="Attempt.TimerFailure"/>. A try that needs a new
    /// connection to a dead or partitioned machine lasts until the connect timeout.
    /// </summary>
    public SimDuration BeginTry(Attempt attempt, ProcessRef replica)
    {
        bool cannotConnect = !_pool.TryReuse(attempt.ReplicaIndex) && rules.IsUnreachable(replica);
        SimDuration remaining = attempt.TimeRemaining(callContext.Monotonic);
        SimDuration? limit = cannotConnect
            ? rules.Options.EffectiveConnectTimeout
            : rules.Options.Retries.PerTryTimeout;
        if (limit is not { } timeout || timeout >= remaining)
        {
            attempt.TimerFailure = null;
            return remaining;
        }

        attempt.TimerFailure = cannotConnect ? FailureKind.ConnectFailure : FailureKind.Timeout;
        return timeout;
    }

    /// <summary>Handles the reply to a try. Returns whether the attempt continues with a retry.</summary>
    public bool OnReply(Attempt attempt, KvReply reply)
    {
        int index = attempt.ReplicaIndex;
        bool hasFailed = reply.Status is KvStatus.Refused or KvStatus.Unknown;
        if (hasFailed && reply.Failure is FailureKind.ConnectFailure or FailureKind.Reset)
        {
            _pool.CloseIdle(index);
        }
        else
        {
            _pool.Release(index);
        }

        if (hasFailed && !RetryConditions.IsClientError(reply.Failure))
        {
            RecordFailure(index);
        }
        else
        {
            _watch?.OnOutcome(index, hasFailed: false);
            balancer.RecordSuccess(index);
        }

        return hasFailed && TryRetry(attempt, reply.Failure, reply.Reason, reply.Status == KvStatus.Unknown);
    }

    /// <summary>Handles a connect timeout or per-try timeout. Returns false if the attempt has ended.</summary>
    public bool OnTimeout(Attempt attempt)
    {
        attempt.Span?.Close("timed out");
        balancer.RecordLatency(attempt.ReplicaIndex, callContext.Monotonic - attempt.SentAt);
        if (attempt.TimerFailure == FailureKind.Timeout)
        {
            RecordFailure(attempt.ReplicaIndex);
            return TryRetry(
                attempt,
                FailureKind.Timeout,
                "the per-try timeout passed",
                isIndeterminate: true
            );
        }

        balancer.EndRequest(attempt.ReplicaIndex);
        _ = attempt.Pause(callContext.Monotonic, SimDuration.Zero);

        // The tries that wait for the same replica fail with it.
        int index = attempt.ReplicaIndex;
        for (Attempt? failed = attempt; failed is not null; failed = _pool.FirstPendingAt(index))
        {
            _pool.Remove(failed);
            RetryOrRefuse(failed, "the connection timed out");
        }

        return true;
    }

    /// <summary>Returns the reason if a try overflows the pending or the request limit, or null otherwise.</summary>
    private string? CheckLimit(bool mustWait)
    {
        if (
            mustWait
                ? _pool.PendingCount < rules.Options.PendingMax
                : balancer.InFlightCount < rules.Options.RequestsMax
        )
        {
            return null;
        }

        rules.Overflows.Add();
        return mustWait ? "too many requests wait for a connection" : "too many requests are open";
    }

    private void RecordFailure(int index)
    {
        _watch?.OnOutcome(index, hasFailed: true);
        balancer.RecordFailure(index);
    }

    private void RetryOrRefuse(Attempt attempt, string reason)
    {
        RecordFailure(attempt.ReplicaIndex);
        if (!TryRetry(attempt, FailureKind.ConnectFailure, reason, isIndeterminate: false))
        {
            attempt.Refuse(reason);
        }
    }

    private bool TryRetry(Attempt attempt, FailureKind failure, string? reason, bool isIndeterminate)
    {
        if (
            !_conditions.Matches(failure)
            || rules.RetryDelay(attempt.Retries, balancer.InFlightCount + _pool.PendingCount) is not { } pause
        )
        {
            return false;
        }

        if (attempt.IsWaiting)
        {
            balancer.EndRequest(attempt.ReplicaIndex);
            attempt.RecordReply();
        }

        bool isUnconnected = failure == FailureKind.ConnectFailure;
        MechanismLog
            .Record(
                callContext.Address,
                isUnconnected ? "mesh-connect-retry" : "mesh-retry",
                isUnconnected ? Symptoms.FailuresBehind : Symptoms.OverloadBehind
            )
            ?.Text = isUnconnected
                ? "the mesh could not connect to a replica, and retried the call after a backoff"
                : "the mesh retried a failed call, which repeats every call behind it";
        attempts.Add();
        attempt.ScheduleRetry(pause, callContext.Monotonic, reason, isIndeterminate);
        attempt.Request = attempt.Request! with
        {
            TryId = callContext.Address.World.Network.NextTryId(),
            ReplacesEarlierTries = true,
            MeshRetryId = isIndeterminate ? ids.Next() : attempt.Request!.MeshRetryId,
        };
        return true;
    }
}
