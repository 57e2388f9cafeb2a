using Simulation.Testing;

namespace Simulation.Campaigns.Tests;

/// <summary>Tests that rejected sweeps and workers report the cause and a remedy.</summary>
public sealed class RefusalTests : IDisposable
{
    private readonly Cluster _cluster = new();
    private readonly string _scenario;

    public RefusalTests() => _scenario = TinyScenario.In(_cluster.Folder);

    [SlowTheory]
    [InlineData(
        "one secret of a test",
        "another secret of it",
        "different secret or certificate",
        "is missing or differs"
    )]
    [InlineData("one secret of a test", null, "different secret", "missing or differs")]
    [InlineData(null, "one secret of a test", "different secret", "missing or differs")]
    public void Secret_mismatch_is_rejected_immediately_and_reported_on_both_sides(
        string? sweepSecret,
        string? workerSecret,
        string workerMessage,
        string sweepMessage
    )
    {
        string at = Cluster.FreeAddress();
        SimlabProcess sweep = Sweep(
            "1..5",
            ["--only-coordinate", "--listen", at, .. Tls("sweep", sweepSecret)]
        );
        SimlabProcess worker = _cluster.Add(
            SimlabProcess.Start([
                "worker",
                "--join",
                at,
                "--join-limit",
                "10m",
                .. Tls("worker", workerSecret),
            ])
        );

        (_, int exit) = worker.Finish();

        Assert.Equal(66, exit);
        Assert.Contains(workerMessage, worker.Stderr);
        Cluster.WaitFor(() => sweep.Stderr.Contains(sweepMessage), "the sweep does not say who may not join");
        Assert.Contains("refused a connection from 127.0.0.1: ", sweep.Stderr);
    }

    [SlowFact]
    public void Worker_with_the_right_secret_joins()
    {
        string at = Cluster.FreeAddress();
        string[] tls = Tls("both", "one secret of a test");
        SimlabProcess sweep = Sweep("1..5", ["--only-coordinate", "--listen", at, .. tls]);
        _cluster.Add(SimlabProcess.Start(["worker", "--join", at, .. tls]));

        (string stdout, int exit) = sweep.Finish();

        Assert.Equal(0, exit);
        Assert.Contains("5 of 5 trials: 5 passed, 0 failed, 0 unknown", stdout);
    }

    [SlowFact]
    public void Coordinator_with_the_right_secret_joins()
    {
        string at = Cluster.FreeAddress();
        string[] tls = Tls("both", "one secret of a test");
        SimlabProcess sweep = Sweep("1..5", ["--min-members", "2", "--listen", at, .. tls]);
        string store = Path.Combine(_cluster.Folder, "other.db");
        SimlabProcess other = _cluster.Add(
            SimlabProcess.Start(["coordinator", "--join", at, "--store", store, .. tls])
        );

        (string stdout, int exit) = sweep.Finish();

        Assert.True(exit == 0, sweep.Stderr);
        Assert.Contains("5 of 5 trials: 5 passed, 0 failed, 0 unknown", stdout);
        Assert.Contains($"joined {at}", other.Stderr);
    }

    [SlowFact]
    public void Different_certificate_from_the_same_issuer_is_rejected()
    {
        string at = Cluster.FreeAddress();
        TestCertificateAuthority authority = new();
        string[] tls = Tls("sweep", authority.Sign("sweep"));
        SimlabProcess sweep = Sweep("1..5", ["--only-coordinate", "--listen", at, .. tls]);
        SimlabProcess stranger = Worker(at, "printer", authority);

        Assert.Equal(66, stranger.Finish().Exit);
        Assert.Contains("different secret or certificate", stranger.Stderr);

        _cluster.Add(SimlabProcess.Start(["worker", "--join", at, .. tls]));

        Assert.Equal(0, sweep.Finish().Exit);
    }

    /// <summary>
    /// The offsets corrupt the SQLite header, the schema page and the data pages, respectively.
    /// </summary>
    [SlowTheory]
    [InlineData(0, "--restart")]
    [InlineData(100, "--restart")]
    [InlineData(4_096, "--restart")]
    [InlineData(4_096)]
    public void Corrupt_store_is_reported_with_a_remedy_and_left_unchanged(int from, params string[] more)
    {
        string store = Path.Combine(_cluster.Folder, "campaigns.db");
        byte[] bytes = File.ReadAllBytes(
            Repository.PathOf("tests", "data", "campaigns", "swept-by-9ca0a2c.db")
        );
        bytes.AsSpan(from).Fill((byte)'x');
        File.WriteAllBytes(store, bytes);
        SimlabProcess sweep = Sweep("1..2", ["--store", store, .. more]);

        (_, int exit) = sweep.Finish();

        Assert.Equal(74, exit);
        Assert.Contains($"{store}: ", sweep.Stderr);
        Assert.Contains("the file is corrupt or is not a simlab database (SQLite Error ", sweep.Stderr);
        Assert.Contains($"run the same command again: mv {store} {store}.damaged", sweep.Stderr);
        Assert.Equal(bytes, File.ReadAllBytes(store));
    }

    [SlowFact]
    public void Stopped_sweep_reports_its_exit_code_in_JSON_output()
    {
        SimlabProcess sweep = Sweep("1..100000", "--time-limit", "1s", "-o", "json");

        (string stdout, int exit) = sweep.Finish();

        Assert.Contains($"\"exit\":{exit},", stdout);

        // Delete the first sweep's results, so that any recorded result belongs to the second sweep.
        string folder = Path.Combine(_cluster.Folder, "out");
        Directory.Delete(folder, recursive: true);
        SimlabProcess interrupted = Sweep("1..100001", "-o", "json");
        Cluster.WaitFor(() => Journal.In(folder).Recorded().Count > 0, "no result is recorded");
        interrupted.Signal("TERM");
        (stdout, exit) = interrupted.Finish();

        Assert.Equal(130, exit);
        Assert.Contains("\"exit\":130,", stdout);
    }

    [SlowFact]
    public void Database_without_TLS_is_rejected_if_sslmode_requires_it()
    {
        using var server = PostgresServer.Create(Cluster.FreePort());

        SimlabProcess plain = Sweep("1..2", "--store", server.Url + "?sslmode=disable");
        SimlabProcess safe = Sweep("1..2", "--store", server.Url + "?sslmode=require");

        Assert.Equal(0, plain.Finish().Exit);
        Assert.Equal(74, safe.Finish().Exit);
        Assert.Contains("SSL", safe.Stderr);
    }

    public void Dispose() => _cluster.Dispose();

    private SimlabProcess Sweep(string seeds, params string[] more) =>
        _cluster.Add(SimlabProcess.Sweep(_scenario, seeds, Path.Combine(_cluster.Folder, "out"), more));

    private SimlabProcess Worker(string at, string name, TestCertificateAuthority authority) =>
        _cluster.Add(SimlabProcess.Start(["worker", "--join", at, .. Tls(name, authority.Sign(name))]));

    private string[] Tls(string name, string? secret)
    {
        if (secret is null)
        {
            return [];
        }

        string path = Path.Combine(_cluster.Folder, name);
        File.WriteAllText(path, secret);
        return ["--tls", path];
    }
}
