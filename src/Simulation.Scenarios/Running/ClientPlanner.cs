using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Workloads;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Running;

/// <summary>
/// Chooses the default number of clients. A client stays with one replica, so an open-loop workload gets a client for
/// each replica if a single client would keep its replica busy while others could share the load.
/// </summary>
internal sealed class ClientPlanner(ScenarioCell cell, IReadOnlyList<Component> components)
{
    /// <summary>The utilization of a stated limit above which the load is spread.</summary>
    private const double BusyFrom = 0.5;

    /// <summary>The same for a limit that the scenario does not state.</summary>
    private const double SaturatedFrom = 0.9;

    /// <summary>How many times its latency a closed loop waits by default.</summary>
    private const int TimeoutsPerLatency = 10;

    /// <summary>The most clients per replica that are tried to load replica groups of different sizes evenly.</summary>
    private const int ClientsPerReplicaMax = 8;

    /// <summary>Returns the workloads of the scenario with their final clients, in the order of the file.</summary>
    public IReadOnlyList<PlannedLoad> Plan()
    {
        IReadOnlyList<PlannedLoad> loads = PlannedLoad.Of(cell);
        Flow[][] flows = [.. loads.Select(load => FlowsOf(load).ToArray())];
        ILookup<ProcessRef, Flow> byReplica = flows.SelectMany(own => own).ToLookup(flow => flow.Nearest[0]);
        bool IsBusy(Flow flow) =>
            byReplica[flow.Nearest[0]]
                .Where(other => other.Plan.Start < flow.Plan.Stop && flow.Plan.Start < other.Plan.Stop)
                .Sum(other => other.Utilization) > flow.UtilizationMax;

        PlannedLoad WithClients(PlannedLoad load, Flow[] own)
        {
            Flow[] shared = Array.FindAll(own, flow => flow.CanBeShared);
            IReadOnlyList<ClientGroup> clients = load.Plan.Clients;
            if (
                load.Options is { Rate: not null, Clients.Count: 0, HasRoam: false }
                && shared.Any(flow => cell.IsOfLoadSearch ? flow.Utilization > 0 : IsBusy(flow))
            )
            {
                // Every region gets the same number, so that it keeps its part of the load.
                int count = CountFor([.. shared.Select(flow => flow.Nearest.Length)]);
                clients = [.. clients.Select(group => group with { Count = count })];
            }

            // With n * n clients, n replicas have an even load even after one of them has failed.
            IEnumerable<string> sticky =
                from flow in shared
                where
                    load.Plan.Roam.Value < 1
                    && clients.Min(one => one.Count) < (long)flow.Nearest.Length * flow.Nearest.Length
                select flow.Component;
            return load with { Plan = load.Plan with { Clients = clients, StickyTargets = [.. sticky] } };
        }

        return [.. loads.Zip(flows, WithClients).Select(WithTimeout)];
    }

    /// <summary>Raises the default timeout of a slow closed loop, whose throughput would otherwise be 0.</summary>
    private PlannedLoad WithTimeout(PlannedLoad load)
    {
        if (load.Options is not { Rate: null, WrittenTimeout: null, RunsOnce: false })
        {
            return load;
        }

        var implied = new SimDuration(
            (long)Math.Ceiling(Math.Min(TimeoutsPerLatency * LatencyOf(load), 86_400)) * 1.Seconds.Nanoseconds
        );
        return implied > load.Plan.Timeout ? load with { Plan = load.Plan.WithTimeout(implied) } : load;
    }

    /// <summary>Estimates a closed loop's latency in seconds, by Little's law at its bottleneck.</summary>
    private double LatencyOf(PlannedLoad load)
    {
        (double idle, double busiest) = (0, 0);
        foreach ((string name, string? endpoint) in WorkloadReach.Of(cell, load.Options))
        {
            if (
                ComponentGraph.Find(cell.Components, name)?.Options is not IReplicaLimits limits
                || components.FirstOrDefault(one => one.Name == name)?.Replicas
                    is not [{ Node: var node }, ..] replicas
            )
            {
                continue;
            }

            double busy = 0;
            foreach ((_, RequestType sent, double count) in RequestsOf(load))
            {
                RequestType type = sent with { Endpoint = endpoint };
                idle += count * limits.ServiceSecondsOf(type);
                busy +=
                    count
                    * limits.BusySecondsOf(type, node)
                    / (limits.IsServedByAnyReplica(type, node) ? replicas.Count : 1);
            }

            int clients = cell
                .Workloads.Where(one =>
                    one.Rate is null && WorkloadReach.Of(cell, one).Any(call => call.Component == name)
                )
                .Sum(one => (int)WorkloadPlanner.PeakRateOf(cell, one));
            busiest = Math.Max(busiest, clients * busy);
        }

        return Math.Max(idle, busiest - (load.Options.Think?.EstimateMeanSeconds() ?? 0));
    }

