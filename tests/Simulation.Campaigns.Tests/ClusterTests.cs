using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Npgsql;

namespace Simulation.Campaigns.Tests;

/// <summary>Tests that distributed sweeps record each trial exactly once despite process failures.</summary>
public sealed class ClusterTests : IDisposable
{
    private readonly Cluster _cluster = new();
    private readonly string _scenario;

    public ClusterTests() => _scenario = TinyScenario.In(_cluster.Folder);

    private string OutputFolder => Path.Combine(_cluster.Folder, "hurt");

    [SlowFact]
    public void Worker_and_coordinator_failures_neither_lose_nor_duplicate_results()
    {
        string file = Path.Combine(_cluster.Folder, "campaigns.db");

        RunWithFailures(file, Journal.In(_cluster.Folder).Recorded, () => { });
    }

    [SlowFact]
    public void Additional_database_outage_neither_loses_nor_duplicates_results()
    {
        using var server = PostgresServer.Create(Cluster.FreePort());

        RunWithFailures(server.Url, JournalOf(server).Recorded, () =>
        {
            server.Stop();
            Thread.Sleep(TimeSpan.FromSeconds(10));
            server.Start();
        });
    }

    [SlowFact]
    public void Standby_coordinator_takes_over_after_a_sweep_crash_and_a_database_outage()
    {
        using var server = PostgresServer.Create(Cluster.FreePort());
        (string at, string standBy) = (Cluster.FreeAddress(), Cluster.FreeAddress());
        SimlabProcess first = Sweep(BaselineSweep.Seeds, "--listen", at, "--store", server.Url);
        Cluster.WaitFor(() => Cluster.IsListening(at), "the sweep does not listen");
        _cluster.AddCoordinator(at, standBy, server.Url);
        _cluster.AddWorkers(1, at, standBy);
        Cluster.WaitFor(() => JournalOf(server).Recorded().Count > 5, "no result is recorded");

        first.Kill();
        server.Stop();
        Thread.Sleep(TimeSpan.FromSeconds(10));
        server.Start();
        SimlabProcess second = Sweep(BaselineSweep.Seeds, "--join", standBy, "--store", server.Url);
        _cluster.AddWorkers(1, standBy);

        AssertComplete(second);
    }

    [SlowFact]
    public void Trial_is_reassigned_after_three_workers_die()
    {
        TinyScenario.In(_cluster.Folder, duration: "600s", rate: "200/s");
        string at = Cluster.FreeAddress();
        SimlabProcess sweep = Sweep("1..1", "--listen", at);
        for (int lost = 0; lost < 3; lost++)
        {
            SimlabProcess worker = _cluster.AddWorkers(1, at)[0];
            Cluster.WaitFor(
                () => Journal.In(OutputFolder).Leases() > lost,
                "the worker does not get the trial"
            );
            worker.Kill();
        }

        _cluster.AddWorkers(1, at);
        (string stdout, _) = sweep.Finish();

        Assert.Contains("1 of 1 trials: ", stdout);
        Assert.Contains(" 0 unknown", stdout);
    }

    [SlowFact]
    public void Unreachable_store_is_reported()
    {
        SimlabProcess sweep = Sweep("1..2", "--store", $"postgres://lab@{Cluster.FreeAddress()}/lab");

        (_, int exit) = sweep.Finish();

        Assert.Equal(74, exit);
        Assert.Contains("cannot write to postgres://lab@127.0.0.1:", sweep.Stderr);
    }

    [SlowFact]
    public void Join_timeout_reports_the_number_of_members()
    {
        SimlabProcess sweep = Sweep(
            "1..2",
            "--listen",
            Cluster.FreeAddress(),
            "--min-members",
            "3",
            "--join-limit",
            "1s"
        );

        (_, int exit) = sweep.Finish();

        Assert.Equal(66, exit);
        Assert.Contains("1 of 3 members are in the cluster after 1 s", sweep.Stderr);
    }

