using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using static Simulation.Tests.Applications.ServerScenarios;

namespace Simulation.Tests.Applications;

/// <summary>Runs unmodified clients against <c>kind: rabbitmq</c>.</summary>
[Collection(Collection)]
public sealed class RabbitMqTests
{
    private const string Crash = "for: 1s, inject: crash, lose-unsynced: false, nodes: [bus-1]";
    private const string Restart = "inject: restart, nodes: [bus-1]";

    [SlowFact]
    public void Clients_get_the_outcomes_of_a_real_server_and_the_run_repeats()
    {
        string text = ScenarioOf(RabbitClients.Current, "", "", [.. RabbitClients.Cases]);

        RunResult run = Run(text);
        RunResult older = Run(ScenarioOf(RabbitClients.Version6, "", ""));

        Assert.Equal(RabbitClients.Outcomes, [.. OutputOf(run), .. OutputOf(older)]);
        Assert.Equal(Judgement.Held, run.Expectations[^1].Judgement);
        Assert.Equal(run.Fingerprint, Run(text).Fingerprint);
    }

    /// <summary>The outcomes are those of RabbitMQ 4.2.5 after SIGKILL and SIGTERM.</summary>
    [SlowTheory]
    [InlineData(Crash, "1* 2* 4", "0 ready, 0 consumers", 541)]
    [InlineData(Restart, "1* 2 4", "error 404", 320)]
    public void A_restart_keeps_only_durable_data_and_clients_recover(
        string fault,
        string classic,
        string autoDelete,
        int code
    )
    {
        RunResult run = RunCases(
            fault,
            "a: exchange $x fanout; exchange $t fanout transient; queue $c; queue $q quorum; queue $t transient; "
                + "queue $a auto-delete; queue $e exclusive; consume $a c; bind $x ~ $c; bind $x ~ $q; bind $x ~ $t; "
                + "publish $x ~ 0,1,2; publish $x ~ 3 transient; get $c; get $q; ack 2 multiple; get $c; get $q; "
                + "sleep 15000; publish $x ~ 4; drain $c; drain $q; count $t; count $a; count $e; "
                + "exchange $t fanout passive",
            "b: connect recover; queue $q; consume $q c; send $q 1; await 1; await 1; await 2"
        );

        Assert.Equal(
            [
                classic,
                "1*(x-delivery-count=1L) 2 3 4",
                "error 404",
                autoDelete,
                "error 404",
                "c: 1",
                $"connection: closed {code}",
                "c: 1* | connection: recovered",
            ],
            ResultsOf(run)[4..]
        );
        Assert.Equal("4", run.Expectations[^1].Was);
    }

    [SlowTheory]
    [InlineData(Crash, "queue $q; send $q 1,2", "1* 2*", Judgement.Held)]
    [InlineData(Crash, "queue $q; send $q 1; send $q 2 transient", "1*", Judgement.Failed)]
    [InlineData(Crash, "queue $q; send $q 1 transient; purge $q", "empty", Judgement.Held)]
    [InlineData(Crash, "queue $q; send $q 1; on b; send $q 2 no-confirms transient", "1*", Judgement.Unknown)]
    [InlineData(
        Crash,
        "queue $q; send $q 1; sleep 1900; on b; send $q 2 no-confirms",
        "1*",
        Judgement.Unknown
    )]
    [InlineData(
        Restart,
        "queue $q; send $q 1; sleep 1900; on b; send $q 2 no-confirms",
        "1 2",
        Judgement.Held
    )]
    [InlineData(
        "for: 1s, inject: wipe, nodes: [bus-1]",
        "queue $q quorum; send $q 1",
        "error 404",
        Judgement.Failed
    )]
    public void Lost_messages_never_pass(string fault, string steps, string remaining, Judgement expected)
    {
        RunResult run = RunCases(fault, $"a: {steps}; sleep 15000; disconnect; drain $q");

        Assert.Equal((remaining, expected), (ResultsOf(run)[^1], run.Expectations[^1].Judgement));
        Assert.Equal(
            expected != Judgement.Held,
            run.Expectations.Any(one => one.That == "bus keeps its messages")
        );
    }

    [SlowTheory]
    [InlineData("queue $q", "nodes: [bus-1]", "2", "1*")]
    [InlineData("queue $q", "service: bus", "0", "2* 3*")]
    [InlineData("queue $q quorum", "nodes: [bus-1]", "0", "2 3")]
    public void A_power_failure_undoes_the_recent_changes_of_a_classic_queue(
        string queue,
        string target,
        string lost,
        string left
    )
    {
        string steps =
            $"a: {queue}; send $q 1; sleep 40000; purge $q; send $q 2,3; sleep 15000; disconnect; drain $q";

        RunResult run = Run(
            ScenarioOf(RabbitClients.Current, "", $"for: 1s, inject: crash, {target}", steps)
                .MustReplace("at: 2s", "at: 45s")
        );

        Assert.Equal((lost, left), (run.Expectations[^1].Was, ResultsOf(run)[^1]));
    }

    [SlowFact]
    public void A_binding_without_a_queue_and_a_key_uses_the_last_declared_queue_for_both() =>
        Assert.Equal(
            ["1"],
            ResultsOf(
                RunCases(
                    "",
                    "a: exchange $x direct; queue $q; bind $x ~ ~; publish $x $q 1; publish $x ~ 2; unbind $x ~ ~; "
                        + "publish $x $q 3; drain $q"
                )
            )
        );

