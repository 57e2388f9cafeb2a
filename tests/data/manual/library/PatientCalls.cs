using Polly;
using Polly.Retry;
using Polly.Timeout;
using Simulation.Components.Services.Policies;
using Simulation.Components.Stores;

namespace Manual;

/// <summary>Makes up to five attempts of 100 ms each, with exponential backoff and jitter.</summary>
public sealed class PatientCalls : ICallPolicy
{
    public void Build(ResiliencePipelineBuilder<KvReply?> pipeline, CallPolicyTools tools) =>
        pipeline
            .AddRetry(
                new RetryStrategyOptions<KvReply?>
                {
                    MaxRetryAttempts = 4,
                    Delay = TimeSpan.FromMilliseconds(10),
                    BackoffType = DelayBackoffType.Exponential,
                    UseJitter = true,
                    Randomizer = tools.Chance,
                    ShouldHandle = arguments => new(tools.HasFailed(arguments.Outcome)),
                }
            )
            .AddTimeout(new TimeoutStrategyOptions { Timeout = TimeSpan.FromMilliseconds(100) });
}
