using System.Diagnostics;
using System.Text.Json.Nodes;
using Simulation.Applications.Processes;
using Simulation.Applications.Storage;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Runtime;

namespace Simulation.Applications.Tests;

/// <summary>
/// Runs the programs in <c>tests/Fixtures/Corpus</c> for real and in the simulation. <c>SIMLAB_PROGRAMS</c> selects
/// those whose names contain its value.
/// </summary>
public sealed class CorpusTests
{
    private static readonly Lazy<string> BuiltCorpus = new(Build);

    /// <summary>The number of nodes and the seed of each round. The first round meets no warm code.</summary>
    private static readonly (int Nodes, int Seed)[] Rounds = [(2, 1), (1, 2), (2, 3)];

    [SlowTheory]
    [InlineData("Framework", 80)]
    [InlineData("Packages", 28)]
    public void Programs_behave_as_real_processes_do(string project, int countMin) =>
        Compare(DotnetInstallation.Current, project, countMin, Rounds);

    [SlowFact]
    public void Programs_behave_as_real_processes_do_on_the_newest_runtime()
    {
        Requirement.Linux("its runtime pack");
        Compare(RuntimePacks.Install("11.0.0"), "Framework", countMin: 80, Rounds[..1]);
    }

    private static void Compare(
        DotnetInstallation runtime,
        string project,
        int countMin,
        (int Nodes, int Seed)[] rounds
    )
    {
        Requirement.Linux("the real system as its reference");
        string app = Path.Combine(BuiltCorpus.Value, project, "bin", "Release", "net10.0", project + ".dll");
        string[] programs = RealProcess
            .Run(runtime, app, "--list")
            .Output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        Assert.InRange(programs.Length, countMin, int.MaxValue);
        string filter = Environment.GetEnvironmentVariable("SIMLAB_PROGRAMS") ?? "";
        (string Name, string Outcome)[] expected =
        [
            .. from name in programs
            where name.Contains(filter, StringComparison.Ordinal)
            select (name, RealProcess.Run(runtime, app, name).ToString()),
        ];

        using var worker = new Worker(runtime);
        IEnumerable<string> differences =
            from round in rounds
            from program in expected
            let real = string.Join('\n', Enumerable.Repeat(program.Outcome, round.Nodes))
            let simulated = worker.Run(
                static request => Simulate(request),
                $"{program.Name} {round.Nodes} {round.Seed} {app}"
            )
            where simulated != real
            select $"== {program.Name} on {round.Nodes} nodes with seed {round.Seed}:\n{simulated}\n-- for real:\n{program.Outcome}\n";
        string report = string.Concat(differences);
        Assert.True(report.Length == 0, report);
    }

    private static string Simulate(string request)
    {
        string[] parts = request.Split(' ', 4);
        using var cluster = new TestCluster(ulong.Parse(parts[2]));
        var folders = new NodeFolders(cluster.World);
        Node[] nodes = [.. new[] { cluster.A, cluster.B }.Take(int.Parse(parts[1]))];
        foreach (Node node in nodes)
        {
            cluster.Start(
                node,
                ApplicationOptions.ForAssembly(parts[3], [parts[0]]) with
                {
                    HomeDirectory = folders.Of(node),
                    WorkingDirectory = folders.Of(node),
                    Preemption = 1.Milliseconds,
                }
            );
        }

        cluster.RunUntil(120);
        return cluster.Host.IsolationProblem ?? string.Join('\n', nodes.Select(cluster.OutcomeOf));
    }

    /// <summary>Builds the corpus, and returns its folder. Its library then counts as a package.</summary>
    private static string Build()
    {
        string folder = Path.GetFullPath(
            Path.Combine(AppContext.BaseDirectory, "../../../../Fixtures/Corpus")
        );
        RealProcess build = RealProcess.Run(
            new ProcessStartInfo(
                "dotnet",
                ["build", folder, "-c", "Release", "--nologo", "-v", "quiet", "-nodeReuse:false"]
            )
        );
        Assert.True(build.ExitCode == 0, build.Output);

        string path = Path.Combine(folder, "Framework", "bin", "Release", "net10.0", "Framework.deps.json");
        JsonNode dependencies = JsonNode.Parse(File.ReadAllText(path))!;
        dependencies["libraries"]!["Corpus.Library/1.0.0"]!["type"] = "package";
        File.WriteAllText(path, dependencies.ToJsonString());
        return folder;
    }
}