    [SlowFact]
    public void Port_in_use_is_reported()
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        SimlabProcess sweep = Sweep("1..2", "--listen", other.LocalEndpoint.ToString()!);

        (_, int exit) = sweep.Finish();

        Assert.Equal(66, exit);
        Assert.Contains($"cannot listen on {other.LocalEndpoint}: ", sweep.Stderr);
    }

    [SlowFact]
    public void Worker_reports_a_failed_handshake_with_a_non_simlab_listener()
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        SimlabProcess worker = _cluster.Add(
            SimlabProcess.Start("worker", "--join", other.LocalEndpoint.ToString()!, "--join-limit", "2s")
        );

        (_, int exit) = worker.Finish();

        Assert.Equal(66, exit);
        Assert.Contains("the handshake with 127.0.0.1:", worker.Stderr);
    }

    [SlowFact]
    public void Worker_reports_that_no_coordinator_is_listening()
    {
        SimlabProcess worker = _cluster.Add(
            SimlabProcess.Start("worker", "--join", Cluster.FreeAddress(), "--join-limit", "3s")
        );

        (_, int exit) = worker.Finish();

        Assert.Equal(66, exit);
        Assert.Contains("no coordinator responded at 127.0.0.1:", worker.Stderr);
        Assert.Contains("nothing is listening on that port", worker.Stderr);
    }

    public void Dispose() => _cluster.Dispose();

    /// <summary>
    /// Runs 2,000 trials on three workers. Kills two workers, suspends the third for 30 seconds, restarts the
    /// coordinator and injects any extra fault. The results must match a fault-free sweep.
    /// </summary>
    private void RunWithFailures(string store, Func<IReadOnlyList<int>> recorded, Action more)
    {
        string at = Cluster.FreeAddress();
        SimlabProcess first = Sweep(
            BaselineSweep.Seeds,
            "--listen",
            at,
            "--store",
            store,
            "--min-members",
            "4",
            "--join-limit",
            "5m"
        );
        SimlabProcess[] workers = _cluster.AddWorkers(3, at);
        Cluster.WaitFor(() => recorded().Count > 20, "no result is recorded");

        workers[0].Kill();
        workers[1].Stop();
        var frozen = Stopwatch.StartNew();
        first.Kill();
        SimlabProcess second = Sweep(BaselineSweep.Seeds, "--listen", at, "--store", store);
        Cluster.WaitFor(() => second.Stderr.Contains("resuming: "), "the campaign does not go on");
        more();
        int before = recorded().Count;
        Cluster.WaitFor(() => recorded().Count > before, "the worker that is left does not go on");

        // With no workers left, the campaign is still unfinished when the suspended one resumes, on any
        // machine.
        workers[2].Kill();
        TimeSpan left = TimeSpan.FromSeconds(30) - frozen.Elapsed;
        Thread.Sleep(left > TimeSpan.Zero ? left : TimeSpan.Zero);
        workers[1].Continue();
        _cluster.Add(SimlabProcess.Start("worker", "--jobs", "1", "--join", at));

        AssertComplete(second);
        Assert.Equal(Enumerable.Range(0, BaselineSweep.Trials), recorded().Order());
    }

    private SimlabProcess Sweep(string seeds, params string[] more) =>
        _cluster.Add(SimlabProcess.Sweep(_scenario, seeds, OutputFolder, ["--only-coordinate", .. more]));

    private void AssertComplete(SimlabProcess sweep)
    {
        (_, int exit) = sweep.Finish();
        Assert.True(exit == 1, $"exit {exit}: {sweep.Stderr}");
        Assert.Contains("resuming: ", sweep.Stderr);
        Assert.DoesNotContain("the sweep is incomplete", sweep.Stderr);
        Assert.Equal(BaselineSweep.Table(), SweepTable.Of(OutputFolder));
    }

    private static Journal JournalOf(PostgresServer server) =>
        new(() => new NpgsqlConnection(server.ConnectionString + ";Pooling=false"));
}
