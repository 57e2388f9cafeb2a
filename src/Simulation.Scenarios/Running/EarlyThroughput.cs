using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Running;

/// <summary>Finds a throughput that passes only because its window ends before a slow queue shows.</summary>
internal static class EarlyThroughput
{
    /// <summary>Returns a note for each such pass. A fault may add a backlog, so only earlier time counts.</summary>
    public static IEnumerable<string> NotesOn(RunResult run) =>
        from check in run.Expectations
        let start = SimTime.Zero + run.Warmup
        let end = run
            .Faults.SelectMany(one => one.Activations, (_, one) => one.Start)
            .Append(SimTime.Zero + run.Duration)
            .Min()
        where
            check.Judgement == Judgement.Held
            && start < end
            && (run.Faults.Count == 0 || check.WindowEnd <= end)
        where check.Claim is { Metric: "throughput", Bounds: Bounds.Lower, Divisor: null }
        let counts = run
            .Workloads.Where(one => one.Windows.Count > 0 && (check.Claim.Workload ?? one.Name) == one.Name)
            .Select(one => one.Requests.CallTable.In(start, end).Throughput[0])
            .ToArray()
        where counts.Any(one => one.HasFallenBehind)
        where counts.Sum(one => one.Counted) < check.Claim.Limit * (end - start).TotalSeconds
        select $"'{check.That} {check.Part}' passed, but the system fell behind later and did not sustain that rate.";
}
