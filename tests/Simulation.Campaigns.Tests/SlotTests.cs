using System.Diagnostics;
using Simulation.Testing;

namespace Simulation.Campaigns.Tests;

/// <summary>
/// Tests that thread and process slots give the same results and leave no processes behind.
/// </summary>
public sealed class SlotTests : IDisposable
{
    private readonly Cluster _cluster = new();

    [SlowTheory]
    [InlineData("hello-partition")]
    [InlineData("stale-set-race")]
    [InlineData("negative/raft-local-reads")]
    [InlineData("negative/database-write-skew")]
    [InlineData("negative/non-commuting-crdt")]
    public void Thread_and_process_slots_give_identical_results(string name)
    {
        string scenario = Repository.PathOf("scenarios", name + ".yaml");

        string threads = Table(scenario, "threads", "1..2", "--jobs", "2");
        string processes = Table(scenario, "processes", "1..2", "--jobs", "2", "--isolate");

        Assert.True(threads.Count(letter => letter == '\n') > 2, threads);
        Assert.Equal(processes, threads);
    }

    [SlowFact]
    public void Only_trials_that_use_async_code_run_in_child_processes()
    {
        string other = Directory.CreateDirectory(Folder("other")).FullName;
        SimlabProcess awaiting = Start(TinyScenario.WithPolicyIn(other), "awaiting");
        SimlabProcess plain = Start(TinyScenario.In(_cluster.Folder, duration: "60s"), "plain");

        awaiting.AwaitSlots(2);

        Cluster.WaitFor(
            () =>
            {
                Assert.Empty(plain.Slots());
                return Journal.In(Folder("plain")).Recorded().Count > 0;
            },
            "no result is recorded"
        );
        Assert.Empty(plain.Slots());
    }

    [SlowTheory]
    [InlineData("INT")]
    [InlineData("TERM")]
    [InlineData("KILL")]
    public void Signalled_sweep_leaves_no_processes_and_can_be_resumed(string signal)
    {
        // The trials are long enough that a fast machine cannot finish them before the signal.
        string scenario = TinyScenario.In(_cluster.Folder, duration: "120s");
        SimlabProcess sweep = Start(scenario, "ended", "--isolate");
        IReadOnlyList<Process> slots = sweep.AwaitSlots(2);
        Cluster.WaitFor(() => Journal.In(Folder("ended")).Recorded().Count > 0, "no result is recorded");

        sweep.Signal(signal);
        (_, int exit) = sweep.Finish();

        Cluster.WaitFor(() => slots.All(slot => slot.HasExited), "a slot is left behind");
        if (signal != "KILL")
        {
            Assert.Equal(130, exit);
            Assert.Contains($"  simlab sweep {scenario} --seeds 1..60 ", sweep.Stderr);
        }

        Assert.Equal(BaselineSweep.Table("1..60", "120s"), Table(scenario, "ended", "1..60"));
    }

    [SlowFact]
    public void Slot_process_exits_mid_trial_when_the_sweep_is_killed()
    {
        string scenario = TinyScenario.In(_cluster.Folder, duration: "3000s", rate: "500/s");
        SimlabProcess sweep = Start(scenario, "ended", "--isolate");
        IReadOnlyList<Process> slots = sweep.AwaitSlots(2);

        // A slot that has used more CPU time than startup needs is running its trial.
        Cluster.WaitFor(
            () => slots.All(slot => slot.TotalProcessorTime > TimeSpan.FromSeconds(2)),
            "the slots do not begin their trials"
        );

        sweep.KillParentOnly();

        Cluster.WaitFor(() => slots.All(slot => slot.HasExited), "a slot is left behind");
    }

