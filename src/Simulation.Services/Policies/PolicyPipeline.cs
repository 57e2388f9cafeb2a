using System.Threading.RateLimiting;
using Polly;
using Polly.CircuitBreaker;
using Polly.Fallback;
using Polly.Hedging;
using Polly.RateLimiting;
using Polly.Retry;
using Polly.Timeout;
using Simulation.Components.Calls;
using Simulation.Components.Extensions;
using Simulation.Components.Services.Policies;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Randomness;
using Simulation.Services.Jobs;

namespace Simulation.Services.Policies;

/// <summary>
/// Builds a scenario's Polly pipeline on simulated time and seeded randomness. A null reply, a refusal and a
/// timeout count as failures.
/// </summary>
internal static class PolicyPipeline
{
    public const string CircuitOpened = "circuit-opened";
    public const string CircuitClosed = "circuit-closed";

    /// <summary>Builds the pipeline.</summary>
    /// <param name="world">Provides the simulated time.</param>
    /// <param name="options">The policy options.</param>
    /// <param name="random">The random stream for jitter.</param>
    /// <param name="budget">The retry budget, or null for no limit.</param>
    /// <param name="meters">The policy metrics.</param>
    /// <param name="announce">Emits the <c>circuit-opened</c> and <c>circuit-closed</c> events.</param>
    public static ResiliencePipeline<KvReply?> Build(
        World world,
        PolicyOptions options,
        RandomStream random,
        RetryBudget? budget,
        PolicyMeters meters,
        Action<string> announce
    )
    {
        var builder = new ResiliencePipelineBuilder<KvReply?> { TimeProvider = world.TimeProvider };
        if (options.Type is { } type)
        {
            UserClass<ICallPolicy>
                .Create(type, options.Assembly!)
                .Build(builder, new CallPolicyTools(random.NextUnit, HasFailed));
        }
        else
        {
            AddStrategies(builder, world, options, random, budget, meters, announce);
        }

        return builder.Build();
    }

    private static void AddStrategies(
        ResiliencePipelineBuilder<KvReply?> builder,
        World world,
        PolicyOptions options,
        RandomStream random,
        RetryBudget? budget,
        PolicyMeters meters,
        Action<string> announce
    )
    {
        if (options.Fallback is { } fallback)
        {
            builder.AddFallback(CreateFallback(new FallbackAnswers(fallback.Answer), meters));
        }

        if (options.RateLimit is { } rate)
        {
            builder.AddRateLimiter(
                CreateRateLimiter(new TokenBucket(world.Loop, rate.Rate, rate.Burst), meters)
            );
        }

        if (options.Bulkhead is { } bulkhead)
        {
            builder.AddRateLimiter(CreateBulkhead(bulkhead, meters));
        }

        if (options.Retry is { } retry)
        {
            RetryStrategyOptions<KvReply?> strategy = CreateRetry(
                retry,
                new RetryFilter(retry),
                random,
                budget
            );
            strategy.OnRetry = _ => meters.OnRetry();
            builder.AddRetry(strategy);
        }

        if (options.CircuitBreaker is { } breaker)
        {
            builder.AddCircuitBreaker(CreateCircuitBreaker(breaker, announce));
        }

        if (options.Hedge is { } hedge)
        {
            builder.AddHedging(
                new HedgingStrategyOptions<KvReply?>
                {
                    MaxHedgedAttempts = hedge.Max,
                    OnHedging = _ => meters.OnHedging(),
                    DelayGenerator = arguments =>
                        new(
                            CanRetry(arguments.Context) ? hedge.After.ToTimeSpan() : Timeout.InfiniteTimeSpan
                        ),
                    ShouldHandle = arguments =>
                        new(HasFailed(arguments.Outcome) && CanRetry(arguments.Context)),
                }
            );
        }

        if (options.Timeout is { } timeout)
        {
            builder.AddTimeout(timeout.ToTimeSpan());
        }
    }

