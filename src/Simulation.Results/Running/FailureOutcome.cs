using Simulation.Kernel.Time;

namespace Simulation.Results.Running;

/// <summary>The requests of a workload that failed in one component with one error, after the warm-up.</summary>
/// <param name="Component">
/// The component that returned the error or did not respond. Behind services and gateways, it is the last component
/// in the chain of failed calls. If the client timed out first, it is the workload's target.
/// </param>
/// <param name="Error">The error as recorded in the history, or an empty string if the run ended first.</param>
/// <param name="Count">The number of requests.</param>
/// <param name="First">The time at which the first one failed.</param>
public sealed record FailureOutcome(string Component, string Error, int Count, SimTime First)
{
    /// <summary>The error in standard terms, such as <c>client timeout</c>.</summary>
    public string Reason => FailureReason.Describe(Error);
}
