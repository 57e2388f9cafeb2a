using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Cpu;

/// <summary>A component named db under a load that starts after its elections.</summary>
internal sealed record CpuScenario(string Store)
{
    public string Cpu { get; init; } = "{read: 2ms, write: 4ms, threads: 1, max-wait: 200ms}";

    public string Load { get; init; } = "target: db, mix: {write: 100%}";

    public int? Keys { get; init; } = 100_000;

    public int WarmupSeconds { get; init; } = 5;

    public int Seconds { get; init; } = 8;

    /// <summary>Further components, as entries of a flow map.</summary>
    public string Others { get; init; } = "";

    /// <summary>Further top-level keys.</summary>
    public string Extra { get; init; } = "";

    private string KeysEntry => Keys is null ? "" : $"keys: {{count: {Keys}, pick: uniform}}, ";

    /// <summary>Returns the operations per second that succeeded after the warm-up.</summary>
    public static double Goodput(RunResult run) =>
        run.Workloads[0]
            .History.Operations.Count(one =>
                one.Outcome == Outcome.Succeeded
                && one.Completed >= SimTime.Zero + run.Warmup
                && one.Completed < SimTime.Zero + run.Duration
            ) / (run.Duration - run.Warmup).TotalSeconds;

    public string Text(double rate = 100) =>
        $$$"""
            scenario: v1
            name: cpu
            duration: {{{Seconds}}}s
            warmup: {{{WarmupSeconds}}}s
            components: {db: {{{{Store}}}, cpu: {{{Cpu}}}}, {{{Others}}}}
            workload:
              - {name: u, rate: {{{(int)rate}}}/s, starts: 3s, {{{KeysEntry}}}{{{Load}}}}
            {{{Extra}}}
            """;

    public RunResult Run(double rate) => TestScenario.RunWithNamedModels(TestScenario.Load(Text(rate))[0]);

    public LoadOutcome Measure(double rate) =>
        TestScenario.Run(TestScenario.Load(Text(rate))[0] with { MeasuresLoad = true }).Load!;

    /// <summary>Returns each server's CPU milliseconds per request under a light load, the largest first.</summary>
    public double[] Demands(double rate = 100)
    {
        LoadOutcome load = Measure(rate);
        return
        [
            .. load
                .Resources.Where(one => one.Setting == "cpu")
                .Select(one =>
                    one.Utilization * one.Size * load.Length.TotalSeconds * 1_000 / load.Workloads[0].Requests
                )
                .OrderDescending(),
        ];
    }
}
