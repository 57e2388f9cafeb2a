using System.Text.Json;
using Simulation.Reports;
using Simulation.Reports.Designs;
using Simulation.Reports.Files;
using Simulation.Reports.Html;
using Simulation.Reports.Json;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Reports;

public sealed class ReshardingReportTests
{
    /// <summary>The second shard takes half of the 100 MB, which is 5 s of copying.</summary>
    private const string Grow = """
        scenario: v1
        name: grow
        duration: 20s
        components:
          db: {kind: database, shards: 1, replication: {factor: 3}, partition: {by: directory}, record-size: 10KB}
        workload: [{name: users, target: db, rate: 50/s, keys: {count: 10000, preload: true}, timeout: 1s, starts: 1s}]
        faults:
          - {id: grow, at: 4s, inject: add-shard, component: db, move: {rate: 10MB/s}}

        """;

    private static readonly Lazy<RunResult> Finished = new(() => Run(Grow));

    [Fact]
    public void The_json_has_the_duration_the_bytes_and_the_load_of_each_shard()
    {
        using var json = JsonDocument.Parse(JsonText.Write(RunJson.Of(Finished.Value)));
        JsonElement outcome = json.RootElement.GetProperty("resharding")[0];
        JsonElement move = outcome.GetProperty("moves")[0];
        JsonElement after = outcome.GetProperty("requests_after");

        Assert.InRange(outcome.GetProperty("duration_ns").GetDouble(), 4.5e9, 5.5e9);
        Assert.InRange(move.GetProperty("copied_bytes").GetDouble(), 45e6, 55e6);
        Assert.InRange(
            move.GetProperty("longest_blocked_ns").GetDouble(),
            1,
            move.GetProperty("blocked_ns").GetDouble()
        );
        Assert.Equal(0, outcome.GetProperty("failed_requests").GetInt32());
        Assert.Equal(0, outcome.GetProperty("lost_writes").GetInt32());

        // 3 s at 50/s, and then 11 s at 25/s for each shard, within four standard deviations.
        Assert.InRange(outcome.GetProperty("requests_before")[0].GetInt32(), 100, 200);
        Assert.Equal(2, after.GetArrayLength());
        Assert.All(after.EnumerateArray(), shard => Assert.InRange(shard.GetInt32(), 200, 350));
    }

    [Fact]
    public void The_chart_shows_half_of_the_bytes_in_the_middle_of_the_move()
    {
        IReadOnlyList<ReshardingSlice> slices = Finished.Value.Reshardings[0].Slices;
        ReshardingSlice At(double seconds) => slices[(int)(seconds / 20 * slices.Count)];

        Assert.Equal(default, At(3));
        Assert.InRange(At(6.5).CopiedBytes, 20e6, 30e6);
        Assert.Null(At(11).Phase);
        Assert.Matches(@"""blocked"":\[[^""]*,1\]", HtmlReport.Write(new Report([Finished.Value])));
    }

    [Theory]
    [InlineData("at: 5s", true)]
    [InlineData("at: 12s", false)]
    public void Only_failures_that_overlap_the_move_count(string time, bool overlaps)
    {
        RunResult run = Run(Grow + $"  - {{id: down, {time}, for: 3s, inject: crash, shards: [db.0]}}");

        Assert.Equal(overlaps, run.Reshardings[0].FailedRequests > 0);
    }

    [Theory]
    [InlineData("reached: [resharding-done]")]
    [InlineData("expect: [{that: db.keys-moved > 0}]")]
    public void A_finished_move_does_not_excuse_an_unfinished_one(string claim)
    {
        RunResult run = Run(
            Grow + "  - {id: slow, at: 12s, inject: add-shard, component: db, move: {rate: 1MB/s}}\n" + claim
        );

        Assert.Contains(run.Expectations, one =>
            one.Judgement == Judgement.Unknown
            && one.Because.Contains("slow did not finish", StringComparison.Ordinal)
        );

        // 8 MB of 33 MB.
        Assert.InRange(run.Reshardings[0].RemainingBytes, 22e6, 29e6);
        Assert.Matches(@"(?s)1 of 2.*unfinished: 2\d% copied", SummaryMarkdown.Write(new Report([run]), []));
    }

    private static RunResult Run(string text) => TestScenario.Run(TestScenario.Load(text)[0]);
}
