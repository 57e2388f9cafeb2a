using Polly;
using Polly.CircuitBreaker;
using Polly.RateLimiting;
using Polly.Timeout;
using Simulation.Components.Services.Policies;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Randomness;
using Simulation.Services.Jobs;

namespace Simulation.Services.Policies;

/// <summary>
/// Runs a service replica's calls through its Polly pipeline and converts each outcome to a store reply. Each
/// incarnation has its own instance.
/// </summary>
internal sealed class CallPolicy
{
    private static readonly ResiliencePropertyKey<Call> CallKey = new("call");

    private readonly RetryBudget? _budget;
    private readonly ResiliencePipeline<KvReply?> _pipeline;

    /// <inheritdoc cref="PolicyPipeline.Build"/>
    public CallPolicy(
        World world,
        PolicyOptions options,
        RandomStream random,
        PolicyMeters meters,
        Action<string> announce
    )
    {
        _budget = options.Retry?.Budget is { } share
            ? new RetryBudget(share) { Owner = meters.Replica }
            : null;
        _pipeline = PolicyPipeline.Build(world, options, random, _budget, meters, announce);
    }

    /// <summary>Returns the call that a pipeline is executing.</summary>
    public static Call CallOf(ResilienceContext context)
    {
        bool isFound = context.Properties.TryGetValue(CallKey, out Call? call);
        Invariant.That(isFound);
        return call!;
    }

    /// <summary>
    /// Executes a call. Failures are passed as outcomes because throwing through each policy would dominate
    /// the run time in a timeout storm.
    /// </summary>
    /// <param name="attempt">Makes one attempt. The policies may invoke it several times.</param>
    /// <returns>The reply, a refusal if the policies blocked the last attempt, or null if there was no
    /// response.</returns>
    public async ValueTask<KvReply?> Run(
        Call call,
        Func<Call, CancellationToken, ValueTask<Outcome<KvReply?>>> attempt
    )
    {
        _budget?.Earn();
        ResilienceContext context = ResilienceContextPool.Shared.Get(
            call.Job.Cancellation?.Token ?? CancellationToken.None
        );
        context.Properties.Set(CallKey, call);
        try
        {
            Outcome<KvReply?> outcome = await _pipeline
                .ExecuteOutcomeAsync(
                    static (context, state) => state.attempt(state.call, context.CancellationToken),
                    context,
                    (call, attempt)
                )
                .ConfigureAwait(false);
            call.IsRejected = outcome.Exception is BrokenCircuitException or RateLimiterRejectedException;
            return ReplyOf(call, outcome);
        }
        finally
        {
            ResilienceContextPool.Shared.Return(context);
        }
    }

    private static KvReply? ReplyOf(Call call, Outcome<KvReply?> outcome)
    {
        switch (outcome.Exception)
        {
            case null:
                return outcome.Result;
            case TimeoutRejectedException or OperationCanceledException:
                return null;
            case BrokenCircuitException:
                return KvReply.Refused(call.Request.Operation, ServiceErrors.CircuitOpen);
            case RateLimiterRejectedException rejection:
                // Only the token bucket can report a retry time, which distinguishes it from the bulkhead.
                string reason = rejection.RetryAfter is null
                    ? "the bulkhead is full"
                    : "the rate limit is reached";
                return KvReply.Refused(call.Request.Operation, reason);
            default:
                outcome.ThrowIfException();
                return null;
        }
    }
}
