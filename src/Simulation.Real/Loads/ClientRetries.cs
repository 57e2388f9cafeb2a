using System.Diagnostics;
using Simulation.Components.Faults;
using Simulation.Components.Services.Policies;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Real.Adapters;

namespace Simulation.Real.Loads;

/// <summary>
/// Applies a client's retry policy to refused and indeterminate operations. A system that does not
/// deduplicate requests may then apply an operation twice, which the checkers detect.
/// </summary>
/// <param name="plan">The client's workload.</param>
/// <param name="jitter">The random source for backoff and duplication.</param>
internal sealed class ClientRetries(WorkloadPlan plan, RandomStream jitter)
{
    private readonly RetryPlan? _retryPlan = plan.Retry;
    private readonly RetryBudget? _budget = plan.Retry?.Budget is { } share ? new RetryBudget(share) : null;
    private readonly Lock _gate = new();
    private int _repeatedCount;

    /// <summary>The number of retries and duplicates sent so far.</summary>
    public int RepeatedCount => Volatile.Read(ref _repeatedCount);

    /// <summary>Runs an operation until it completes or the retry policy gives up.</summary>
    /// <param name="adapter">The adapter to use.</param>
    /// <param name="storm">The policy of an active retry storm, which overrides the workload's, or
    /// null.</param>
    /// <param name="duplication">The options of an active duplicate-request fault, or null.</param>
    public async Task<Answer> Execute(
        Adapter adapter,
        Demand request,
        RetryPlan? storm = null,
        DuplicateRequestOptions? duplication = null
    )
    {
        if ((storm ?? _retryPlan) is not { } retry)
        {
            return await Send(adapter, request, duplication);
        }

        lock (_gate)
        {
            _budget?.Earn();
        }

        long startedAt = Stopwatch.GetTimestamp();
        bool isIndeterminate = false;
        for (int repeats = 0; ; repeats++)
        {
            SimDuration left = plan.Timeout - SimDuration.From(Stopwatch.GetElapsedTime(startedAt));
            SimDuration attemptTimeout =
                retry.TimeoutAfter(repeats) is { } limit && limit < left ? limit : left;
            Answer answer = await Send(adapter, request with { Patience = attemptTimeout }, duplication);
            if (answer.Outcome == Outcome.Succeeded)
            {
                return answer;
            }

            isIndeterminate |= answer.Outcome == Outcome.Lost;
            SimDuration pause = Backoff(retry, repeats);
            left = plan.Timeout - SimDuration.From(Stopwatch.GetElapsedTime(startedAt));
            if (answer.IsMismatch || pause >= left || !MayRetry(retry, repeats))
            {
                // If any earlier attempt was indeterminate, the whole operation is.
                return isIndeterminate ? answer with { Outcome = Outcome.Lost } : answer;
            }

            Interlocked.Increment(ref _repeatedCount);
            await Task.Delay(pause.ToTimeSpan());
        }
    }

    private Task<Answer> Send(Adapter adapter, Demand request, DuplicateRequestOptions? duplication) =>
        duplication is not null && ShouldDuplicate(duplication)
            ? SendTwice(adapter, request, duplication.After)
            : adapter.Execute(request);

    private bool ShouldDuplicate(DuplicateRequestOptions duplication)
    {
        lock (_gate)
        {
            return duplication.Share.Happens(jitter);
        }
    }

    /// <summary>
    /// Sends a request twice and returns the first success. The operation is refused only if both copies are.
    /// </summary>
    private async Task<Answer> SendTwice(Adapter adapter, Demand request, SimDuration after)
    {
        async Task<Answer> Copy()
        {
            await Task.Delay(after.ToTimeSpan());
            return await adapter.Execute(request);
        }

        Interlocked.Increment(ref _repeatedCount);
        Answer? failed = null;
        await foreach (Task<Answer> copy in Task.WhenEach(adapter.Execute(request), Copy()))
        {
            Answer answer = await copy;
            if (answer.Outcome == Outcome.Succeeded)
            {
                return answer;
            }

            failed = failed?.Outcome == Outcome.Lost ? failed : answer;
        }

        return failed!.Value;
    }

    private bool MayRetry(RetryPlan retry, int repeats)
    {
        lock (_gate)
        {
            return repeats < retry.Count && (retry.Budget is null || _budget!.TrySpend());
        }
    }

    private SimDuration Backoff(RetryPlan retry, int repeats)
    {
        lock (_gate)
        {
            return retry.PauseAfter(repeats, jitter);
        }
    }
}
