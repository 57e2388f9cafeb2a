using System.Diagnostics;
using Simulation.Reports;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using Simulation.Tests.Guards;
using static Simulation.Tests.Applications.ApplicationScenarios;

namespace Simulation.Tests.Applications;

/// <summary>Runs applications in worker processes.</summary>
public sealed class ApplicationRunTests : IDisposable
{
    private const string Shared = "env: {Database: '{db}'}";
    private const string Linearizable = "expect: [{that: history(users) is linearizable}]";

    private readonly Site _site = new();

    public void Dispose() => _site.Dispose();

    [SlowFact]
    public void A_shared_database_survives_the_crash_of_all_nodes()
    {
        RunResult run = Run(
            Registers(
                Shared,
                "faults: [{id: down, at: 4s, for: 2s, inject: crash, mode: all}]\n" + Linearizable
            )
        );

        Assert.Equal(ExitCode.Held, Verdicts.Exit([run]));
        Assert.Contains(run.Workloads[0].Seconds, second => second is { Second: > 7, Succeeded: > 0 });
    }

    [SlowFact]
    public void Instances_do_not_share_static_fields_and_a_passed_invariant_does_not_hide_a_failed_check()
    {
        RunResult run = Run(
            Registers(
                "invariants: {a: {get: /version, equals: 1}}",
                "check: [{history: users, models: [linearizable]}]"
            )
        );

        Assert.All(run.Expectations, outcome => Assert.Equal(Judgement.Held, outcome.Judgement));
        Assert.Equal(ExitCode.Failed, Verdicts.Exit([run]));
    }

    [SlowFact]
    public void A_workload_reaches_every_instance_by_default()
    {
        RunResult run = Run(Registers("env: {}", Linearizable).MustReplace("clients: {lab: 2}, ", ""));

        Assert.Equal(["history(users) is linearizable"], NotHeld(run).Select(outcome => outcome.That));
    }

    [SlowFact]
    public void An_instance_without_requests_causes_a_warning()
    {
        RunResult run = Run(Registers("env: {}", Linearizable).MustReplace("{lab: 2}", "{lab: 1}"));

        Assert.Contains("app@n2", Assert.Single(NotHeld(run)).Because, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Held, Verdicts.Exit([run]));
    }

    [SlowFact]
    public void Requests_to_a_closed_port_fail_with_connection_refused()
    {
        RunResult run = Run(Registers("env: {ASPNETCORE_URLS: 'http://*:5000'}", ""));

        Assert.Equal(
            ["connection refused"],
            run.Workloads[0].History.Operations.Select(one => one.Error).Distinct()
        );
    }

    [SlowFact]
    public void Checks_that_need_ground_truth_are_unknown()
    {
        RunResult run = Run(
            Registers(
                Shared,
                "expect: [{that: lost_writes == 0}, {that: converged within 5s}, {that: duplicates == 0}]"
            )
        );

        Assert.Equal(3, run.Expectations.Count(outcome => outcome.Judgement == Judgement.Unknown));
        Assert.Empty(run.Workloads[0].LostWrites);
    }

    [SlowFact]
    public void A_rollout_stops_one_instance_at_a_time_and_starts_the_new_version()
    {
        RunResult run = Run(
            Registers(
                Shared
                    + ", rollout: {at: 2s, pause: 3s, env: {Version: 2}}, events: {stopping: is shutting down}, "
                    + "invariants: {updated: {get: /version, equals: 2}, "
                    + "always: {get: /version, equals: 2, every: 1s}}",
                "reached: [rollout-finished]\n" + Linearizable
            )
        );

        Assert.Equal(
            [("n1", 2), ("n2", 5)],
            run.Happened.Where(one => one.Name == "stopping")
                .Select(one => (one.Node, one.Time.Nanoseconds / 1_000_000_000))
        );
        Assert.Equal(["app: always"], NotHeld(run).Select(outcome => outcome.That));
    }

