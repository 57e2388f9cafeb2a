using System.Diagnostics;
using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Language.Problems;
using Simulation.Real.Adapters;
using Simulation.Real.Targets;
using Simulation.Scenarios.Loading;

namespace Simulation.Real.Calibration;

/// <summary>
/// Measures the real systems of a scenario. Requests are sent one at a time to avoid queueing, and a single
/// started server is killed once to time its restart. Maximum throughput is measured only on request.
/// </summary>
internal static class Calibrator
{
    private const int WarmUpCount = 100;
    private const int SampleCount = 500;

    /// <summary>Calibrates a scenario, optionally including the CPU time of reads and writes.</summary>
    internal static async Task<Calibrated> Run(
        ScenarioCell cell,
        RealWishes wishes,
        bool findsLimit,
        bool measuresCpu
    )
    {
        Consent consent = new(wishes.AllowedHosts);
        IReadOnlyList<Problem> problems =
        [
            .. RealValidator.Check(cell, consent),
            .. CheckRegisterSupport(cell),
            .. measuresCpu ? CpuMeter.Check(cell) : [],
        ];
        if (problems.Count > 0)
        {
            return new Calibrated(null, problems);
        }

        (string Target, WorkloadPlan Plan)[] plans = PlanRegisters(cell, measuresCpu ? CpuMeter.KeysMin : 0);
        await using RealEnvironment crew = await RealEnvironment.Open(cell, wishes, consent, plans);
        if (crew.Problems.Count > 0)
        {
            return new Calibrated(null, crew.Problems);
        }

        List<Measurements> all = [];
        foreach (RealSystem system in crew.Systems)
        {
            WorkloadPlan plan = plans.First(one => one.Target == system.Component).Plan;
            Place[] places = [.. plan.Clients.Select(group => group.Place).DistinctBy(place => place.Region)];
            Adapter adapter = system.AdapterOf(plan, places[0], client: 0);
            Measurements first = (await Measure(system, places[0].Region, adapter)) with
            {
                Limit = findsLimit
                    ? await LimitSearch.Find(adapter, plan.KeyCount, system.Options.Connections)
                    : null,
                Cpu = measuresCpu ? await CpuMeter.Measure(cell, system, plan) : null,
                IsSingleNode = system.Members.Count == 1,
                Timer = await ServerTimers.Of(system),
                Restart = await MeasureRestartTime(system),
            };
            if (measuresCpu && first.Cpu is null)
            {
                return new Calibrated(
                    null,
                    [CpuMeter.CannotMeasure(cell, system.Component, "its requests failed")]
                );
            }

            all.Add(first);
            foreach (Place place in places.Skip(1))
            {
                all.Add(await Measure(system, place.Region, system.AdapterOf(plan, place, client: 0)));
            }
        }

        return new Calibrated(CalibratedScenario.Write(cell, all), []);
    }

    private static (string Target, WorkloadPlan Plan)[] PlanRegisters(ScenarioCell cell, int keysMin) =>
        [
            .. from workload in cell.Workloads
            let plan = WorkloadPlanner.Plan(cell, workload)
            select (
                workload.Target,
                plan with
                {
                    Kind = KeyWorkloads.All[0],
                    Mix = WorkloadKind.EvenMix,
                    KeyCount = Math.Max(plan.KeyCount, keysMin),
                }
            ),
        ];

    /// <summary>Returns a problem for each system that cannot read and write a key.</summary>
    private static IEnumerable<Problem> CheckRegisterSupport(ScenarioCell cell) =>
        from system in cell.Options.Real
        where system.Value.Adapter is null
        let known = AdapterCatalog.KindOf(system.Value.Speaks).FunctionsOf(system.Value)
        where !known.Contains(KvFunction.Read) || !known.Contains(KvFunction.Write)
        select RealValidator.ToProblem(
            cell,
            system.Key,
            system.Value.Nodes[0].Key,
            new RealSystemException(
                "speaks",
                $"cannot calibrate '{system.Key}': it does not support reading and writing a key",
                "use 'simlab real' to compare its latencies with the simulated ones"
            )
        );

    private static async Task<Measurements> Measure(RealSystem system, string region, Adapter adapter)
    {
        Demand write = new(KvFunction.Write, "k0", Value.Of(1), default);
        Demand read = new(KvFunction.Read, "k0", default, default);
        await MeasureLatencies(adapter, write, WarmUpCount);
        await MeasureLatencies(adapter, read, WarmUpCount);
        return new Measurements(
            system.Component,
            system.Members[0].Node,
            region,
            system.Name,
            await MeasureLatencies(adapter, read, SampleCount),
            await MeasureLatencies(adapter, write, SampleCount),
            Restart: null
        );
    }

    /// <summary>Repeats a request and returns the sorted latencies of the successful attempts.</summary>
    private static async Task<IReadOnlyList<SimDuration>> MeasureLatencies(
        Adapter adapter,
        Demand demand,
        int count
    )
    {
        List<SimDuration> latencies = [];
        for (int index = 0; index < count; index++)
        {
            long startedAt = Stopwatch.GetTimestamp();
            Answer answer = await adapter.Execute(demand);
            if (answer.Outcome == Outcome.Succeeded)
            {
                latencies.Add(SimDuration.From(Stopwatch.GetElapsedTime(startedAt)));
            }
        }

        latencies.Sort();
        return latencies;
    }

    /// <summary>
    /// Kills a server and measures the time from its restart until it returns data. Returns null for a
    /// cluster or a server that simlab did not start.
    /// </summary>
    private static async Task<SimDuration?> MeasureRestartTime(RealSystem system)
    {
        if (system.Members is not [{ IsStartedBySimlab: true } only])
        {
            return null;
        }

        await only.Kill();
        long startedAt = Stopwatch.GetTimestamp();
        await only.Start();
        await system.AdminAdapter.ReadAll();
        return SimDuration.From(Stopwatch.GetElapsedTime(startedAt));
    }
}

/// <summary>The result of a calibration.</summary>
/// <param name="Text">The calibrated scenario as YAML, or null if nothing could be measured.</param>
/// <param name="Problems">The problems that prevented the measurement.</param>
internal sealed record Calibrated(string? Text, IReadOnlyList<Problem> Problems);

/// <summary>The measurements of a real system from one client region.</summary>
/// <param name="Component">The component that the system replaces.</param>
/// <param name="Node">The system's first node.</param>
/// <param name="Region">The client's region.</param>
/// <param name="Name">The product and version.</param>
/// <param name="Reads">The sorted read latencies.</param>
/// <param name="Writes">The sorted write latencies.</param>
/// <param name="Restart">The restart time after a kill, or null if the server was not killed.</param>
internal sealed record Measurements(
    string Component,
    string Node,
    string Region,
    string Name,
    IReadOnlyList<SimDuration> Reads,
    IReadOnlyList<SimDuration> Writes,
    SimDuration? Restart
)
{
    /// <summary>The maximum throughput, or null if it was not measured.</summary>
    public ThroughputLimit? Limit { get; init; }

    /// <summary>The CPU times, or null if they were not measured.</summary>
    public CpuTimes? Cpu { get; init; }

    /// <summary>The server's timeouts that the model also has, or null.</summary>
    public ServerTimer? Timer { get; init; }

    /// <summary>Whether the system has a single node.</summary>
    public bool IsSingleNode { get; init; }
}
