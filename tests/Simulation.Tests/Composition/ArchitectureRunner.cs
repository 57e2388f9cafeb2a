using System.Diagnostics;
using Simulation.Applications.Workers;
using Simulation.Cli.Lab;
using Simulation.Components;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition;

/// <summary>
/// Runs generated scenarios. Polly pipelines need the whole thread pool, so their scenarios run in a worker process.
/// </summary>
internal static class ArchitectureRunner
{
    private const string File = "architecture.yaml";

    /// <summary>The workers, which end when this process does.</summary>
    private static readonly WorkerPool Workers = new(_ => new ProcessStartInfo(
        "dotnet",
        [Path.Combine(AppContext.BaseDirectory, "simlab.dll"), ApplicationWorkers.Command]
    ));

    /// <summary>Runs a scenario that has one cell.</summary>
    public static RunResult Run(string text)
    {
        ScenarioCell cell = TestScenario.Load(text).Single();
        if (cell.Isolation == Isolation.None)
        {
            return TestScenario.RunWithNamedModels(cell);
        }

        var scenario = new ScenarioSnapshot(
            File,
            new Dictionary<string, string>(StringComparer.Ordinal) { [File] = text },
            []
        );
        var request = new RunRequest(scenario, 0, cell.Seed) { NamesObserved = false };
        return new RemoteRun(Workers, cell, request) { ChecksRepeat = false }
            .Execute()!
            .Result;
    }
}
