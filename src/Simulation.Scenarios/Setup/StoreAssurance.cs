using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Topologies;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Setup;

/// <summary>Finds the guarantee that a store gives to the callers of one scenario.</summary>
internal static class StoreAssurance
{
    /// <summary>Returns what holds for every request that can reach a component, or null if that is unknown.</summary>
    public static Assurance? Of(ScenarioCell cell, PlannedComponent component)
    {
        // A script can choose the consistency of each call.
        if (cell.Script is not null || component.Kind.Assures(component.Options, null) is not { } usual)
        {
            return null;
        }

        Assurance? common = null;
        foreach (RequestConsistency? requested in RequestsOf(cell, component.Name))
        {
            Assurance? own = component.Kind.Assures(component.Options, requested);
            if (own is null || (common is not null && !AreSame(common, own)))
            {
                return null;
            }

            common = own;
        }

        return common ?? usual;
    }

    /// <summary>
    /// Returns what holds for each workload that reaches a component, and for each step that calls it. A script counts
    /// as a caller that leaves the level to the store.
    /// </summary>
    public static IEnumerable<Assurance?> ForEachCaller(ScenarioCell cell, PlannedComponent component)
    {
        IEnumerable<RequestConsistency?> ofSteps = cell
            .Components.SelectMany(caller => caller.Endpoints)
            .SelectMany(endpoint => endpoint.Calls)
            .Where(call => call.Component == component.Name)
            .Select(call => RequestConsistency.Of(call.Reads, call.Writes));
        return RequestsOfWorkloads(cell, component.Name)
            .Concat(ofSteps)
            .DefaultIfEmpty()
            .Select(requested => component.Kind.Assures(component.Options, requested));
    }

    private static IEnumerable<RequestConsistency?> RequestsOfWorkloads(ScenarioCell cell, string store) =>
        cell
            .Workloads.Where(workload => WorkloadReach.Includes(cell, workload, store))
            .Select(workload => RequestConsistency.Of(workload.Reads, workload.Writes));

    /// <summary>Returns the requests of the workloads, and of all steps, because services pass those on.</summary>
    private static IEnumerable<RequestConsistency?> RequestsOf(ScenarioCell cell, string store) =>
        RequestsOfWorkloads(cell, store)
            .Concat(
                cell.Components.SelectMany(caller => caller.Endpoints)
                    .SelectMany(endpoint => endpoint.Calls)
                    .Select(call => RequestConsistency.Of(call.Reads, call.Writes))
                    .Where(requested => requested is not null)
            );

    private static bool AreSame(Assurance one, Assurance other) =>
        one.Models.SequenceEqual(other.Models, StringComparer.Ordinal)
        && one.CanLoseAcknowledgedWrites == other.CanLoseAcknowledgedWrites;
}
