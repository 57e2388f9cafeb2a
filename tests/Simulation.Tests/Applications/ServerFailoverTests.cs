using System.Globalization;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using static Simulation.Tests.Applications.ServerScenarios;

namespace Simulation.Tests.Applications;

/// <summary>
/// Tests replication between real servers. Lost writes come from the final query and rolled-back writes from the logs
/// of
/// the servers, so each count checks the other.
/// </summary>
[Collection(Collection)]
public sealed class ServerFailoverTests
{
    private const string Lag = "{id: lag, at: 5s, for: 5s, inject: partition, groups: [[db-1], [db-2]]}";
    private const string Crash = "{id: crash, at: 8s, inject: crash, nodes: [db-1]}";
    private const string Isolation =
        "{id: cut, at: 5s, for: 25s, inject: partition, groups: [[db-1], [db-2, db-3]]}";

    private const string FastPatroni = "ttl: 20s, loop_wait: 2s, retry_timeout: 3s";

    [SlowFact]
    public void A_server_accepts_the_role_and_the_election_of_a_leader()
    {
        const string Experiment =
            "faults: [{id: f, at: 2s, inject: crash, roles: [leader]}]\nreached: [leader-elected]";

        RunResult run = Run(Orders("redis", "replicas: 3, down-after: 1s", Experiment, seconds: 10));

        Assert.Contains(run.Expectations, one =>
            one is { That: "reached leader-elected", Judgement: Judgement.Held }
        );
    }

    [SlowTheory]
    [InlineData("postgres", "patroni")]
    [InlineData("redis", "redis-sentinel")]
    public void A_failover_loses_the_writes_that_were_not_replicated(string server, string product)
    {
        string text = Orders(server, "replicas: 2", $"faults: [{Lag}, {Crash}]", seconds: 60);

        RunResult run = Run(text);

        int unreplicated = Acknowledged(run).Count(write => write.Invoked.TotalSeconds is >= 5 and < 8);
        (double min, double max) = PublishedFailovers.ByProduct[product];
        Assert.InRange(unreplicated, 1, 30);
        Assert.Equal((unreplicated, unreplicated, 0), CountsOf(run));
        Assert.InRange(Event(run, "failover").Time.TotalSeconds - 8, min, max);
        Assert.Contains(Acknowledged(run), write => write.Invoked.TotalSeconds > 55);
        Assert.Equal(run.Fingerprint, Run(text).Fingerprint);
    }

    [SlowTheory]
    [InlineData("postgres", "both")]
    public void Synchronous_mode_loses_no_acknowledged_write(string server, string direction)
    {
        string lag = Lag.Replace("}", $", direction: {direction}}}", StringComparison.Ordinal);

        RunResult run = Run(
            Orders(server, "replicas: 2, synchronous_mode: true", $"faults: [{lag}, {Crash}]")
        );

        Assert.Equal((0, 0, 0), CountsOf(run));
        Assert.Equal("db-2", Event(run, "failover").Node);
    }

    [SlowTheory]
    [InlineData(
        "\"{db}\"",
        "\"{db};Options=-c Synchronous_Commit=off\"",
        "rolled_back_writes",
        "synchronous_commit"
    )]
    [InlineData("table orders", "table orders limit 0", "lost_writes", "returned no rows")]
    [InlineData(
        "table orders",
        "\"select generate_series(1, 1e12), repeat('x', 9999)\"",
        "lost_writes",
        "larger than"
    )]
    [InlineData(
        "workload: [",
        "  model: {kind: kv-store, consistency: eventual}\nworkload: [{name: others, target: model, rate: 1/s}, ",
        "rolled_back_writes",
        "behind model"
    )]
    public void A_count_without_evidence_is_unknown(string old, string changed, string metric, string because)
    {
        RunResult run = Run(Orders("postgres", "replicas: 1", "", seconds: 4).MustReplace(old, changed));

        ExpectationOutcome outcome = run.Expectations.Single(one =>
            one.That.StartsWith(metric, StringComparison.Ordinal)
        );
        Assert.Equal(Judgement.Unknown, outcome.Judgement);
        Assert.Contains(because, outcome.Because, StringComparison.Ordinal);
    }

    [SlowTheory]
    [InlineData("/missing/route/{value}", Judgement.Unknown)]
    [InlineData("/{value}", Judgement.Held)]
    public void Start_up_traffic_is_no_evidence(string route, Judgement expected)
    {
        string text = Orders("postgres", "invariants: {empty: {sql: table orders limit 0}}", "", seconds: 4);

        RunResult run = Run(text.MustReplace("/{value}", route));

        Assert.Equal(
            [expected, expected],
            run.Expectations.Where(one => one.That is "db: empty" or "rolled_back_writes == 0")
                .Select(one => one.Judgement)
        );
    }

