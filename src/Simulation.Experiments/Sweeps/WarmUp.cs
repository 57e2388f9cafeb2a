using Simulation.Experiments.Lab;
using Simulation.Kernel;

namespace Simulation.Experiments.Sweeps;

/// <summary>
/// Runs a small scenario in the background while a sweep's cluster forms, to load the simulator's code. It
/// never uses the user's scenario, whose crashes the campaign must record.
/// </summary>
internal static class WarmUp
{
    private const string ScenarioYaml = """
        scenario: v1
        name: warm-up
        duration: 200ms
        topology:
          regions:
            lab: {nodes: [n1, n2, n3]}
          links:
            - within: [lab]
              latency: {p50: 1ms, p99: 4ms}
        components:
          store: {kind: kv-store, consistency: eventual}
        workload:
          - name: clients
            clients: {lab: 2}
            target: store
            rate: 50/s
            keys: {count: 3}
            mix: {read: 50%, write: 50%}
            timeout: 100ms
        expect:
          - that: availability > 50%
        """;

    /// <summary>Starts the warm-up, and returns without waiting for it.</summary>
    public static void Begin(ILaboratory laboratory) =>
        new Thread(() => Run(laboratory)) { IsBackground = true, Name = "warm-up" }.Start();

    private static void Run(ILaboratory laboratory)
    {
        PlannedRun run = laboratory
            .Load(new ScenarioSource { Path = "warm-up.yaml", Text = ScenarioYaml })
            .Runs[0];
        TrialResults.Of(
            0,
            run.Run(new RunWishes { RecordsCauses = false, RecordsStates = true })!,
            isGuided: false
        );
        Simulator.Current.Dispose();
    }
}
