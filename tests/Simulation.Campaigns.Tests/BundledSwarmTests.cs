using Simulation.Testing;

namespace Simulation.Campaigns.Tests;

/// <summary>Sweeps the bundled swarm scenarios, and shrinks a bundled failure.</summary>
public sealed class BundledSwarmTests : IDisposable
{
    private const string Queues = "swarm-of-queues";

    private readonly Cluster _cluster = new();

    public static TheoryData<string> Swarms =>
        [
            .. Directory
                .GetFiles(Repository.PathOf("scenarios"), "swarm*.yaml")
                .Select(file => Path.GetFileNameWithoutExtension(file))
                .Order(StringComparer.Ordinal),
        ];

    [SlowTheory]
    [Generator]
    [MemberData(nameof(Swarms))]
    public void A_bundled_swarm_passes(string name)
    {
        int[] seeds = TestScale.Seeds(name == "swarm" ? 10 : 5);
        string[] design = name == Queues ? ["--set", "mode=quorum-queue"] : [];

        AssertExit(0, Sweep(name, $"{seeds[0]}..{seeds[^1]}", design));
    }

    /// <summary>Seed 3 cuts the power of a classic queue, which confirms messages before it syncs them.</summary>
    [SlowFact]
    public void A_classic_queue_fails_in_a_power_failure() =>
        AssertExit(1, Sweep(Queues, "3..3", "--set", "mode=classic-queue"));

    [SlowFact]
    public void A_shrunk_scenario_still_fails()
    {
        string scenario = Repository.PathOf("scenarios", "negative", "raft-local-reads.yaml");
        string shrunk = Path.Combine(_cluster.Folder, "shrunk.yaml");

        AssertExit(0, SimlabProcess.Start("shrink", scenario, "--seed", "20", "--file", shrunk));

        AssertExit(1, SimlabProcess.Start("run", shrunk, "--out", _cluster.Folder));
    }

    public void Dispose() => _cluster.Dispose();

    private SimlabProcess Sweep(string name, string seeds, params string[] more) =>
        SimlabProcess.Sweep(Repository.PathOf("scenarios", name + ".yaml"), seeds, _cluster.Folder, more);

    private void AssertExit(int expected, SimlabProcess process)
    {
        (string stdout, int exit) = _cluster.Add(process).Finish();
        Assert.True(exit == expected, $"exit {exit}: {stdout}\n{process.Stderr}");
    }
}
