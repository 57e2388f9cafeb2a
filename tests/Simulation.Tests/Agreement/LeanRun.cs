using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Agreement;

/// <summary>Runs a scenario without the measurements that only reports need.</summary>
internal static class LeanRun
{
    public static RunOptions Options { get; } =
        new()
        {
            NamesObserved = false,
            RecordsCauses = false,
            RecordsTopology = false,
        };

    public static RunResult Of(string scenario, ulong seed, RunOptions? options = null) =>
        ScenarioRunner.Run(TestScenario.Load(scenario)[0].Under(seed)!, options ?? Options);
}