    private static FallbackStrategyOptions<KvReply?> CreateFallback(
        FallbackAnswers answers,
        PolicyMeters meters
    ) =>
        new()
        {
            // Polly calls this for every outcome, so successful results are also recorded here.
            ShouldHandle = arguments =>
            {
                Call call = CallPolicy.CallOf(arguments.Context);
                bool hasFailed = HasFailed(arguments.Outcome);
                if (!hasFailed && arguments.Outcome.Result is { } reply)
                {
                    answers.Remember(call, reply);
                }

                return new(hasFailed && answers.FindFallback(call) is not null);
            },
            FallbackAction = arguments =>
            {
                meters.CountFallback();
                return Outcome.FromResultAsValueTask(
                    answers.FindFallback(CallPolicy.CallOf(arguments.Context))
                );
            },
        };

    private static RateLimiterStrategyOptions CreateRateLimiter(TokenBucket bucket, PolicyMeters meters) =>
        new()
        {
            RateLimiter = arguments => bucket.AcquireAsync(1, arguments.Context.CancellationToken),
            OnRejected = _ =>
            {
                meters.CountRateLimited();
                return default;
            },
        };

    private static RateLimiterStrategyOptions CreateBulkhead(BulkheadOptions bulkhead, PolicyMeters meters) =>
        new()
        {
            DefaultRateLimiterOptions = new ConcurrencyLimiterOptions
            {
                PermitLimit = bulkhead.Limit,
                QueueLimit = bulkhead.Queue,
                QueueProcessingOrder = QueueProcessingOrder.OldestFirst,
            },
            OnRejected = _ =>
            {
                meters.CountBulkheadRejection();
                return default;
            },
        };

    private static RetryStrategyOptions<KvReply?> CreateRetry(
        PolicyRetryOptions retry,
        RetryFilter filter,
        RandomStream random,
        RetryBudget? budget
    ) =>
        new()
        {
            MaxRetryAttempts = retry.Max,
            Delay = retry.Backoff.First.ToTimeSpan(),
            MaxDelay = retry.Backoff.Max?.ToTimeSpan(),
            UseJitter = retry.Jitter == BackoffJitter.Full,
            Randomizer = random.NextUnit,
            BackoffType = retry.Backoff.Growth switch
            {
                BackoffGrowth.Constant => DelayBackoffType.Constant,
                BackoffGrowth.Linear => DelayBackoffType.Linear,
                BackoffGrowth.Exponential => DelayBackoffType.Exponential,
            },
            // Polly also calls this after the last attempt, which must not spend the budget.
            ShouldHandle = arguments =>
                new(
                    HasFailed(arguments.Outcome)
                        && CanRetry(arguments.Context)
                        && arguments.AttemptNumber < retry.Max
                        && filter.Allows(FailureOf(arguments.Outcome, arguments.Context))
                        && (budget is null || budget.TrySpend())
                ),
        };

    private static CircuitBreakerStrategyOptions<KvReply?> CreateCircuitBreaker(
        CircuitBreakerOptions breaker,
        Action<string> announce
    ) =>
        new()
        {
            FailureRatio = breaker.FailureRatio.Millionths / 1e6,
            SamplingDuration = breaker.Window.ToTimeSpan(),
            MinimumThroughput = breaker.MinCalls,
            BreakDuration = breaker.OpenFor.ToTimeSpan(),
            ShouldHandle = arguments => new(HasFailed(arguments.Outcome)),
            OnOpened = _ => Emit(announce, CircuitOpened),
            OnClosed = _ => Emit(announce, CircuitClosed),
        };

    private static ValueTask Emit(Action<string> announce, string eventName)
    {
        announce(eventName);
        return default;
    }

    private static bool CanRetry(ResilienceContext context) => CallPolicy.CallOf(context).CanRetry;

    /// <summary>Returns how an attempt failed, or null if the pipeline has rejected it.</summary>
    private static FailureKind? FailureOf(Outcome<KvReply?> outcome, ResilienceContext context) =>
        outcome.Exception switch
        {
            null => CallPolicy.CallOf(context).FailureOf(outcome.Result),
            TimeoutRejectedException => FailureKind.Timeout,
            _ => null,
        };

    private static bool HasFailed(Outcome<KvReply?> outcome) =>
        outcome.Exception
            is TimeoutRejectedException
                or BrokenCircuitException
                or RateLimiterRejectedException
        || (outcome.Exception is null && outcome.Result is null or { Status: KvStatus.Refused });
}
