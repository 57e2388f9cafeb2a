using System.Runtime.InteropServices;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Running;

/// <summary>Counts a workload's failed requests after the warm-up by component and error.</summary>
/// <param name="record">The workload's recorded data.</param>
/// <param name="target">The component to which the clients sent requests.</param>
internal sealed class FailureCounter(WorkloadRecord record, string target)
{
    private readonly Dictionary<(string Component, string Error), (int Count, SimTime First)> _groups = [];

    public void Add(Operation operation)
    {
        if (
            !operation.IsAnswered
            && operation.Invoked >= record.Start
            && operation.Invoked < record.End
            && !record.IsAbandoned(operation)
        )
        {
            (string, string) key = (
                record.FailedIn.GetValueOrDefault(operation.Index, target),
                operation.Error ?? ""
            );
            ref (int Count, SimTime First) group = ref CollectionsMarshal.GetValueRefOrAddDefault(
                _groups,
                key,
                out bool exists
            );
            SimTime at = operation.Completed ?? operation.Invoked;
            group = (group.Count + 1, exists && group.First < at ? group.First : at);
        }
    }

    /// <summary>Returns the failures, most common first.</summary>
    public IReadOnlyList<FailureOutcome> ToOutcomes() =>
        _groups.Count == 0
            ? []
            :
            [
                .. _groups
                    .Select(pair => new FailureOutcome(
                        pair.Key.Component,
                        pair.Key.Error,
                        pair.Value.Count,
                        pair.Value.First
                    ))
                    .OrderByDescending(failure => failure.Count)
                    .ThenBy(failure => failure.Component, StringComparer.Ordinal)
                    .ThenBy(failure => failure.Error, StringComparer.Ordinal),
            ];
}
