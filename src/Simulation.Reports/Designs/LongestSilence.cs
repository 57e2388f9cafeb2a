using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>Measures the longest outage that a workload's clients observed.</summary>
internal static class LongestSilence
{
    /// <summary>
    /// Returns the longest interval without a successful response, between the warm-up and the end of the
    /// run.
    /// </summary>
    public static SimDuration Of(RunResult run, WorkloadOutcome outcome)
    {
        SimTime last = SimTime.Zero + run.Warmup;
        SimTime end = SimTime.Zero + run.Duration;
        SimDuration longest = SimDuration.Zero;
        IEnumerable<SimTime> successes = outcome
            .History.Operations.Where(operation => operation.IsAnswered && operation.Completed > last)
            .Select(operation => operation.Completed!.Value)
            .Where(time => time < end)
            .Order();
        foreach (SimTime success in successes.Append(end))
        {
            longest = success - last > longest ? success - last : longest;
            last = success;
        }

        return longest;
    }
}
