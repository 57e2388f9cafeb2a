using System.Diagnostics;
using Simulation.Testing;

namespace Simulation.Campaigns.Tests;

public sealed class SweepTests : IDisposable
{
    private const string Seeds = "1..40";

    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-sweep-").FullName;

    private static string Scenario => Repository.PathOf("scenarios", "negative", "raft-local-reads.yaml");

    [Fact]
    public void A_sweep_records_one_result_for_each_seed()
    {
        string folder = Path.Combine(_folder, "out");
        using SimlabProcess sweep = SimlabProcess.Sweep(TinyScenario.In(_folder), "1..4", folder);

        (string stdout, _) = sweep.Finish();

        Assert.Contains("4 of 4 trials: ", stdout);
        Assert.Contains(" 0 unknown", stdout);
        Assert.Equal([0, 1, 2, 3], Journal.In(folder).Recorded().Order());
    }

    [SlowFact]
    public void A_clean_sweep_prints_the_same_coverage_from_threads_and_from_processes()
    {
        string scenario = Path.Combine(_folder, "clean.yaml");
        File.WriteAllText(
            scenario,
            """
            scenario: v1
            name: clean
            duration: 6s
            components: {store: {kind: kv-store, protocol: raft}}
            workload: [{name: clerks, target: store, rate: 20/s}]
            faults: [{id: kill, at: 3s, for: 1s, inject: leader-kill}]
            """
        );
        string CoverageOf(string name, params string[] more)
        {
            using SimlabProcess sweep = SimlabProcess.Sweep(
                scenario,
                "1..3",
                Path.Combine(_folder, name),
                more
            );
            return sweep.Finish().Said.Split("Coverage")[1].Split("Table")[0];
        }

        string coverage = CoverageOf("threads");

        Assert.Contains("1 of 1 fault kinds had an effect.", coverage);
        Assert.Contains("leader-lost", coverage.Split("Never")[0]);
        Assert.Equal(coverage, CoverageOf("processes", "--isolate"));
    }

    [SlowFact]
    public void Killed_sweep_resumes_with_the_same_results_as_an_uninterrupted_one()
    {
        string undisturbed = Sweep("undisturbed", "--jobs", "2");
        string killed = Path.Combine(_folder, "killed");

        for (int time = 0; time < 2; time++)
        {
            // On a fast machine the first sweep may record all 40 results before it is killed.
            int wanted = Math.Min(Journal.In(killed).Recorded().Count + 1, 40);
            using SimlabProcess sweep = SimlabProcess.Sweep(Scenario, Seeds, killed, "--jobs", "2");
            Cluster.WaitFor(() => Journal.In(killed).Recorded().Count >= wanted, "no result is recorded");
            sweep.Kill();
        }

        string resumed = Sweep("killed", "--jobs", "2");

        Assert.Equal(41, undisturbed.Count(letter => letter == '\n'));
        Assert.Equal(undisturbed, resumed);
    }

    [SlowFact]
    public void Killed_slot_process_loses_no_results()
    {
        string undisturbed = Sweep("undisturbed", "--jobs", "1");
        using SimlabProcess sweep = SimlabProcess.Sweep(
            Scenario,
            Seeds,
            Path.Combine(_folder, "hit"),
            "--isolate",
            "--jobs",
            "2"
        );
        IReadOnlyList<Process> slots = sweep.AwaitSlots(2);

        // Kill each slot only once, because a trial that loses its process twice is abandoned.
        foreach (Process slot in slots)
        {
            slot.Kill();
        }

        sweep.Finish();

        Assert.Equal(undisturbed, Table("hit"));
    }

    [SlowFact]
    public void Trial_over_the_time_limit_is_unknown_and_the_sweep_continues()
    {
        using SimlabProcess sweep = SimlabProcess.Sweep(
            Scenario,
            "1..2",
            Path.Combine(_folder, "slow"),
            "--trial-limit",
            "1ms"
        );

        (string stdout, int exit) = sweep.Finish();

        Assert.Equal(2, exit);
        Assert.Contains("2 of 2 trials: 0 passed, 0 failed, 2 unknown", stdout);
        Assert.Contains("did not end within", stdout);
    }

    [SlowFact]
    public void Until_fail_stops_early_and_resumes_to_the_next_failure()
    {
        int done = UntilFail();

        int doneLater = UntilFail();

        Assert.InRange(done, 1, 100);
        Assert.InRange(doneLater, done + 1, 200);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    /// <summary>Runs the sweep until a trial fails and returns the number of completed trials.</summary>
    private int UntilFail()
    {
        string folder = Path.Combine(_folder, "first");
        using SimlabProcess sweep = SimlabProcess.Sweep(Scenario, "1..400", folder, "--until-fail");
        (string stdout, int exit) = sweep.Finish();
        Assert.Equal(1, exit);
        Assert.Contains("history(readers) is linearizable", stdout);
        return Table("first").Count(letter => letter == '\n') - 1;
    }

    private string Sweep(string name, params string[] more)
    {
        using SimlabProcess sweep = SimlabProcess.Sweep(Scenario, Seeds, Path.Combine(_folder, name), more);
        sweep.Finish();
        return Table(name);
    }

    private string Table(string name) => SweepTable.Of(Path.Combine(_folder, name));
}