    [SlowFact]
    public void Rejoining_worker_does_not_leak_slot_processes()
    {
        string scenario = TinyScenario.In(_cluster.Folder, duration: "60s");
        string at = Cluster.FreeAddress();
        SimlabProcess first = Start(scenario, "rejoined", "--only-coordinate", "--listen", at);
        SimlabProcess worker = _cluster.Add(
            SimlabProcess.Start("worker", "--join", at, "--jobs", "2", "--isolate")
        );
        IReadOnlyList<Process> before = worker.AwaitSlots(2);

        first.KillParentOnly();
        Start(scenario, "rejoined", "--only-coordinate", "--listen", at);
        Cluster.WaitFor(() => worker.Stderr.Contains("joined again"), "the worker does not join again");
        Cluster.WaitFor(() => before.All(slot => slot.HasExited), "the slots of before are left behind");
        IReadOnlyList<Process> after = worker.AwaitSlots(2);
        worker.KillParentOnly();

        Cluster.WaitFor(() => after.All(slot => slot.HasExited), "a slot is left behind");
    }

    [SlowFact]
    public void Trial_whose_process_dies_twice_is_reported_as_unknown()
    {
        string scenario = TinyScenario.In(_cluster.Folder, duration: "600s", rate: "200/s");
        SimlabProcess sweep = _cluster.Add(
            SimlabProcess.Sweep(scenario, "1..2", Folder("poison"), "--jobs", "1", "--isolate")
        );

        Process first = sweep.AwaitSlots(1)[0];
        first.Kill();
        Process? second = null;
        Cluster.WaitFor(
            () => (second = sweep.Slots().FirstOrDefault(slot => slot.Id != first.Id)) is not null,
            "the trial is not tried again"
        );
        second!.Kill();
        (string stdout, int exit) = sweep.Finish();

        Assert.Equal(1, exit);
        Assert.Contains("2 of 2 trials: 0 passed, 1 failed, 1 unknown", stdout);
        Assert.Contains("unknown  1 trial  the process of the trial ended", stdout);
    }

    [SlowTheory]
    [InlineData()]
    [InlineData("--isolate")]
    public void Trial_over_the_memory_limit_is_unknown_and_the_sweep_continues(params string[] more)
    {
        string large = TinyScenario.In(_cluster.Folder, duration: "1000s", rate: "400/s");

        SimlabProcess sweep = _cluster.Add(
            SimlabProcess.Sweep(large, "1..2", Folder("large"), ["--trial-memory", "64MiB", .. more])
        );
        (string stdout, int exit) = sweep.Finish();

        Assert.Equal(2, exit);
        Assert.Contains("2 of 2 trials: 0 passed, 0 failed, 2 unknown", stdout);
        Assert.Contains("unknown  2 trials  the trial needs more than 64 MiB of memory", stdout);
    }

    [SlowFact]
    public void JSON_output_has_progress_lines_followed_by_a_summary()
    {
        string scenario = TinyScenario.In(_cluster.Folder, duration: "60s");
        SimlabProcess sweep = _cluster.Add(
            SimlabProcess.Sweep(scenario, "1..40", Folder("json"), "-o", "json", "--jobs", "1")
        );

        (string stdout, _) = sweep.Finish();

        string[] lines = stdout.TrimEnd('\n').Split('\n');
        Assert.True(lines.Length > 1, stdout);
        Assert.All(lines[..^1], line =>
            Assert.Contains("\"kind\":\"progress\"", line, StringComparison.Ordinal)
        );
        Assert.Contains("\"workers\":1", lines[0]);
        Assert.Contains("\"kind\":\"summary\"", lines[^1]);
        Assert.Contains("\"done\":40", lines[^1]);
    }

    public void Dispose() => _cluster.Dispose();

    private string Folder(string name) => Path.Combine(_cluster.Folder, name);

    private SimlabProcess Start(string scenario, string name, params string[] more) =>
        _cluster.Add(SimlabProcess.Sweep(scenario, "1..60", Folder(name), ["--jobs", "2", .. more]));

    private string Table(string scenario, string name, string seeds, params string[] more)
    {
        (_, int exit) = _cluster.Add(SimlabProcess.Sweep(scenario, seeds, Folder(name), more)).Finish();
        Assert.InRange(exit, 0, 2);
        return SweepTable.Of(Folder(name));
    }
}