    /// <summary>Returns the least common multiple of the group sizes, or else several times the largest.</summary>
    private static int CountFor(int[] sizes) =>
        Enumerable
            .Range(1, ClientsPerReplicaMax)
            .Select(factor => factor * sizes.Max())
            .FirstOrDefault(
                count => sizes.All(size => count % size == 0),
                ClientsPerReplicaMax * sizes.Max()
            );

    /// <summary>Returns the requests of one arrival. A script is assumed to call each of its targets once.</summary>
    private static IEnumerable<(string Target, RequestType Type, double Count)> RequestsOf(PlannedLoad load)
    {
        (WorkloadOptions options, _, WorkloadPlan plan) = load;
        double reads = plan.Mix.Read.Value + plan.Mix.Query.Value + plan.Mix.Scan.Value;
        double steps =
            plan.Kind.Language == ClientLanguage.Transactions
                ? (plan.Shape.MinLength + plan.Shape.MaxLength) / 2.0
                : 1;
        IEnumerable<(string Target, string? Endpoint, double Reads)> calls = options.Run is null
            ? [(options.Target, options.Endpoint, reads)]
            : options.ScriptCalls.Select(call => (call.Component, call.Endpoint, call.IsOwnWrite ? 0.5 : 1));
        foreach ((string target, string? endpoint, double fraction) in calls)
        {
            yield return (target, new(IsRead: true, endpoint, plan.Consistency), steps * fraction);
            yield return (target, new(IsRead: false, endpoint, plan.Consistency), steps * (1 - fraction));
        }
    }

    private static ProcessRef[] NearestTo(Place client, Component target)
    {
        ProcessRef[] sorted = CandidateOrder.SortByProximity(
            client,
            0,
            [.. target.Replicas.Where(target.ShouldBeRunning)]
        );
        return [.. sorted.TakeWhile(one => CandidateOrder.AreEquallyNear(client, one, sorted[0]))];
    }

    /// <summary>Returns whether a driver spreads the requests of a single client over the target's replicas.</summary>
    private bool IsTokenAware(WorkloadPlan plan, Component target) =>
        plan.DriverUse != DriverUse.Never
        && !cell.Options.HasDrivers
        && target.Replicas is [var first, ..]
        && first.World.Installed<ITokenRing>(target.Name) is not null;

    private IEnumerable<Flow> FlowsOf(PlannedLoad load)
    {
        WorkloadPlan plan = load.Plan;
        double ratePerClient =
            WorkloadPlanner.PeakRateOf(cell, load.Options) / plan.Clients.Sum(group => group.Count);
        foreach (
            (string name, RequestType type, double count) in RequestsOf(load).Where(one => one.Count > 0)
        )
        {
            Component? target = components.FirstOrDefault(one => one.Name == name);
            if (
                (target?.Fronted ?? target) is not { BalancesEachCall: false } server
                || IsTokenAware(plan, target!)
                || ComponentGraph.Find(cell.Components, server.Name)?.Options is not IReplicaLimits limits
            )
            {
                continue;
            }

            foreach (ClientGroup group in plan.Clients)
            {
                if (NearestTo(group.Place, target!) is not [{ Node: var node }, _, ..] nearest)
                {
                    continue;
                }

                double mean = (double)group.Count / nearest.Length;
                double clients = (Math.Ceiling(mean) * (1 - plan.Roam.Value)) + (mean * plan.Roam.Value);
                yield return new Flow(plan, server.Name, nearest)
                {
                    CanBeShared = limits.IsServedByAnyReplica(type, node),
                    Utilization = clients * ratePerClient * count * limits.BusySecondsOf(type, node),
                    UtilizationMax =
                        limits.HasDefaultLimit && node.MessageCost.Nanoseconds == 0
                            ? SaturatedFrom
                            : BusyFrom,
                };
            }
        }
    }

    /// <summary>The requests of one type from the clients in one region or zone.</summary>
    /// <param name="Nearest">The replicas that are equally near to the clients; at least two.</param>
    private sealed record Flow(WorkloadPlan Plan, string Component, ProcessRef[] Nearest)
    {
        public bool CanBeShared { get; init; }

        /// <summary>The utilization that the requests cause on the busiest replica, at their peak rate.</summary>
        public double Utilization { get; init; }

        public double UtilizationMax { get; init; }
    }
}
