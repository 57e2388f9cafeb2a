namespace Simulation.Applications.Tests;

/// <summary>Runs one program for real and in the simulation, so that simlab does not invent behaviour.</summary>
public sealed class ConformanceTests
{
    [SlowTheory]
    [InlineData("sockets", 22)]
    [InlineData("threads", 15)]
    [InlineData("statics", 8)]
    [InlineData("foreground-thread", 3)]
    [InlineData("exit", 1)]
    [InlineData("unhandled", 0)]
    [InlineData("fail-fast", 0)]
    public void Simulation_gives_the_output_and_exit_code_of_a_real_process(string suite, int lineCount)
    {
        Requirement.Linux("the real system as its reference");
        string real = RealProcess.Run(TestCluster.ConformancePath, suite).ToString();
        Assert.Equal(lineCount, real.Count(letter => letter == '\n'));

        foreach (int seed in (int[])[1, 2, 3])
        {
            string simulated = Worker.Shared.Run(static request => Simulate(request), $"{suite} {seed}");

            // Two nodes run the program at the same time.
            Assert.Equal($"{real}\n{real}".Split('\n'), simulated.Split('\n'));
        }
    }

    [SlowTheory]
    [InlineData("sockets")]
    [InlineData("threads")]
    public void A_seed_has_the_same_fingerprint_in_a_new_process_and_a_used_one(string suite)
    {
        Func<string, string> fingerprint = static name =>
        {
            using var cluster = new TestCluster(seed: 7);
            cluster.Start(cluster.A, TestCluster.Conformance(name));
            cluster.RunUntil(60);
            return $"{cluster.World.Trace.Fingerprint} {cluster.Host.Exits.Single()}";
        };
        using var fresh = new Worker();
        Worker.Shared.Run(static request => Simulate(request), $"{suite} 4");

        Assert.Equal(fresh.Run(fingerprint, suite), Worker.Shared.Run(fingerprint, suite));
    }

    [SlowFact]
    public void Simulated_sockets_open_no_socket_of_the_operating_system()
    {
        Requirement.Linux("/proc");
        Worker.Shared.Run(static () =>
        {
            int before = CountRealSockets();
            using var cluster = new TestCluster();
            cluster.Start(cluster.A, TestCluster.Conformance("sockets"));
            int mostOpen = 0;
            cluster.World.Boot();
            cluster.World.Loop.RunUntil(() =>
            {
                Assert.Equal(before, CountRealSockets());
                mostOpen = Math.Max(mostOpen, cluster.Host.Network.Sockets.Count);
                return cluster.Host.Exits.Count > 0;
            });
            Assert.InRange(mostOpen, 3, int.MaxValue);
        });
    }

    private static int CountRealSockets() =>
        new DirectoryInfo("/proc/self/fd")
            .EnumerateFileSystemInfos()
            .Count(descriptor =>
                descriptor.LinkTarget?.StartsWith("socket:", StringComparison.Ordinal) == true
            );

    /// <summary>Runs the suite and the seed that a request names on both nodes, and returns their outputs.</summary>
    private static string Simulate(string request)
    {
        string[] parts = request.Split(' ');
        using var cluster = new TestCluster(ulong.Parse(parts[1]));
        cluster.Start(cluster.A, TestCluster.Conformance(parts[0]));
        cluster.Start(cluster.B, TestCluster.Conformance(parts[0]));
        cluster.RunUntil(60);
        Assert.Empty(cluster.Host.UnsupportedApis);
        return $"{cluster.OutcomeOf(cluster.A)}\n{cluster.OutcomeOf(cluster.B)}";
    }
}