    [SlowFact]
    public void The_reset_of_a_pooled_connection_does_not_acknowledge_a_waiting_commit()
    {
        string text = Orders("postgres", "replicas: 2, synchronous_mode: true", $"faults: [{Lag}, {Crash}]");

        RunResult run = Run(text.MustReplace("{db}", "{db};Pooling=true"));

        Assert.Equal((0, 0, 0), CountsOf(run));
    }

    [SlowTheory]
    [InlineData("false", true)]
    [InlineData("true", false)]
    public void Only_strict_mode_keeps_waiting_for_a_failed_standby(string isStrict, bool resumes)
    {
        RunResult run = Run(
            Orders(
                "postgres",
                $"replicas: 2, {FastPatroni}, synchronous_mode: true, synchronous_mode_strict: {isStrict}",
                "faults: [{id: it, at: 3s, inject: crash, nodes: [db-2]}]",
                seconds: 28
            )
        );

        Assert.DoesNotContain(Acknowledged(run), write => write.Invoked.TotalSeconds is > 3 and < 20);
        Assert.Equal(resumes, Acknowledged(run).Any(write => write.Invoked.TotalSeconds > 25));
    }

    [SlowFact]
    public void An_isolated_postgres_primary_demotes_itself_and_is_rebuilt()
    {
        RunResult run = Run(
            Orders("postgres", $"replicas: 3, {FastPatroni}", $"faults: [{Isolation}]", seconds: 35)
        );

        // The last renewal is at 4 s, and loop_wait + retry_timeout is 5 s.
        double demoted = Event(run, "stepped-down").Time.TotalSeconds;
        int isolated = Acknowledged(run)
            .Count(one => one.Invoked.TotalSeconds > 5 && one.Invoked.TotalSeconds < demoted);
        Assert.InRange(demoted, 9, 10);
        Assert.Equal((isolated, isolated, 0), CountsOf(run));
        Assert.Equal("db-1", Event(run, "full-copy").Node);
        Assert.Equal(
            2,
            run.Applications!.Log.Where(line => line.Text.EndsWith("on timeline 2", StringComparison.Ordinal))
                .DistinctBy(line => line.Process)
                .Count()
        );
    }

    [SlowFact]
    public void An_isolated_redis_primary_accepts_writes_until_it_is_demoted()
    {
        RunResult run = Run(
            Orders("redis", "replicas: 3, down-after: 2s", $"faults: [{Isolation}]", seconds: 45)
        );

        (int lost, int rolledBack, _) = CountsOf(run);
        Assert.InRange(Event(run, "failover").Time.TotalSeconds, 7, 10);
        Assert.InRange(Event(run, "stepped-down").Time.TotalSeconds, 40, 42);
        Assert.Contains(run.Workloads[0].LostWrites, write => write.Invoked > Event(run, "failover").Time);
        Assert.Equal(lost, rolledBack);
    }

    [SlowFact]
    public void A_graceful_stop_hands_over_within_seconds_and_loses_nothing()
    {
        RunResult run = Run(
            Orders(
                "postgres",
                "replicas: 2",
                "faults: [{id: it, at: 5s, inject: restart, nodes: [db-1], drain: 10s}]",
                25
            )
        );

        Assert.InRange(Event(run, "failover").Time.TotalSeconds, 6, 9);
        Assert.Equal((0, 0, 0), CountsOf(run));
        Assert.DoesNotContain(run.Happened, one => one.Name == "full-copy");
    }

    [SlowTheory]
    [InlineData("for: 2s, inject: crash, nodes: [db-1]", "primary-resumed")]
    [InlineData("inject: wipe, restart-after: 1s, nodes: [db-2]", "full-copy")]
    [InlineData("inject: wipe, restart-after: 1s, nodes: [db-1]", "failover")]
    [InlineData("for: 25s, inject: pause, nodes: [db-1]", "failover")]
    public void A_cluster_recovers_from_the_failure_of_one_node(string fault, string expected)
    {
        RunResult run = Run(
            Orders(
                "postgres",
                $"replicas: 2, {FastPatroni}, synchronous_mode: true",
                $"faults: [{{id: it, at: 3s, {fault}}}]",
                36
            )
        );

        Assert.Contains(run.Happened, one => one.Name == expected);
        Assert.Equal((0, 0, 0), CountsOf(run));
        Assert.Contains(Acknowledged(run), write => write.Invoked.TotalSeconds > 33);
    }

