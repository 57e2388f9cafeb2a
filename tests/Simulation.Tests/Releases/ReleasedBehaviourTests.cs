using System.Diagnostics;
using Simulation.Cli.Levels;
using Simulation.Reports;
using Simulation.Scenarios.Loading;
using Simulation.Testing;
using Simulation.Tests.Cli;
using Site = Simulation.Tests.Guards.Site;

namespace Simulation.Tests.Releases;

/// <summary>Inputs for release f0f00816 give the results that its executable gave.</summary>
[Landing]
public sealed class ReleasedBehaviourTests
{
    private static readonly string Folder = Path.Combine(Release.Folder, "of-f0f00816");

    [SlowFact]
    public void A_mesh_without_a_product_applies_extra_retries()
    {
        LoadResult loaded = new ScenarioVersion(
            File.ReadAllText(Path.Combine(Folder, "mesh-more.yaml"))
        ).Load();

        Assert.Empty(loaded.Problems);
        Assert.All(loaded.Cells, cell => TestScenario.AssertHeld(TestScenario.RunWithNamedModels(cell)));
    }

    // The first two designs expect to lose writes.
    [SlowFact]
    public void The_replication_parameter_applies_to_every_outbox_design() =>
        Assert.Equal(
            [ExitCode.Failed, ExitCode.Failed, ExitCode.Held],
            TestScenario
                .LoadFile("orders-outbox-kafka.yaml", "replication=semi-sync")
                .Select(cell => Verdicts.Exit([TestScenario.RunWithNamedModels(cell)]))
        );

    [SlowFact]
    public void The_latency_limit_method_measures_the_released_points()
    {
        using Site site = new();

        var result = InProcessCli.Run(
            "",
            [
                .. "bench models --method latency-limit --model linearizable --quick --out".Split(' '),
                site.PathOf("out"),
            ]
        );

        Assert.True(result.Exit == 0, result.Error);
        Assert.Equal(
            PointsIn(Path.Combine(Folder, "linearizable-points.csv")),
            PointsIn(site.PathOf("out/points.csv"))
        );

        // Latency and traffic under faults or overload depend on details of the model, and are not compared.
        static IEnumerable<string> PointsIn(string file) =>
            from line in File.ReadLines(file)
            let fields = line.Split(',')
            select fields[5] == "none" && fields[8] == "1" ? line : string.Join(',', fields[..9]);
    }

    // The rows are from results/throughput/capacity.csv of release 34a67d38.
    [SlowFact]
    public void The_default_method_charges_messages()
    {
        using Site site = new();

        var result = InProcessCli.Run(
            "",
            [.. "bench models --model serializable --quick --out".Split(' '), site.PathOf("out")]
        );

        Assert.True(result.Exit == 0, result.Error);
        Assert.Equal(
            ["isolation,serializable,1,3,95,1,1,228", "isolation,serializable,3,3,95,1,1,238"],
            File.ReadLines(site.PathOf("out/capacity.csv")).Skip(1)
        );
    }

    [Fact]
    public void The_latency_limit_method_has_every_released_combination() =>
        Assert.Equal(
            File.ReadLines(Path.Combine(Folder, "combinations.csv")).Skip(1),
            from level in LatencyLimitSearch.Levels
            from setup in LatencyLimitSearch.SetupsOf(level, isQuick: false)
            select $"{setup.Model},{setup.Regions},{setup.Replicas},{setup.ReadPercent}"
        );

    [Theory]
    [InlineData("--model", "quorum")]
    [InlineData("--seeds", "2")]
    [InlineData("--topology", "-")]
    public void The_latency_limit_method_refuses_what_it_would_ignore(string flag, string value)
    {
        var result = InProcessCli.Run("", "bench", "models", "--method=latency-limit", flag, value);

        Assert.Equal((int)ExitCode.WrongCommand, result.Exit);
        Assert.Contains("needs --method queue-length", result.Error, StringComparison.Ordinal);
    }

    [SlowFact]
    public async Task A_compiled_program_finds_assemblies_that_its_dependency_file_lacks()
    {
        using Site site = new();
        string tool = Path.GetDirectoryName(SimlabProgram.Assembly)!;
        foreach (
            string file in Directory.GetFiles(tool, "*.dll").Concat(Directory.GetFiles(Folder, "Runner.*"))
        )
        {
            File.Copy(file, site.PathOf(Path.GetFileName(file)));
        }

        File.Copy(Path.Combine(tool, "simlab.runtimeconfig.json"), site.PathOf("Runner.runtimeconfig.json"));
        using Process process = Process.Start(
            new ProcessStartInfo("dotnet", [site.PathOf("Runner.dll")])
            {
                UseShellExecute = false,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;

        Assert.Equal((0, "runner 0 Held"), await Site.FinishAsync(process));
    }
}
