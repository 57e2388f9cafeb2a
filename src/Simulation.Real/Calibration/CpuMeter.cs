using System.Diagnostics;
using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Kernel.Time;
using Simulation.Language.Format;
using Simulation.Language.Problems;
using Simulation.Real.Adapters;
using Simulation.Scenarios.Loading;

namespace Simulation.Real.Calibration;

/// <summary>Measures the CPU time that a started server spends on a read and on a write under full load.</summary>
internal static class CpuMeter
{
    /// <summary>The minimum number of keys, which keeps the clients from waiting for each other's rows.</summary>
    public const int KeysMin = 1_000;

    private const int Rounds = 3;

    /// <summary>Returns a problem for each system whose CPU time cannot be measured or modelled.</summary>
    public static IEnumerable<Problem> Check(ScenarioCell cell) =>
        from system in cell.Options.Real
        let reason = !OperatingSystem.IsLinux() ? "only Linux has /proc"
        : system.Value.Nodes.Any(node => node.Value.Start is null) ? "simlab does not start its servers"
        : cell.Components.Any(one => one.Name == system.Key && one.Options is ICpuOptions) ? null
        : "it is not a store or cache"
        where reason is not null
        select CannotMeasure(cell, system.Key, reason);

    public static Problem CannotMeasure(ScenarioCell cell, string component, string reason) =>
        new(
            YamlPosition.Of(cell, "real", component),
            ProblemCode.RealSystem,
            ProblemSeverity.Error,
            $"cannot measure the CPU time of '{component}', because {reason}",
            "remove --cpu, or use --from with the output of pgbench or redis-benchmark"
        );

    /// <summary>Returns the leader's median times, or null if no read or no write succeeded in some round.</summary>
    public static async Task<CpuTimes?> Measure(ScenarioCell cell, RealSystem system, WorkloadPlan plan)
    {
        RealNode leader = await system.FindLeader();

        // Each client needs its own connection. Sharing one would pipeline commands, which makes them cheaper.
        await using Adapter adapter = AdapterCatalog.Create(
            leader.Settings with
            {
                ClientCount = system.Options.Connections,
                Connections = system.Options.Connections,
                ValueSize = plan.ValueSize,
            }
        );
        await adapter.OpenConnections();
        async Task<SimDuration?> Sample(bool isWrite)
        {
            (TimeSpan before, long startedAt) = (leader.CpuTime, Stopwatch.GetTimestamp());
            double rate = await LimitSearch.MeasureThroughput(
                adapter,
                plan.KeyCount,
                system.Options.Connections,
                writesInTen: isWrite ? 10 : 0
            );
            TimeSpan elapsed = Stopwatch.GetElapsedTime(startedAt);
            return rate > 0
                ? CpuTimes.PerOperation(
                    (leader.CpuTime - before) / elapsed,
                    rate,
                    isWrite ? system.Members.Count - 1 : 0
                )
                : null;
        }

        // The first sample warms up the server and creates the keys.
        await Sample(isWrite: true);
        List<SimDuration> reads = [];
        List<SimDuration> writes = [];
        for (int round = 0; round < Rounds; round++)
        {
            if (await Sample(isWrite: true) is not { } write || await Sample(isWrite: false) is not { } read)
            {
                return null;
            }

            writes.Add(write);
            reads.Add(read);
        }

        return new CpuTimes(
            reads.Order().ElementAt(Rounds / 2),
            writes.Order().ElementAt(Rounds / 2),
            ThreadsOf(cell, system)
        )
        {
            Caveat = system.Options.Speaks switch
            {
                RealLanguage.Etcd =>
                    "through the JSON gateway, which costs about three times as much as gRPC",
                RealLanguage.Postgres => "with prepared statements",
                _ => null,
            },
        };
    }

    /// <summary>Returns the threads of the real server, or null if the scenario already limits them.</summary>
    private static int? ThreadsOf(ScenarioCell cell, RealSystem system)
    {
        PlannedComponent component = cell.Components.First(one => one.Name == system.Component);
        return component.Options is ICpuOptions { Cpu.Threads: not null } ? null
            : system.Options.Speaks == RealLanguage.Redis ? 1
            : TopologyBuilder
                .CoresIn(cell.Options.Topology, component.Kind.Replicas(component.Options).Places)
                .Contains(null)
                ? Environment.ProcessorCount
            : null;
    }
}
