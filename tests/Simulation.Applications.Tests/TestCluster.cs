using Simulation.Applications.Processes;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;

namespace Simulation.Applications.Tests;

/// <summary>A world with the nodes <c>a</c> and <c>b</c>. It can be used only inside a <see cref="Worker"/>.</summary>
internal sealed class TestCluster : IDisposable
{
    public TestCluster(ulong seed = 1)
    {
        World = Simulator.Current.CreateWorld(seed);
        Host = ApplicationHost.Of(World);
        A = World.Topology.AddNode("a", new Place("cloud", "region", "zone"));
        B = World.Topology.AddNode("b", new Place("cloud", "region", "zone"));
    }

    /// <summary>The path of the console application in <c>tests/Fixtures</c>.</summary>
    public static string ConformancePath { get; } = Path.Combine(AppContext.BaseDirectory, "Conformance.dll");

    public World World { get; }

    public ApplicationHost Host { get; }

    public Node A { get; }

    public Node B { get; }

    /// <summary>The log, with the node and the whole simulated seconds before each line.</summary>
    public string[] Log =>
        [.. Host.Log.Select(line => $"{line.Node} {(long)line.Time.TotalSeconds} {line.Text}")];

    public static ApplicationOptions Conformance(params string[] arguments) =>
        ApplicationOptions.ForAssembly(ConformancePath, arguments);

    public ProcessRef Start(Node node, ApplicationOptions options) =>
        Host.Deploy(node, $"app{World.Processes.Count}@{node.Name}", options);

    public ProcessRef Start(Node node, Func<Task> body) => Start(node, ApplicationOptions.ForDelegate(body));

    public void RunUntil(int seconds) => World.RunUntil(SimTime.Zero + seconds.Seconds);

    /// <summary>Returns the standard output and the exit code of a node's process, as a real one would have them.</summary>
    public string OutcomeOf(Node node)
    {
        IEnumerable<string> lines = Host
            .Log.Where(line => line.Node == node.Name && !line.IsError)
            .Select(line => line.Text + "\n");
        ApplicationExit? exit = Host.Exits.SingleOrDefault(other => other.Node == node.Name);
        return string.Concat(lines)
            + (
                exit is null ? $"still running: {string.Join("; ", Host.DescribeThreads())}"
                : exit.UnhandledException?.Contains("planted", StringComparison.Ordinal) == false
                    ? exit.UnhandledException
                : $"exit code {exit.ExitCode}"
            );
    }

    /// <summary>Separates the two nodes from now on, for a duration.</summary>
    public void Partition(SimDuration duration) =>
        ScheduledFault.Schedule(
            World,
            new PlannedFault(
                "partition",
                Kernel.Faults.Partition.Kind,
                new PartitionOptions
                {
                    Groups =
                    [
                        ["a"],
                        ["b"],
                    ],
                },
                World.Loop.Now,
                duration,
                null,
                default
            )
        );

    public void Dispose() => World.Dispose();
}