    [SlowTheory]
    [InlineData("failover: manual")]
    [InlineData("maximum_lag_on_failover: 1B")]
    public void Without_a_promotion_the_losses_are_unknown(string keys)
    {
        RunResult run = Run(
            Orders(
                "postgres",
                $"replicas: 2, ttl: 21s, loop_wait: 1s, {keys}",
                $"faults: [{Lag}, {Crash}]",
                seconds: 35
            )
        );

        Assert.DoesNotContain(run.Happened, one => one.Name == "failover");
        Assert.All(run.Expectations.Skip(1), one => Assert.Equal(Judgement.Unknown, one.Judgement));
    }

    [SlowFact]
    public void A_redis_replica_stays_eligible_while_the_sentinels_lack_a_majority()
    {
        // With the default timeout, the replicas would report their link as up for 60 s.
        const string Keys =
            "replicas: 3, down-after: 1s, settings: {repl-timeout: 2, repl-ping-replica-period: 1}";
        const string Split = "{id: split, at: 7s, for: 20s, inject: partition, groups: [[db-2], [db-3]]}";

        RunResult run = Run(Orders("redis", Keys, $"faults: [{Split}, {Crash}]", seconds: 40));

        Assert.InRange(Event(run, "failover").Time.TotalSeconds, 27, 35);
    }

    [SlowFact]
    public void A_one_way_partition_loses_writes_only_in_its_own_cluster()
    {
        string lag = Lag.Replace("}", ", direction: from}", StringComparison.Ordinal);
        string second =
            $"  other: {{{KeysOf("redis")}, replicas: 2}}\n"
            + $"  second: {{kind: dotnet, app: {ApplicationScenarios.App}, args: [script, '{{other}}', 'a 6 SET k 1']}}\n";

        RunResult run = Run(
            Orders("redis", "replicas: 2, down-after: 2s", $"faults: [{lag}, {Crash}]", seconds: 40)
                .MustReplace("workload: [", second + "workload: [")
                .MustReplace("expect: [", "expect: [{that: rolled_back_writes(component=other) == 0}, ")
        );

        int unreplicated = Acknowledged(run).Count(write => write.Invoked.TotalSeconds is >= 5 and < 8);
        Assert.InRange(unreplicated, 1, 30);
        Assert.Equal((unreplicated, unreplicated, 0), CountsOf(run));
        Assert.Equal(Judgement.Held, run.Expectations[^4].Judgement);
    }

    [SlowFact]
    public void A_server_that_no_application_uses_proves_nothing()
    {
        RunResult run = Run(
            Script(
                    KeysOf("redis") + ", invariants: {empty: {command: KEYS *}}",
                    "expect: [{that: rolled_back_writes == 0}]"
                )
                .MustReplace("args: [script, \"{db}\", ]", "args: [idle]")
        );

        Assert.Equal(
            [Judgement.Held, Judgement.Unknown, Judgement.Unknown],
            run.Expectations.Select(one => one.Judgement)
        );
    }

    [SlowFact]
    public void A_write_with_two_rows_is_a_duplicate()
    {
        string text = Orders("redis", "replicas: 1", "", seconds: 10);

        RunResult run = Run(text.MustReplace("write: {post", "env: {Twice: 5}, write: {post"));

        Assert.Equal((0, 0, Acknowledged(run).Count() / 5), CountsOf(run));
    }

    [SlowTheory]
    [InlineData("KEYS *", "returned no value that a workload wrote")]
    [InlineData("GET orders", "failed: WRONGTYPE")]
    public void A_query_that_does_not_list_the_writes_proves_nothing(string command, string because)
    {
        string text = Orders("redis", "replicas: 1", "", seconds: 10);

        RunResult run = Run(text.MustReplace("LRANGE orders 0 -1", command));

        Assert.Equal(Judgement.Unknown, run.Expectations[^3].Judgement);
        Assert.Contains(because, run.Expectations[^3].Because, StringComparison.Ordinal);
    }

    private static IEnumerable<Operation> Acknowledged(RunResult run) =>
        run.Workloads[0].History.Operations.Where(write => write.Outcome == Outcome.Succeeded);

    private static Happening Event(RunResult run, string name) =>
        Assert.Single(run.Happened, one => one.Name == name);

    private static (int Lost, int RolledBack, int Duplicates) CountsOf(RunResult run)
    {
        Assert.Null(run.Expectations.FirstOrDefault(one => one.Judgement == Judgement.Unknown)?.Because);
        int[] counts =
        [
            .. run.Expectations.TakeLast(3).Select(one => int.Parse(one.Was, CultureInfo.InvariantCulture)),
        ];
        return (counts[0], counts[1], counts[2]);
    }
}