    [SlowFact]
    public void A_rollout_whose_new_version_never_listens_causes_a_warning()
    {
        RunResult run = Run(
            Registers(Shared + ", rollout: {at: 2s, env: {ASPNETCORE_URLS: 'http://*:5000'} }", "")
        );

        Assert.Contains("not ready on n1", Assert.Single(NotHeld(run)).Because, StringComparison.Ordinal);
    }

    [SlowFact]
    public void Data_protection_keeps_its_keys_on_the_node_and_repeats_its_tokens()
    {
        static string[] Log() =>
            [
                .. Run(Alone("args: [protect]"))
                    .Applications!.Log.Select(line => line.Text)
                    .Where(text => text.Split(' ')[0] is "token" or "keys"),
            ];

        string[] first = Log();

        Assert.Equal("keys 1", first[1]);
        Assert.Equal(first, Log());
    }

    [SlowFact]
    public void A_rolling_restart_with_a_drain_sends_sigterm()
    {
        RunResult run = Run(
            Registers(
                Shared + ", events: {stopping: is shutting down, started: Application started}",
                "faults: [{id: roll, at: 2s, inject: rolling-restart, mode: all, drain: 1s, pause: 1s}]\n"
                    + Linearizable
            )
        );

        Assert.Empty(NotHeld(run));
        Assert.Contains(new HappeningCount("stopping", 2), run.Happenings);
        Assert.Contains(new HappeningCount("started", 4), run.Happenings);
    }

    [SlowTheory]
    [InlineData("args: [throw]", Judgement.Failed, "InvalidOperationException: out of stock")]
    [InlineData("args: [background]", Judgement.Failed, "InvalidOperationException: queue is gone")]
    [InlineData(
        "args: [background-exit-0]",
        Judgement.Failed,
        "BackgroundService: System.InvalidOperationException"
    )]
    [InlineData("args: [exit]", Judgement.Failed, "It last logged: the setting Token is missing")]
    [InlineData("args: [idle], port: 80", Judgement.Failed, "No instance listened on port 80")]
    [InlineData("args: [throw], port: 80", Judgement.Failed, "out of stock")]
    [InlineData("args: [throw], port: 80, may-crash: true", Judgement.Failed, "out of stock")]
    [InlineData(
        "args: [serve], port: 80, env: {ASPNETCORE_URLS: 'http://*:5000'}",
        Judgement.Failed,
        "listened on port 5000"
    )]
    [InlineData("args: [idle], must-finish: true", Judgement.Failed, "waiting on app-1")]
    [InlineData("args: [idle], invariants: {a: {never-logs: waiting}}", Judgement.Failed, "logged: waiting")]
    [InlineData(
        "args: [serve], invariants: {a: {get: /a/b, equals: 1}}",
        Judgement.Unknown,
        "status 404 on app-1"
    )]
    [InlineData("args: [udp]", Judgement.Unknown, "does not simulate")]
    [InlineData("args: [overflow]", Judgement.Unknown, "Stack overflow")]
    public void A_misbehaving_application_does_not_pass(string keys, Judgement verdict, string because)
    {
        ExpectationOutcome outcome = Assert.Single(NotHeld(Run(Alone(keys))));

        Assert.Contains(because, outcome.Because, StringComparison.Ordinal);
        Assert.Equal(verdict, outcome.Judgement);
    }

    [SlowFact]
    public void An_application_that_may_crash_is_restarted() =>
        Assert.Equal(
            [new HappeningCount("application-exited", 2)],
            Run(Alone("args: [throw], may-crash: true, restart-after: 2s")).Happenings
        );

    [SlowFact]
    public void A_client_reaches_a_server_by_reference_and_finishes()
    {
        string server = $"  server: {{kind: dotnet, app: {App}, args: [serve], port: 80}}\nworkload:";

        RunResult run = Run(
            Alone("args: [client, '{server}'], must-finish: true").MustReplace("workload:", server)
        );

        Assert.Equal(ExitCode.Held, Verdicts.Exit([run]));
        Assert.Contains(run.Applications!.Log, line => line is { Process: "app@app-1", Text: "version 1" });
    }

