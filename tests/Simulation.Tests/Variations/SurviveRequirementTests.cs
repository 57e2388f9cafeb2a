using System.Text.Json;
using Simulation.Tests.Cli;

namespace Simulation.Tests.Variations;

/// <summary>Tests that each expectation is either part of the trials of a layout, or named as left out.</summary>
public sealed class SurviveRequirementTests
{
    // Asynchronous replication cannot keep every write through an outage inside the window.
    [SlowFact]
    public void A_window_that_contains_the_outage_applies_to_every_loss()
    {
        SurviveResult result = Search("window-with-outage");

        Assert.Contains("synchronous_mode", $"{Assert.Single(result.Layouts)}", StringComparison.Ordinal);
        Assert.Empty(result.Report.GetProperty("left_out").EnumerateArray());
        JsonElement loss = result.Report.GetProperty("why_not").EnumerateArray().Last();
        Assert.Contains("cut off and then lost: lost_writes == 0", $"{loss.GetProperty("reason")}");
    }

    [SlowFact]
    public void A_window_after_the_outage_is_named_as_left_out()
    {
        SurviveResult result = Search("window-after-outage");

        Assert.Equal((0, "db=1+1+1"), (result.Exit, result.Sizes));
        Assert.Equal(
            "lost_writes == 0 after out",
            $"{Assert.Single(result.Report.GetProperty("left_out").EnumerateArray())}"
        );
    }

    [Theory]
    [InlineData("", 2)]
    [InlineData(", {that: p50(latency) < 1s, during: steady}", 0)]
    public void A_repeated_row_names_what_it_drops_and_cannot_pass_on_nothing(string further, int exit)
    {
        string file = SurviveResult
            .Read("requirements", "only-own-window")
            .MustReplace("after: out}", "after: out}" + further);

        var result = InProcessCli.Run(
            file,
            "run",
            "-",
            "--no-report",
            "--fault",
            "cloud:gcp:lost",
            "--fault-for",
            "5s",
            "--keep-expect"
        );

        Assert.Equal(exit, result.Exit);
        Assert.Contains("availability > 99% after out", result.Output);
    }

    [SlowFact]
    public void The_repeat_of_a_layout_keeps_no_expectation_if_none_applies()
    {
        string file = SurviveResult
            .Read("requirements", "early-outage")
            .MustReplace(
                "{that: rto < 60s}, {that: lost_writes == 0}",
                "{that: availability > 99%, during: 30s..70s}"
            );

        var result = SurviveResult.Of(file, "cloud");

        Assert.DoesNotContain("--keep-expect", $"{result.Sized.GetProperty("repeat")}");
        Assert.Equal(0, result.Repeat(result.Sized).Exit);
    }

    // The first replica leads, and the trials start with its place.
    [SlowFact]
    public void An_early_outage_of_the_file_does_not_move_the_leader()
    {
        JsonElement losses = Search("early-outage").Sized.GetProperty("figures").GetProperty("losses");

        Assert.Equal("aws", $"{losses[0].GetProperty("place")}");
        Assert.True(losses[0].GetProperty("rto_ns").GetDouble() > 0);
    }

    [SlowTheory]
    [InlineData("undecided-consumer", 2, 1, 0)]
    [InlineData("true-conflict", 1, 0, 2)]
    public void No_conflict_is_named_if_a_layout_lacks_only_a_verdict(
        string name,
        int exit,
        int undecided,
        int conflicting
    )
    {
        SurviveResult result = Search(name);

        Assert.Equal(
            (exit, undecided, conflicting),
            (
                result.Exit,
                result.Design.GetProperty("undecided").GetArrayLength(),
                result.Design.GetProperty("passes_without").GetArrayLength()
            )
        );
    }

    private static SurviveResult Search(string name) =>
        SurviveResult.Of(SurviveResult.Read("requirements", name), "cloud");
}
