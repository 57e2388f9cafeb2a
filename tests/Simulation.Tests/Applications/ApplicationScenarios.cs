using Simulation.Cli.Lab;
using Simulation.Experiments.Lab;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Applications;

/// <summary>Scenarios that run tests/Simulation.TestApplication.</summary>
internal static class ApplicationScenarios
{
    /// <summary>The requests of the application's register server.</summary>
    public const string Requests =
        """args: [serve], read: {get: "/{key}", value: value}, write: {put: "/{key}", json: {to: "{value}"}}""";

    private static readonly ILaboratory Lab = Laboratory.Create();

    /// <summary>The application, built in the same configuration as the tests.</summary>
    public static string App { get; } =
        Repository.PathOf(
            "tests",
            "Simulation.TestApplication",
            "bin",
            new DirectoryInfo(AppContext.BaseDirectory).Parent!.Name,
            "net11.0",
            "Simulation.TestApplication.dll"
        );

    /// <summary>Runs a scenario in workers that all tests share, to warm them up only once.</summary>
    public static RunResult Run(string text)
    {
        LoadedScenario scenario = Lab.Load(
            new ScenarioSource
            {
                Path = "it.yaml",
                Text = text,
                ExtensionsRefused = null,
            }
        );
        Assert.Equal("", scenario.Problems(false));
        RunResult result = scenario.Runs[0].Run(new RunWishes())!;
        Assert.Empty(result.Offences);
        return result;
    }

    /// <summary>Returns a scenario with one instance and no workload.</summary>
    public static string Alone(string keys) =>
        $$"""
            scenario: v1
            name: it
            duration: 5s
            components:
              app: {kind: dotnet, app: {{App}}, {{keys}} }
            workload: []

            """;

    /// <summary>Returns a scenario in which clients use the register servers on two nodes.</summary>
    public static string Registers(string keys, string rest) =>
        $$"""
            scenario: v1
            name: it
            duration: 12s
            warmup: 1s
            topology: {regions: {lab: {nodes: [n1, n2]} } }
            components:
              db: {kind: sqlite}
              app: {kind: dotnet, app: {{App}}, {{Requests}}, {{keys}} }
            workload: [{name: users, clients: {lab: 2}, target: app, rate: 5/s, keys: {count: 2} }]
            {{rest}}

            """;
}
