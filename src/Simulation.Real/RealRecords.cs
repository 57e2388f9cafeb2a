using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Measurement.Facts;
using Simulation.Real.Adapters;
using Simulation.Real.Loads;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Real;

/// <summary>A workload that is bound to a real system.</summary>
/// <param name="Options">The workload's options.</param>
/// <param name="System">The target system.</param>
/// <param name="Regions">The region of each client.</param>
/// <param name="Load">The load generator.</param>
internal sealed record RealWorkload(
    WorkloadOptions Options,
    RealSystem System,
    IReadOnlyList<string> Regions,
    RealLoad Load
)
{
    /// <summary>Prepares a workload without starting it.</summary>
    public static RealWorkload Of(
        WorkloadOptions options,
        WorkloadPlan plan,
        RealEnvironment environment,
        ulong seed,
        RealClock clock,
        IReadOnlyList<(PlannedFault Plan, FaultOutcome Outcome)> faults
    )
    {
        RealSystem system = environment.Systems.First(system => system.Component == options.Target);
        Place[] places = [.. plan.Clients.SelectMany(group => Enumerable.Repeat(group.Place, group.Count))];
        Adapter[] adapters = [.. places.Select((place, client) => system.AdapterOf(plan, place, client))];
        LoadChange[] changes =
        [
            .. faults
                .SelectMany(fault => LoadChange.Of(fault.Plan, fault.Outcome.Activations, plan, seed))
                .OrderBy(change => change.At),
        ];
        ClientFaults clientFaults = new([
            .. from fault in faults
            where ClientFaults.WorkloadOf(fault.Plan.Options) == plan.Name
            from activation in fault.Outcome.Activations
            select (fault.Plan.Options, activation.Start, activation.End),
        ]);
        return new(
            options,
            system,
            [.. places.Select(place => place.Region)],
            new RealLoad(plan, seed, clock, client => adapters[client], changes, clientFaults)
        );
    }
}

/// <summary>Converts the operations of a real run into the records that the checkers read.</summary>
internal static class RealRecords
{
    /// <summary>
    /// Returns one record per workload. As in the simulation, workloads with the same target share a history.
    /// </summary>
    public static async Task<IReadOnlyList<WorkloadRecord>> Of(
        ScenarioCell cell,
        IReadOnlyList<(RealWorkload Asked, IReadOnlyList<RealOperation> Recorded)> all,
        IReadOnlyList<(RealSystem System, ConsumerRecorder Book)> consumers
    )
    {
        Dictionary<RealSystem, (RealHistory Recorded, FoundLosses? Losses)> histories = [];
        foreach (var group in all.GroupBy(one => one.Asked.System))
        {
            var observed = RealHistory.Of(
                group.First().Asked.Options.Name,
                [
                    .. group.SelectMany(one => one.Recorded),
                    .. consumers.Where(one => one.System == group.Key).SelectMany(one => one.Book.Operations),
                ]
            );
            histories.Add(group.Key, (observed, await FindLosses(group.Key, observed.History)));
        }

        Dictionary<object, RealWorkload> byLoad = all.ToDictionary(
            one => (object)one.Asked.Load,
            one => one.Asked
        );
        return
        [
            .. all.Select(one =>
            {
                (RealHistory observed, FoundLosses? losses) = histories[one.Asked.System];
                return BuildRecord(cell, one.Asked, byLoad, observed, losses);
            }),
        ];
    }

    private static WorkloadRecord BuildRecord(
        ScenarioCell cell,
        RealWorkload workload,
        Dictionary<object, RealWorkload> byLoad,
        RealHistory observed,
        FoundLosses? losses
    )
    {
        bool IsOwn(Operation operation) => observed.ClientOfProcess[operation.Process].Load == workload.Load;
        History whole = observed.History with { Name = workload.Options.Name };
        bool isOnlyWorkload = observed.ClientOfProcess.All(client => client.Load == workload.Load);
        WorkloadPlan plan = workload.Load.Plan;
        Value unwritten = plan.Kind.InitialValue(plan);
        IEnumerable<string> keys = Enumerable.Range(0, plan.KeyCount).Select(key => $"k{key}");
        return new WorkloadRecord(
            isOnlyWorkload ? whole : whole with { Operations = [.. whole.Operations.Where(IsOwn)] },
            [
                .. observed.ClientOfProcess.Select(client =>
                    byLoad.TryGetValue(client.Load!, out RealWorkload? one) ? one.Regions[client.Client] : ""
                ),
            ],
            [
                .. observed
                    .ClientOfProcess.Index()
                    .Where(process => process.Item.Load == workload.Load)
                    .Select(process => process.Index),
            ]
        )
        {
            Whole = whole,
            Data = workload.Options.Target,
            Told = unwritten.IsNil ? whole : whole.BegunWith([.. keys], unwritten),
            OperationName = workload.Options.Op ?? "",
            ClientOutages = [.. workload.Regions.Select(_ => Array.Empty<(SimTime, SimTime?)>())],
            Losses = losses is null ? null : losses with { Lost = [.. losses.Lost.Where(IsOwn)] },
            Start = SimTime.Zero + cell.Options.Warmup,
            End = cell.End,
        };
    }

    /// <summary>Finds lost writes from the final values. Returns null if the system cannot be read.</summary>
    private static async Task<FoundLosses?> FindLosses(RealSystem system, History history)
    {
        try
        {
            return FinalReads.FindLosses(history, await system.AdminAdapter.ReadAll());
        }
        catch (RealSystemException)
        {
            return null;
        }
    }
}
