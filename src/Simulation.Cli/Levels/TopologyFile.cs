using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Reports;
using Simulation.Scenarios.Yaml;

namespace Simulation.Cli.Levels;

/// <summary>Reads the topology of a scenario, or of a file that has only a topology.</summary>
internal sealed class TopologyFile(ILaboratory laboratory, Shell shell)
{
    private const string Example = "topology: {regions: {us: {zones: [a, b, c]}, eu: {zones: [a, b, c]}}}";

    private const string OneRegion = """
        topology:
          regions: {eu: {zones: [a, b, c]}}
          links:
            - {within: [eu], latency: {p50: 500us, p99: 1ms}}
            - {within: [a, b, c], latency: {p50: 200us, p99: 400us}}
        """;

    private const string ThreeClouds = """
        topology:
          regions:
            us-east: {cloud: aws, zones: [a, b, c]}
            us-west: {cloud: gcp, zones: [a, b, c]}
            europe: {cloud: azure, zones: [a, b, c]}
          links:
            - {within: [aws, gcp, azure], latency: {p50: 500us, p99: 1ms}}
            - {between: [aws, gcp], latency: {p50: 30ms, p99: 33ms}}
            - {between: [aws, azure], latency: {p50: 40ms, p99: 44ms}}
            - {between: [gcp, azure], latency: {p50: 65ms, p99: 72ms}}
        """;

    /// <summary>Returns the topologies of the published tables.</summary>
    public LevelTopology[] BuiltIn() =>
        [
            Read(new ScenarioSource { Path = "One region", Text = OneRegion }),
            Read(new ScenarioSource { Path = "Three clouds", Text = ThreeClouds }),
        ];

    /// <summary>Loads and validates a file.</summary>
    /// <exception cref="CommandFailure">The file is invalid or has no topology.</exception>
    public LevelTopology Read(ScenarioSource source)
    {
        string? text = source.Text ?? new ScenarioFileReader(null).ReadArgument(source.Path);
        var root = YamlReader.Read(source.Path, text ?? "", new ProblemList()) as YamlMap;
        CommandFailure NoTopology() =>
            new(ExitCode.WrongInput, $"'{source.Path}' has no 'topology' with 'regions'; write {Example}");
        if (root is not null && !root.Keys.Any(key => key is "topology" or "include" or "designs"))
        {
            throw NoTopology();
        }

        LoadedScenario loaded = laboratory.Load(
            root is null || root.Keys.Any(key => key is "components" or "designs" or "workload")
                ? source with
                {
                    Text = text,
                }
                : Complete(source, text!)
        );
        if (loaded.ProblemCount > 0)
        {
            loaded.PrintProblems(shell);
            throw new CommandFailure(ExitCode.WrongInput, $"cannot read the topology of '{source.Path}'");
        }

        PlannedRun first = loaded.Runs[0];
        if (first.Scenario!.Options.Topology.Regions.Count == 0)
        {
            throw NoTopology();
        }

        if (loaded.Runs.DistinctBy(TopologyTextOf, StringComparer.Ordinal).Skip(1).Any())
        {
            shell.Say($"warning: the scenario has several topologies; measuring that of {first.Label}");
        }

        return LevelTopology.Of(source.Path, first.Scenario) with
        {
            Text = root!.Entries is [{ Key.Text: "topology" }]
                ? text!.ReplaceLineEndings("\n")
                : TopologyTextOf(first),
        };
    }

    private static string TopologyTextOf(PlannedRun run) =>
        ScenarioDocument.Parse(run.Resolved).Find("topology") is { } node
            ? ResolvedYamlWriter.Write(node)
            : "";

    /// <summary>Returns a scenario that includes the file, so that errors keep the file's line numbers.</summary>
    private static ScenarioSource Complete(ScenarioSource source, string text) =>
        source with
        {
            Path = "--topology",
            Text =
                "{scenario: v1, name: levels, duration: 1s, components: {}, workload: [], "
                + $"include: [{ScenarioDocument.Quote(source.Path)}]}}",
            Tables = [new(source.Path, text)],
        };
}
