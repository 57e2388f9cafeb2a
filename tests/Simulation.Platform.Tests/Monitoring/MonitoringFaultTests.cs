using Simulation.Results.Running;
using Simulation.Testing;

namespace Simulation.Platform.Tests.Monitoring;

/// <summary>Tests missed scrapes, late pages and false pages under faults.</summary>
public sealed class MonitoringFaultTests
{
    private const string Labels = "inject: label-explosion, component: watch, values: 300";

    [Fact]
    public void Label_explosion_exhausts_server_memory_until_it_ends() =>
        PlatformRun.AssertHeld(
            Text("memory: 1MiB", Labels) + "\nreached: [out-of-memory]",
            "watch.scrapes < 7 @ 60s..120s",
            "watch.scrapes == 12 @ 180s..240s"
        );

    [Fact]
    public void Sample_limit_protects_the_server_but_causes_a_false_page() =>
        PlatformRun.AssertHeld(
            Text("memory: 1MiB, sample-limit: 100", Labels),
            "watch.scrape-failures == 12",
            "max(watch.series) < 100",
            "false_pages == 1"
        );

    [Fact]
    public void Outage_causes_one_true_page_after_a_delay() =>
        PlatformRun.AssertHeld(
            Text("timeout: 1s", "inject: crash, nodes: [eu-1]"),
            "watch.pages == 1",
            "false_pages == 0",
            "time_to_page > 30s",
            "time_to_page < 42s"
        );

    /// <summary>The crash at 60 s pages before 102 s, so the failures after 110 s need no new page.</summary>
    [Fact]
    public void A_page_that_was_already_sent_has_no_delay()
    {
        string text =
            Text("timeout: 1s", "inject: crash, nodes: [eu-1]")
            + "\nexpect: [{that: time_to_page > 60s, during: 110s..120s}]";

        var outcome = Assert.Single(TestScenario.Run(TestScenario.Load(text)[0]).Expectations);

        Assert.Equal(Judgement.Unknown, outcome.Judgement);
    }

    [Theory]
    [InlineData("1h", 1)]
    [InlineData("30s", 0)]
    public void Query_range_is_limited_by_retention(string retention, int pages) =>
        PlatformRun.AssertHeld(
            Text("retention: " + retention, Labels).MustReplace("up == 0", "increase(requests[3m]) > 500"),
            $"watch.pages == {pages}"
        );

    private static string Text(string options, string fault) =>
        $$"""
            scenario: v1
            name: watched
            duration: 4m
            topology: {regions: {eu: {nodes: 1} } }
            components:
              api: {kind: service}
              watch: {kind: monitoring, targets: [api], scrape: 5s, evaluate: 5s, {{options}},
                alerts: [{name: silent, expr: "up == 0"}]}
            workload: [{name: users, target: api, clients: {eu: 4}, rate: 5/s, mix: {read: 100%} }]
            faults: [{id: fault, at: 60s, for: 60s, {{fault}} }]
            """;
}
