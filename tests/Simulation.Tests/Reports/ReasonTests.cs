using Simulation.Reports.Designs;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using static Simulation.Tests.Reports.FirstScreenTests;

namespace Simulation.Tests.Reports;

public sealed class ReasonTests
{
    [SlowTheory]
    [InlineData("all-shards-overloaded", "The load on 4 shards of db", @"shard \d")]
    [InlineData("two-replicas-one-key", "start@n1 and start@n2 both", "Retried| try ")]
    [InlineData("noisy-neighbour", @"75/s \(at 2 I/O .* export rose from 0/s to 1[12]\d/s", "checkout rose")]
    [InlineData("bystanders", "above the capacity of 4/s", "rose")]
    [InlineData("rto-of-two-faults", @"(?s)rto was 5\.\d+s .*from fault 'outage' at 50s", "fault 'standby'")]
    [InlineData("skewed-shards", "at most 200/s per replica", "not traced")]
    [InlineData("storm-with-duplicates", "more than once .* requests failed .* queue at api", "not traced")]
    [InlineData("busy-pod", @"Failed liveness probes caused \d+ restarts", "readiness")]
    [InlineData("stalled-disk", "because the disk of db on db-1 was stalled", "for (a|the) lock")]
    [InlineData("backlog-stale-read", "Stale read: .* faster than its workers applied", "not found")]
    [InlineData(
        "backlog-promotion",
        "could start only .*; the decision to fail over was due only after",
        "No cause"
    )]
    [InlineData(
        "skewed-shards",
        "4 or 8 shards(?s).* above the capacity of 200/s",
        "cannot be split|Requests took over"
    )]
    [InlineData("cache-node-loss", "misses in cache rose", "TTL|0 B")]
    [InlineData("query-reads", "whole-shard .* all replicas of db shard 1 were down", "db shard 0")]
    [InlineData("fallback-timeout", "api was still waiting .* gave up after 1s", "a step with 'on-miss'")]
    [InlineData("shard-gone", @"'replica'\).* all replicas of db shard 1", "shard [02]|not traced")]
    [InlineData("switchover", @"at 10s \(promote-first\)(?s).* up to 2 s before", @"\n  script\.")]
    [InlineData(
        "warm-standby",
        "170s simulated(?s).*\n  RPO .*wait=0s .* From 20s.* api rejected",
        "all designs"
    )]
    public void The_screen_names_the_cause_and_no_other(string file, string right, string wrong) =>
        AssertScreen(Repository.PathOf("tests", "data", "causes", file + ".yaml"), right, wrong);

    [SlowTheory]
    [InlineData("dynamodb-2015", "incident .* metadata was overloaded", @"more-\w+ +From .* overloaded")]
    [InlineData("dynamodb-2025", @"Lost update: start@e\d and start@e\d", "Retried|skew")]
    [InlineData("github-2018", "acted as primary.* could not reach app", "stay-in-region .* cross")]
    [InlineData("slack-2022", "4 shards of db .* misses in cache rose", @"shard \d|not traced")]
    public void An_outage_gets_the_reason_in_its_postmortem(string name, string right, string wrong) =>
        AssertScreen(Repository.PathOf("scenarios", name + ".yaml"), right, wrong);

    [SlowTheory]
    [InlineData("tests/data/causes/storm-with-duplicates", "a retry storm")]
    [InlineData("tests/data/causes/backlog-promotion", "writes before it could serve")]
    [InlineData("tests/data/causes/skewed-shards", "hot key k0")]
    [InlineData("scenarios/github-2018", "had to cross regions")]
    public void The_verbose_report_has_the_causes_beyond_two_sentences(string path, string words) =>
        Assert.Contains(
            words,
            DesignContrastTests.Verbose([
                .. FirstScreenTests.Run(File.ReadAllText(Repository.PathOf(path + ".yaml"))).Runs,
            ]),
            StringComparison.Ordinal
        );

    [SlowFact]
    public void An_abandoned_move_comes_before_the_failed_requests() =>
        AssertScreen(
            Repository.PathOf("scenarios", "grow-to-eight-shards.yaml"),
            "redis-cluster +At .* db abandoned the move to add shard 4: .* db shard 0 had no primary",
            @"(vitess|citus|mongodb|cockroachdb) +At .* abandoned|shard-moved\)\. db shard 0: a failover"
        );

    /// <summary>Each word is a design, and each letter a seed that held, failed, is unknown or has no check.</summary>
    [Theory]
    [InlineData("hh hf hh", "Only size=0 and size=2 passed all expectations.")]
    [InlineData("hu hh", "Only size=1 passed all expectations.")]
    [InlineData("f -", "No design passed all expectations.")]
    [InlineData("h h", null)]
    [InlineData("hf", null)]
    [InlineData("hh h", null, 1)]
    [InlineData("ff h", null, 1)]
    public void The_verdict_names_the_designs_that_passed_under_every_seed(
        string designs,
        string? expected,
        int missingRuns = 0
    )
    {
        RunResult run = Run(
            """
            scenario: v1
            name: sizes
            duration: 2s
            components: {api: {kind: service}}
            workload: [{name: users, target: api, rate: 20/s}]
            expect: [{that: availability > 50%}]
            """
        ).Runs[0];
        Report report = new([
            .. from design in designs.Split(' ').Index()
            from letter in design.Item
            let verdict = letter switch
            {
                'h' => Judgement.Held,
                'f' => Judgement.Failed,
                _ => Judgement.Unknown,
            }
            select run with
            {
                Cell = [new CellValue("size", $"{design.Index}")],
                Expectations = letter == '-' ? [] : [run.Expectations[0] with { Judgement = verdict }],
            },
        ])
        {
            MissingRuns = missingRuns,
        };

        Assert.Equal(expected, PassingDesigns.Describe(report));
    }

    private static void AssertScreen(string path, string right, string wrong)
    {
        string screen = Brief(Run(File.ReadAllText(path)));

        Assert.Matches(right, screen);
        Assert.DoesNotMatch(wrong, screen);
    }
}
