using Simulation.Kernel.Time;
using Simulation.Services.Dependencies;
using Simulation.Services.Jobs;
using Simulation.Services.Policies;

namespace Simulation.Services.Handlers;

/// <summary>The policy of a step's or a script's calls, in one incarnation of a replica.</summary>
/// <param name="Timeout">The timeout of one attempt, or null for the default.</param>
/// <param name="Pipeline">The Polly pipeline, or null if the policy has at most a timeout and retries.</param>
/// <param name="Retries">The retries of a policy without a pipeline, or null for none.</param>
internal sealed record CallRules(SimDuration? Timeout, CallPolicy? Pipeline, RetrySchedule? Retries)
{
    /// <summary>Starts a call, or one of its <see cref="Retries"/>.</summary>
    public void Send(ServiceCalls calls, Call call, RetryState retries)
    {
        if (retries.Count == 0)
        {
            Retries?.OnCall();
            calls.Begin(call, Pipeline);
        }
        else
        {
            calls.Retry(call);
        }
    }
}