    [SlowTheory]
    [InlineData("queue $q quorum", 100)]
    [InlineData("queue $q quorum; qos 2050", 50)]
    [InlineData("queue $q", 0)]
    public void A_quorum_queue_limits_a_consumer_without_prefetch_to_2000_messages(string queue, int ready)
    {
        string bodies = string.Join(',', Enumerable.Repeat("x", 2_100));

        RunResult run = RunCases("", $"a: {queue}; send $q {bodies}; consume $q c; sleep 1000; count $q");

        Assert.Equal([$"{ready} ready, 1 consumers"], ResultsOf(run));
    }

    [SlowFact]
    public void A_message_that_expires_during_recovery_survives_a_second_crash()
    {
        RunResult run = RunCases(
            Crash + "}, {id: again, at: 3100ms, " + Crash,
            "a: queue $d; queue $q x-message-ttl=2500 x-dead-letter-exchange= x-dead-letter-routing-key=$d; "
                + "send $q 1; sleep 9000; count $d"
        );

        Assert.Equal(["1 ready, 0 consumers"], ResultsOf(run));
    }

    [SlowFact]
    public void Messages_survive_the_compaction_of_the_log()
    {
        string bodies = string.Join(',', Enumerable.Repeat("x", 2_200));
        RunResult run = RunCases(
            Crash,
            $"a: queue $q; queue $r; send $q 1,2; on b; send $r {bodies} no-confirms; purge $r; sleep 9000; drain $q"
        );

        Assert.Equal(["2200", "1* 2*"], ResultsOf(run));
    }

    [SlowFact]
    public void A_partition_ends_a_connection_by_heartbeats_and_its_message_is_redelivered()
    {
        RunResult run = RunCases(
            "for: 12s, inject: partition, groups: [[bus-1], [app-1]]",
            "a: connect recover heartbeat:2; queue $q; consume $q c; send $q 1; await 1; await 1; sleep 20000; await 2"
        );

        Assert.Equal("c: 1* | connection: recovered", ResultsOf(run)[^1]);
        Assert.InRange(TimeOfLine(run, "missed heartbeats"), 5, 8.1);
    }

    [SlowFact]
    public void A_slow_broker_closes_a_channel_at_the_first_check_after_its_consumer_timeout()
    {
        const string Steps = "a: queue $q; send $q 1; get $q; sleep 65000; drain $q";

        RunResult run = Run(
            ScenarioOf(RabbitClients.Current, ", consumer-timeout: 5s, service-time: 500ms", "", Steps)
        );

        Assert.Equal("1*", ResultsOf(run)[^1]);
        Assert.InRange(TimeOfLine(run, "timed out"), 60.5, 60.6);
    }

    [SlowTheory]
    [InlineData("connect no-confirms; tx", "tx.select")]
    [InlineData("queue $q x-queue-type=stream", "streams")]
    [InlineData("exchange $x x-delayed-message", "x-delayed-message")]
    [InlineData("queue $q x-message-deduplication=true", "x-message-deduplication")]
    [InlineData("queue $q; consume $q c x-stream-offset=0", "x-stream-offset")]
    [InlineData("queue $q quorum; send $q 1 priority:9", "priorities")]
    public void An_unsupported_feature_is_named_and_makes_the_run_unknown(string steps, string name)
    {
        ExpectationOutcome only = Assert.Single(RunCases("", "a: " + steps).Expectations);

        Assert.Equal(Judgement.Unknown, only.Judgement);
        Assert.Contains(name, only.Because, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{bus}", "{bus.hosts}", "did you mean 'bus.host'?")]
    [InlineData("workload: []", "workload: [{name: w, target: bus, rate: 1/s}]", "simlab explain rabbitmq")]
    [InlineData("  app:", "  # app:", "add a component of kind dotnet")]
    [InlineData(
        "workload: []",
        "workload: []\ntopology: {regions: {r: {nodes: [one, bus]}}}",
        "rename the node"
    )]
    public void A_wrong_use_gets_a_suggestion(string valid, string invalid, string suggestion) =>
        Assert.Contains(
            Load(ScenarioOf(ApplicationScenarios.App, "", "").MustReplace(valid, invalid)).Found,
            problem => problem.Suggestion?.Contains(suggestion, StringComparison.Ordinal) == true
        );

    private static string ScenarioOf(string app, string keys, string fault, params string[] cases) =>
        $$"""
            scenario: v1
            name: it
            duration: 90s
            components:
              bus: {kind: rabbitmq{{keys}} }
              app: {kind: dotnet, app: {{app}}, args: ['{{string.Join("', '", cases.Prepend("{bus}"))}}'] }
            workload: []
            faults: [{{(fault.Length == 0 ? "" : $"{{id: it, at: 2s, {fault}}}")}}]
            expect: [{that: rolled_back_writes == 0}]

            """;

    private static RunResult RunCases(string fault, params string[] cases) =>
        Run(ScenarioOf(RabbitClients.Current, "", fault, cases));

    private static IEnumerable<string> OutputOf(RunResult run) =>
        from line in run.Applications!.Log
        where line.Process == "app@app-1" && !line.Text.StartsWith("simlab ", StringComparison.Ordinal)
        select RabbitClients.OutcomeOf(line.Text);

    private static string[] ResultsOf(RunResult run) =>
        [.. OutputOf(run).Select(line => line.Split(" -> ")[^1])];

    private static double TimeOfLine(RunResult run, string text) =>
        run.Applications!.Log.First(line =>
            line.Text.Contains(text, StringComparison.Ordinal)
        ).Time.TotalSeconds;
}
