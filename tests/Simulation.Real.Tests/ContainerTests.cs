using System.Net;
using Simulation.Real.Adapters;
using Simulation.Real.Targets;

namespace Simulation.Real.Tests;

/// <summary>Tests container nodes against <see cref="FakeDocker"/>.</summary>
public sealed class ContainerTests
{
    private const string Scenario = """
        scenario: v1
        name: contained
        duration: 4s
        topology: {regions: {here: {nodes: [n1]}}}
        components: {db: {kind: kv-store, protocol: raft, runs-on: [n1]}}
        workload: [{name: users, kind: set, target: db, clients: {here: 2}, rate: 50/s, keys: {count: 3}}]
        faults:
          - {id: still, at: 1s, for: 300ms, inject: pause, nodes: [n1]}
          - {id: kill, at: 2s, inject: crash, nodes: [n1]}
        expect: [{that: lost_writes == 0}, {that: availability > 10%}, {that: availability < 90%}]
        real: {db: {speaks: redis, nodes: {n1: {container: cache}}}}
        """;

    [SlowTheory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Container_is_restored_after_pause_and_kill_faults(bool isLabKilled)
    {
        using TestFolder folder = new(hasPrograms: true);
        int port = FreePort.Find();
        using FakeDocker engine = new(folder, port);
        engine.RunCommand("start");

        using RealRunProcess lab = RealRunProcess.Start(
            isLabKilled ? Scenario.MustReplace("container:", "compose:") : Scenario,
            folder
        );
        if (isLabKilled)
        {
            Assert.True(SpinWait.SpinUntil(() => engine.Changes.Contains("kill"), TimeSpan.FromMinutes(1)));
            lab.Kill();
        }

        // The guard process shares simlab's standard error, so this also waits for the guard.
        RealReport report = lab.Finish();

        Assert.Empty(isLabKilled ? [] : report.FailedExpectations);
        Assert.Equal(["start", "pause", "unpause", "kill", "start"], engine.Changes);
        using RedisConnection owner = await RedisConnection.Open(
            new IPEndPoint(IPAddress.Loopback, port),
            TestContext.Current.CancellationToken
        );
        Assert.Equal(0, (await owner.SendCommand("DBSIZE")).Value.AsNumber);
    }

    [SlowTheory]
    [InlineData("simlab_allowed", "team", "--label simlab_allowed=yes", 2)]
    [InlineData("false", "true", "without --rm", 2)]
    [InlineData("unix:///stand-in.sock", "ssh://me@engine.localhost", "--allow-remote engine.localhost", 1)]
    public void Rejected_container_receives_no_connections(
        string original,
        string replacement,
        string advice,
        int calls
    )
    {
        using TestFolder folder = new(hasPrograms: true);
        using CountingListener listener = new();
        using FakeDocker engine = new(folder, listener.Port, script =>
            script.MustReplace(original, replacement)
        );

        using RealRunProcess lab = RealRunProcess.Start(Scenario, folder);
        RealReport report = lab.Finish();

        Assert.Contains("scenario.yaml:11:", report.Stderr);
        Assert.Contains(advice, report.Stderr);
        Assert.Equal((65, calls, 0), (report.Exit, engine.Calls.Length, listener.Count));
    }
}
