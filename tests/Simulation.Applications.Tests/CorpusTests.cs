using System.Diagnostics;
using System.Text;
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
    /// <summary>The number of nodes and the seed of each round. Only the two warm ones must have the same trace.</summary>
    private static readonly (int Nodes, int Seed)[] Rounds = [(1, 1), (2, 2), (2, 2)];

    [SlowTheory]
    [RealTime]
    [InlineData("Framework", 80)]
    [InlineData("Packages", 28)]
    public void Programs_behave_as_real_processes_do(string project, int countMin) =>
        Compare(Build(project, "Release"), countMin, Rounds);

    [SlowFact]
    [RealTime]
    public void Programs_without_async_state_machines_behave_as_real_processes_do() =>
        Compare(Build("Framework", "RuntimeAsync"), countMin: 80, Rounds[1..2]);

    private static void Compare(string app, int countMin, (int Nodes, int Seed)[] rounds)
    {
        Requirement.Linux("the real system as its reference");
        string[] programs = RealProcess
            .Run(app, "--list")
            .Output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        Assert.InRange(programs.Length, countMin, int.MaxValue);
        string filter = Environment.GetEnvironmentVariable("SIMLAB_PROGRAMS") ?? "";
        (string Name, string Outcome)[] expected =
        [
            .. from name in programs
            where name.Contains(filter, StringComparison.Ordinal)
            select (name, RealProcess.Run(app, name).ToString()),
        ];

        Assert.SkipWhen(expected.Length == 0, "SIMLAB_PROGRAMS selects no program of this project.");
        using var worker = new Worker();
        var report = new StringBuilder();
        Dictionary<string, string> fingerprints = [];
        foreach ((int nodes, int seed) in rounds)
        {
            foreach ((string name, string real) in expected)
            {
                string run = $"{name} {nodes} {seed}";
                string[] reply = worker
                    .Run(static request => Simulate(request), $"{run} {app}")
                    .Split('\n', 2);
                if (reply[1] != string.Join('\n', Enumerable.Repeat(real, nodes)))
                {
                    report.Append(
                        $"== {name} on {nodes} nodes with seed {seed}:\n{reply[1]}\n-- for real:\n{real}\n"
                    );
                }

                if (!fingerprints.TryAdd(run, reply[0]) && fingerprints[run] != reply[0])
                {
                    report.Append($"== {name} did not repeat\n");
                }
            }
        }

        Assert.True(report.Length == 0, report.ToString());
    }

    /// <summary>Returns the fingerprint of a run, and then the outcome on each node.</summary>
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
                    Preemption = 5.Milliseconds,
                }
            );
        }

        cluster.RunUntil(120);
        Assert.Null(cluster.Host.IsolationProblem);
        return string.Join(
            '\n',
            nodes.Select(cluster.OutcomeOf).Prepend($"{cluster.World.Trace.Fingerprint}")
        );
    }

    /// <summary>Builds a project, and returns the path of its assembly. The corpus's library counts as a package.</summary>
    private static string Build(string project, string configuration)
    {
        string folder = Path.GetFullPath(
            Path.Combine(AppContext.BaseDirectory, "../../../../Fixtures/Corpus", project)
        );
        RealProcess build = RealProcess.Run(
            new ProcessStartInfo(
                "dotnet",
                ["build", folder, "-c", configuration, "--nologo", "-v", "quiet", "-nodeReuse:false"]
            )
        );
        Assert.True(build.ExitCode == 0, build.Output);

        string app = Path.Combine(folder, "bin", configuration, "net11.0", project + ".dll");
        JsonNode dependencies = JsonNode.Parse(File.ReadAllText(ApplicationFiles.DependenciesPath(app)))!;
        dependencies["libraries"]!["Corpus.Library/1.0.0"]?["type"] = "package";
        File.WriteAllText(ApplicationFiles.DependenciesPath(app), dependencies.ToJsonString());
        return app;
    }
}
