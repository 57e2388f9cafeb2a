using Simulation.Components.Workloads;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Topologies;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Setup;

/// <summary>Describes a workload for the setup of reports.</summary>
internal static class WorkloadFacts
{
    /// <summary>Returns the facts of a workload, given its index in the scenario.</summary>
    /// <param name="running">The deployed workload, or null if the cell was not deployed.</param>
    public static BuiltFact[] Of(ScenarioCell cell, int index, Workload? running)
    {
        var sources = FactSources.OfItem(cell, "workload", index);
        return [.. Of(cell, cell.Workloads[index], running).Select(sources.Of)];
    }

    private static IEnumerable<SetupFact> Of(ScenarioCell cell, WorkloadOptions workload, Workload? running)
    {
        if (running is not null)
        {
            SetupFact clients = SetupFact.Count(FactTopic.Size, "clients", running.Clients.Count, "client");
            yield return running.Plan.Clients.Count == 1 ? clients : clients with { Value = null };
        }

        if (workload.Rate is { } rate && !workload.IsJob())
        {
            Rate[] rates =
            [
                .. workload
                    .Stages.Select(stage => stage.To)
                    .Prepend(rate)
                    .Distinct()
                    .OrderBy(one => one.PerSecond),
            ];
            yield return SetupFact.Text(
                FactTopic.Size,
                "rate",
                rates is [var low, .., var high] ? $"{low} to {high}" : $"{rate}",
                "a rate of "
            );
        }

        // A script chooses its own keys, and keys decide nothing if no component stores them.
        yield return SetupFact.Count(FactTopic.Limit, "keys.count", workload.Keys.Count, "key") with
        {
            IsDetail =
                workload.Run is not null
                || !WorkloadReach
                    .Of(cell, workload)
                    .Any(one => ComponentGraph.Find(cell.Components, one.Component)!.Kind.HoldsData),
        };
        if (workload.Reads.From is { } source)
        {
            yield return SetupFact.Text(
                FactTopic.Replication,
                "reads.from",
                KebabCase.Of(source.ToString()),
                "reads from "
            );
        }

        if (workload.Reads.Level is { } read)
        {
            yield return SetupFact.Text(FactTopic.Replication, "reads.level", read, "read level ");
        }

        if (workload.Writes.Ack is { } write)
        {
            yield return SetupFact.Text(FactTopic.Replication, "writes.ack", write, "write level ");
        }

        yield return cell.Kinds.FindWorkload(workload.Kind)?.Language == ClientLanguage.Messages
            ? SetupFact.Time("producer.timeout", (workload.Producer ?? new()).Timeout, " delivery timeout")
            : SetupFact.Time("timeout", running?.Plan.Timeout ?? workload.Timeout, " timeout");
        if (running?.Plan.Retry is { ClosesAttempts: false } retry)
        {
            yield return SetupFact.Time("retry.attempt-timeout", retry.AttemptTimeout, " until a retry");
        }
    }
}
