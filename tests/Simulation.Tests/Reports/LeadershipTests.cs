using Simulation.Kernel.Time;
using Simulation.Reports.Charts;
using Simulation.Reports.Designs;
using Simulation.Reports.Html;
using Simulation.Reports.Playbacks;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using Simulation.Tests.Reports.Playbacks;

namespace Simulation.Tests.Reports;

public sealed class LeadershipTests
{
    /// <summary>Both primaries are cut off from 2s to 9s and replaced within 3s. Only one store is written.</summary>
    private static readonly Lazy<RunResult> Split = new(() =>
        TestScenario.Run(
            TestScenario.Load(
                """
                scenario: v1
                name: split
                duration: 12s
                topology: {regions: {dc: {nodes: [a, b, c, d]}}}
                components:
                  db: {kind: kv-store, protocol: primary-backup, primary-backup: {mode: async}, runs-on: [a, b, c]}
                  twin: {kind: kv-store, protocol: primary-backup, primary-backup: {mode: async}, runs-on: [a, b, c]}
                  single: {kind: kv-store, protocol: raft, runs-on: [d]}
                  cache: {kind: cache, of: single, runs-on: [d]}
                workload:
                  - {name: app, target: db, rate: 20/s, mix: {write: 100%}}
                  - {name: pages, target: cache, rate: 20/s}
                faults:
                  - {id: cut, at: 2s, for: 7s, inject: partition, groups: [[a], [b, c]]}
                  - {id: flush, at: 4s, inject: cache-flush, component: cache}
                expect:
                  - {that: time_with_two_primaries == 2s, during: 6s..8s}
                  - {that: time_with_two_primaries(component=db) == 2s, during: 6s..8s}
                  - {that: time_with_two_primaries == 0s, during: 0s..2s}
                  - {that: time_with_two_leaders(component=single) == 0s}
                  - {that: time_with_two_primaries == 0s}
                  - {that: time_with_two_primaries(component=cache) == 0s}
                """
            )[0]
        )
    );

    private static readonly Lazy<string> Page = new(() => HtmlReport.Write(new Report([Split.Value])));

    [Fact]
    public void The_time_with_two_primaries_follows_the_window_and_the_component() =>
        Assert.Equal(
            [
                Judgement.Held,
                Judgement.Held,
                Judgement.Held,
                Judgement.Held,
                Judgement.Failed,
                Judgement.Unknown,
            ],
            Split.Value.Expectations.Select(one => one.Judgement)
        );

    [Fact]
    public void Neither_a_handover_nor_another_partition_is_an_overlap()
    {
        static LeaderTerm Term(int partition, int start, int end) =>
            new("log", "log", partition, start, SimTime.Zero + start.Seconds, SimTime.Zero + end.Seconds);

        Assert.Equal(
            [Term(0, 2, 3), Term(0, 4, 5)],
            LeaderTerm.Overlaps([Term(0, 0, 5), Term(1, 1, 9), Term(0, 2, 3), Term(0, 4, 7), Term(0, 7, 9)])
        );
    }

    [Fact]
    public void The_player_shows_two_primaries_only_while_the_metric_counts_them()
    {
        var player = new PlayerEngine(PlaybackJson.Write(Split.Value));

        Assert.DoesNotContain(player.BadgesAt(1.9), badge =>
            badge.Contains("primaries", StringComparison.Ordinal)
        );
        Assert.Contains("db: two primaries (+1 more)", player.BadgesAt(7));
        Assert.Contains("db on a, primary, cut off", player.TooltipsAt(7));
    }

    [Fact]
    public void A_one_off_action_is_an_instant() =>
        Assert.Equal(
            [(2.0, 9.0), (4.0, 4.0)],
            ShadedWindow.Of(new Report([Split.Value])).Select(one => (one.Start, one.End))
        );

    [Fact]
    public void The_page_prints_a_cause_once() =>
        Assert.Equal(2, Page.Value.Split("writes destroyed in db").Length);

    [Fact]
    public void Expectations_are_folded_only_if_all_passed()
    {
        const string Folded = "<section id=\"expectations\">\n<details class=\"fold\">";
        RunResult passed = Split.Value with { Expectations = [Split.Value.Expectations[0]] };

        Assert.DoesNotContain(Folded, Page.Value, StringComparison.Ordinal);
        Assert.Contains(Folded, HtmlReport.Write(new Report([passed])), StringComparison.Ordinal);
    }
}
