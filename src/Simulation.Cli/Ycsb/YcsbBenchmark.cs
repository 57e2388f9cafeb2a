using Simulation.Components.Products;
using Simulation.Experiments.Capacity;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Kernel;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Yaml;

namespace Simulation.Cli.Ycsb;

/// <summary>The throughput of one product under one workload.</summary>
/// <param name="Rate">The successful operations per second.</param>
/// <param name="Bottleneck">What limits the rate, in a few words.</param>
internal sealed record YcsbResult(string Product, string Workload, double Rate, string Bottleneck);

/// <summary>Saturates each product with closed-loop clients, as YCSB's threads do.</summary>
internal static class YcsbBenchmark
{
    public const int Clients = 128;

    /// <summary>The approximate number of measured operations. Half as many warm up.</summary>
    private const int Operations = 6_000;

    private static readonly string[] Workloads = ["A", "B", "C", "F"];

    /// <summary>Returns the results by product and workload, or null if the batch was stopped.</summary>
    public static YcsbResult[]? Measure(BatchRunner runner, ILaboratory laboratory, bool isQuick)
    {
        ScenarioSource source = new()
        {
            Path = "ycsb.yaml",
            Text = BundledScenarios.Find("ycsb"),
            MeasuresLoad = true,
        };
        PlannedRun Load(string workload, params string[] sets) =>
            laboratory.Load(source with { Sets = [$"design={workload.ToLowerInvariant()}", .. sets] }).Runs[
                0
            ];

        var all =
            from product in Load(Workloads[0]).Scenario!.Kinds.Models
            where product.Cpu.Typical is not null
            from workload in Workloads
            let design = Load(workload, $"product={product.Name}")
            select (
                Product: product.Name,
                Workload: workload,
                Run: new DerivedRun(design, Saturate(design, product.Cpu), $"{product.Name} {workload}")
            );
        var cells = all.Take(isQuick ? 1 : int.MaxValue).ToList();
        IReadOnlyList<DerivedOutcome<YcsbResult>> outcomes = new DerivedRuns(runner, laboratory, source).Run(
            cells.ConvertAll(cell => cell.Run),
            (index, run) =>
                new YcsbResult(
                    cells[index].Product,
                    cells[index].Workload,
                    RateOf(run.Load!),
                    BottleneckOf(run.Load!)
                )
        );
        if (outcomes.FirstOrDefault(one => one.Problem is not null) is { } invalid)
        {
            throw new InvariantViolation($"the YCSB scenario is invalid: {invalid.Problem}");
        }

        return outcomes.Any(one => one.Value is null) ? null : [.. outcomes.Select(one => one.Value!)];
    }

    private static ScenarioDocument Saturate(PlannedRun design, ProductCpu cpu)
    {
        (SimDuration read, SimDuration write, _) = cpu.Typical!.Value;
        int threads = cpu.Threads ?? design.Scenario!.Options.Topology.Regions[0].Value.Cores!.Value;
        SimDuration measured = (read + write) / 2 * Operations / threads;
        SimDuration warmup = design.Scenario!.Workloads[0].Starts + (measured / 2);
        return ScenarioDocument
            .Parse(design.Resolved)
            .Without("expect", "workload.0.rate")
            .With("workload.0.think", "0s")
            .With("workload.0.clients", $"{Clients}")
            .With("warmup", $"{warmup}")
            .With("duration", $"{warmup + measured}");
    }

    private static double RateOf(LoadOutcome load) =>
        load.Workloads.Sum(one => (one.Arrivals * (1 - one.ErrorRate)) - one.Aborted)
        / load.Length.TotalSeconds;

    private static string BottleneckOf(LoadOutcome load)
    {
        // A queue that outgrows the clients is a backlog, for which no client waits.
        ILookup<bool, ResourceLoad> byLag = load.Resources.ToLookup(one =>
            one.Queue.Last > Clients && QueueGrowth.Grows(one)
        );
        string limit = BottleneckFinder.Find(load with { Resources = [.. byLag[false]] })?.Resource switch
        {
            { Size: 0 } => "row lock",
            { Utilization: >= BottleneckFinder.Saturated } resource => resource.Kind,
            _ => "latency",
        };
        return byLag.Contains(true) ? limit + " (replicas lag)" : limit;
    }
}