    [SlowFact]
    public void Native_blocking_makes_the_run_unknown()
    {
        _site.AddFifo("fifo");

        ExpectationOutcome outcome = Assert.Single(
            Run(Alone($"args: [block, {_site.PathOf("fifo")}]")).Expectations
        );

        Assert.Equal(Judgement.Unknown, outcome.Judgement);
        Assert.Contains("app@app-1", outcome.Because, StringComparison.Ordinal);
    }

    [SlowTheory]
    [InlineData("run", "it.yaml")]
    [InlineData("sweep", "it.yaml", "--seeds", "1..2", "--jobs", "1")]
    public async Task Entropy_from_outside_is_reported_with_the_first_difference(params string[] words)
    {
        _site.Write("it.yaml", Alone("args: [entropy]"));

        (int exit, string output) = await _site.RunAsync(words);

        Assert.Matches(@"not deterministic[\s\S]*The first difference is trace record \d+", output);
        Assert.Equal((int)ExitCode.NotDeterministic, exit);
    }

    [SlowFact]
    public async Task A_failure_is_verified_stored_with_its_logs_and_replayed_from_another_folder()
    {
        _site.Write("it.yaml", Alone("args: [exit]"));

        (int exit, string report) = await _site.RunAsync("run", "it.yaml", "--verify-determinism");
        (_, string replay) = await _site.RunAsync("replay", "results/it/latest");

        const string Line = "app@app-1  the setting Token is missing";
        Assert.Equal((int)ExitCode.Failed, exit);
        Assert.All([report, replay, await ReadAsync("logs.txt"), await ReadAsync("report.html")], text =>
            Assert.Contains(Line, text, StringComparison.Ordinal)
        );
    }

    [SlowTheory]
    [InlineData("validate", false)]
    [InlineData("run", true)]
    public async Task Only_a_run_starts_the_application(string command, bool starts)
    {
        _site.Write("it.yaml", Alone($"args: [touch, {_site.PathOf("ran")}]"));

        (int exit, _) = await _site.RunAsync(command, "it.yaml");

        Assert.Equal((0, starts), (exit, _site.HasRunUserCode));
    }

    [SlowFact]
    public async Task A_worker_ends_when_the_command_is_killed()
    {
        _site.AddFifo("fifo");
        _site.Write("it.yaml", Alone($"args: [block, {_site.PathOf("fifo")}]"));
        Process simlab = _site.Start("run", "it.yaml");

        // Opening the pipe waits for the application, and writing fails once the worker has ended.
        await using var pipe = new FileStream(
            _site.PathOf("fifo"),
            FileMode.Open,
            FileAccess.Write,
            FileShare.ReadWrite,
            bufferSize: 0
        );
        simlab.Kill(entireProcessTree: false);

        await Assert.ThrowsAsync<IOException>(async () =>
        {
            var waited = Stopwatch.StartNew();
            while (waited.Elapsed < SimlabProgram.HangTimeout)
            {
                pipe.WriteByte(0);
                await Task.Delay(100, TestContext.Current.CancellationToken);
            }
        });
    }

    [SlowFact]
    public async Task A_run_leaves_no_temporary_files()
    {
        _site.Write("it.yaml", Alone("args: [throw]"));
        string temporary = Directory.CreateDirectory(_site.PathOf("temporary")).FullName;
        _site.Variables["TMPDIR"] = temporary;

        (int exit, _) = await _site.RunAsync("run", "it.yaml");

        Assert.Equal((int)ExitCode.Failed, exit);
        Assert.Empty(Directory.GetFileSystemEntries(temporary));
    }

    private static IEnumerable<ExpectationOutcome> NotHeld(RunResult run) =>
        run.Expectations.Where(outcome => outcome.Judgement != Judgement.Held);

    private Task<string> ReadAsync(string file) =>
        File.ReadAllTextAsync(
            _site.PathOf("results/it/latest/" + file),
            TestContext.Current.CancellationToken
        );
}
