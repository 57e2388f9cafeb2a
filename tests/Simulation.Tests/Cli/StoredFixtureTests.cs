using System.Text.Json;
using Simulation.Campaigns.Storage;
using static Simulation.Tests.Cli.StoredProject;

namespace Simulation.Tests.Cli;

/// <summary>Opens the files that each release wrote with <c>tests/data/stored/record.sh</c>.</summary>
[Landing]
public sealed class StoredFixtureTests
{
    [Theory]
    [MemberData(nameof(Releases), MemberType = typeof(StoredProject))]
    public void Full_and_lean_results_give_the_history_that_the_release_exported(string release)
    {
        using StoredProject project = new(release);

        Assert.All(project.ReleasedRuns, run =>
            Assert.Equal(project.ReleasedHistory, Expect(0, "export", run, "--to", "jepsen", "--file", "-"))
        );
    }

    [Theory]
    [MemberData(nameof(Releases), MemberType = typeof(StoredProject))]
    public void An_exported_history_has_the_violation_that_the_release_found(string release)
    {
        using StoredProject project = new(release);
        JsonElement run = JsonElement
            .Parse(project.Read($"{project.RunIn("full")}/result.json"))
            .GetProperty("runs")[0];

        string output = Expect(
            1,
            "check",
            project.Site.PathOf("history.edn"),
            "--model",
            "linearizable",
            "-o",
            "json"
        );

        Assert.Equal(
            run.GetProperty("models")[0]
                .GetProperty("operations")
                .EnumerateArray()
                .Select(one => one.GetProperty("index").GetInt32())
                .Order(),
            JsonElement
                .Parse(output)
                .GetProperty("verdicts")[0]
                .GetProperty("operations")
                .EnumerateArray()
                .Select(one => one.GetInt32())
                .Order()
        );
    }

    [SlowTheory]
    [MemberData(nameof(Releases), MemberType = typeof(StoredProject))]
    public void A_sweep_database_has_every_trial_of_the_table_that_the_release_wrote(string release)
    {
        using StoredProject project = new(release);

        CampaignStanding sweep = Assert.Single(
            new CampaignJournal(project.Site.PathOf("results/campaigns.db")).Look()
        );

        Assert.Equal(
            project
                .Read("sweep.csv")
                .TrimEnd()
                .Split('\n')[1..]
                .Select(row => string.Join(',', row.Split(',')[3..7])),
            sweep
                .Causes.SelectMany(cause => cause.Cheapest)
                .OrderBy(one => one.Trial)
                .Select(one => $"{one.RunId},{one.Fingerprint},{one.Events},{one.Signature}")
        );
    }

    [SlowTheory]
    [MemberData(nameof(Releases), MemberType = typeof(StoredProject))]
    public void A_baseline_is_compared_under_all_its_seeds(string release)
    {
        using StoredProject project = new(release);

        string output = Expect(
            0,
            "compare",
            project.Site.PathOf("baseline.json"),
            project.Site.PathOf("stale.yaml"),
            "--jobs",
            "1"
        );

        Assert.Contains("2 designs, 3 seeds", output, StringComparison.Ordinal);
    }
}
