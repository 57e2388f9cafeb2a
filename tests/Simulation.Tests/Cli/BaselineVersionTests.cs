using Simulation.Results.Running;
using static Simulation.Tests.Cli.StoredProject;

namespace Simulation.Tests.Cli;

/// <summary>A gate compares only results of the same models.</summary>
[Landing]
public sealed class BaselineVersionTests
{
    private static readonly string[] Gate = ["--fail-on", "p99 worse by 5%", "--jobs", "1"];

    [SlowTheory]
    [MemberData(nameof(Releases), MemberType = typeof(StoredProject))]
    public void A_baseline_of_a_release_is_compared_but_decides_no_gate(string release)
    {
        using StoredProject project = new(release);

        var gate = Compare(project, "baseline.json", "stale.yaml");

        Assert.Equal(2, gate.Exit);
        Assert.Contains("2 designs, 3 seeds", gate.Output, StringComparison.Ordinal);
        Assert.Contains("has an unknown version", gate.Error, StringComparison.Ordinal);
    }

    [SlowFact]
    public void The_printed_command_records_a_baseline_that_gates_until_the_models_change()
    {
        using StoredProject project = new("9cf8b0b0");
        string printed = Compare(project, "baseline.json", "stale.yaml")
            .Error.Split("\n  simlab ")[1]
            .Split('\n')[0];
        string[] words = printed.Split(' ');
        Assert.Equal([">", project.Site.PathOf("baseline.json")], words[^2..]);

        project.Site.Write("baseline.json", Expect(1, [.. words[..^2], "--out", project.Site.PathOf("new")]));
        int current = Compare(project, "baseline.json", "stale.yaml").Exit;
        project.Edit("baseline.json", $"\"model_version\": {ModelVersion.Current}", "\"model_version\": 0");

        Assert.Equal(0, current);
        Assert.Contains(
            "has version 0",
            Compare(project, "baseline.json", "stale.yaml").Error,
            StringComparison.Ordinal
        );
        Assert.Equal(2, Compare(project, "baseline.json", "stale.yaml").Exit);
    }

    [SlowFact]
    public void The_printed_command_keeps_the_folder_of_a_baseline_that_is_the_latest_run()
    {
        const string Baseline = "recorded/stale/latest/result.json";
        using StoredProject project = new("9cf8b0b0");
        string folder = project.Site.PathOf("recorded");
        Expect(1, ["run", project.Site.PathOf("stale.yaml"), "--seeds", "1..3", "--out", folder]);
        project.Edit(Baseline, $"\"model_version\": {ModelVersion.Current}", "\"model_version\": 0");

        Assert.Contains(
            $"--out {folder}\n",
            Compare(project, Baseline, "stale.yaml").Error,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Two_results_of_one_build_gate_each_other_and_those_of_two_builds_do_not()
    {
        using StoredProject project = new("9cf8b0b0");
        using StoredProject earlier = new("a77aa22e");

        Assert.Equal(0, Compare(project, project.RunIn("full"), project.RunIn("lean")).Exit);
        Assert.Equal(2, Compare(project, earlier.RunIn("full"), project.RunIn("lean")).Exit);
    }

    private static (int Exit, string Output, string Error) Compare(
        StoredProject project,
        string one,
        string other
    ) => InProcessCli.Run("", ["compare", project.Site.PathOf(one), project.Site.PathOf(other), .. Gate]);
}
