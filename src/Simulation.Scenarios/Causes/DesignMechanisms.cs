using Simulation.Components.Waits;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Causes;

/// <summary>Finds what a design did in normal operation, which can explain why it differs from other designs.</summary>
internal static class DesignMechanisms
{
    private const int SampleMax = 500;

    /// <summary>The number of requests from which their median is typical.</summary>
    private const int SampleMin = 5;

    /// <summary>Returns the mechanisms that counters declare, and the paths of requests across regions.</summary>
    public static IEnumerable<MechanismOutcome> Of(
        ScenarioCell cell,
        RunFacts facts,
        IEnumerable<Workload> workloads,
        SimTime end
    ) =>
        [
            .. Counted(cell, facts, SimTime.Zero + cell.Options.Warmup, end),
            .. facts
                .Records.Zip(workloads, cell.Workloads)
                .Where(one => one.Third.Target == one.First.Data && cell.Script is null)
                .SelectMany(one => TypicalRequests(facts, one.First, one.Second)),
        ];

    private static IEnumerable<MechanismOutcome> Counted(
        ScenarioCell cell,
        RunFacts facts,
        SimTime start,
        SimTime end
    )
    {
        ILookup<(string, string), CountSeries> counters = facts
            .Series.OfType<CountSeries>()
            .ToLookup(one => (one.Identity.Component, one.Identity.Metric));
        return from component in cell.Components
            from metric in component.Kind.Metrics
            where metric.Mechanism is not null
            let count = counters[(component.Name, metric.Name)].Sum(one => one.SumIn(start, end))
            where count > 0
            select new MechanismOutcome(
                component.Name,
                metric.Name,
                $"{component.Name}: {metric.Mechanism}",
                start,
                end
            )
            {
                Count = count,
                Explains = Symptom.Difference,
            };
    }

    /// <summary>Describes the median read and write of the slowest region, at a store in several regions.</summary>
    private static IEnumerable<MechanismOutcome> TypicalRequests(
        RunFacts facts,
        WorkloadRecord record,
        Workload workload
    )
    {
        IReadOnlyList<ProcessRef> replicas = workload.Replicas;
        if (
            record.Stores.All(store => store.Name != record.Data)
            || replicas.All(one => one.Node.Place.Region == replicas[0].Node.Place.Region)
        )
        {
            return [];
        }

        SimTime end = facts.Faults.Select(fault => fault.Start).Append(record.End).Min();
        Operation[] typical =
        [
            .. from operation in record
                .History.Operations.TakeWhile(one => one.Invoked < end)
                .Where(one =>
                    one.Invoked >= record.Start && one.Outcome == Outcome.Succeeded && one.Completed < end
                )
                .Take(SampleMax)
                .Select(one => one.Keep())
            group operation by (operation.OnlyReads, record.RegionOfProcess[operation.Process]) into same
            where same.Count() >= SampleMin
            group same.OrderBy(LatencyOf).ElementAt(same.Count() / 2) by same.Key.OnlyReads into medians
            orderby medians.Key
            select medians.MaxBy(LatencyOf),
        ];
        Dictionary<int, int> answered = workload.Responders.Find(
            typical.Select(one => one.Index).ToHashSet()
        );
        return from operation in typical
            where answered.ContainsKey(operation.Index)
            let server = replicas[0].World.Processes[answered[operation.Index]]
            let kind = operation.OnlyReads ? "read" : "write"
            let region = record.RegionOfProcess[operation.Process]
            select new MechanismOutcome(
                record.Data,
                $"typical-{kind}",
                $"{record.Data}: a typical {kind} "
                    + DescribePath(region, server, replicas, LatencyOf(operation)),
                record.Start,
                end
            )
            {
                Count = 0,
                Weight = LatencyOf(operation).Nanoseconds,
                Explains = Symptom.Difference,
            };
    }

    private static SimDuration LatencyOf(Operation operation) =>
        operation.Completed!.Value - operation.Invoked;

    /// <summary>Compares a latency with the round trips from the client to a server, and on to other regions.</summary>
    private static string DescribePath(
        string region,
        ProcessRef server,
        IReadOnlyList<ProcessRef> replicas,
        SimDuration latency
    )
    {
        (Topology topology, Place home) = (server.World.Topology, server.Node.Place);
        SimDuration RoundTripTo(Place place) =>
            topology.TypicalLatency(home, place) + topology.TypicalLatency(place, home);
        SimDuration access =
            region == home.Region
                ? SimDuration.Zero
                : RoundTripTo(topology.Nodes.First(node => node.Place.Region == region).Place);
        SimDuration nearest = replicas
            .Select(one => one.Node.Place)
            .Where(place => place.Region != home.Region)
            .Distinct()
            .Min(RoundTripTo);
        string took = $"from {region} took {Phrases.Format(latency)}";
        string replication =
            $"a round trip to the next region with a replica takes about {Phrases.Format(nearest)}";
        return (IsLocal: region == home.Region, IsQuick: (latency - access) * 2 < nearest) switch
        {
            (true, true) => "waited for no other region",
            (false, true) => $"{took}, for the round trip to {home.Region}",
            (true, false) => $"{took} at a local replica ({replication})",
            _ => $"{took}, {Phrases.Format(access)} of it to reach {home.Region} ({replication})",
        };
    }
}
