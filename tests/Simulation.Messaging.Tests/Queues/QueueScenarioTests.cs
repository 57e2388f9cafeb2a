using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Messaging.Tests.Queues;

/// <summary>Tests queues through scenario files.</summary>
public sealed class QueueScenarioTests
{
    [Theory]
    [InlineData(
        "mode: log, length: 5",
        "'length' applies only to queues ('mode: quorum-queue' or 'mode: classic-queue')"
    )]
    [InlineData(
        "mode: classic-queue, delivery-limit: 5",
        "'delivery-limit' applies only with 'mode: quorum-queue'"
    )]
    [InlineData("mode: quorum-queue, partitions: 5", "'partitions' applies only with 'mode: log'")]
    [InlineData(
        "mode: quorum-queue, overflow: drop-head",
        "requires 'length', because an unlimited queue never overflows"
    )]
    [InlineData(
        "mode: quorum-queue, dead-letter: topic",
        "'topic' is a log, but the dead-letter target must be a queue"
    )]
    public void Inapplicable_broker_options_are_rejected(string options, string problem) =>
        Assert.Contains(TestScenario.Problems(Text(options)), found =>
            found.EndsWith(problem, StringComparison.Ordinal)
        );

    [Fact]
    public void Log_producer_options_are_rejected_for_a_queue()
    {
        string[] problems = TestScenario.Problems(
            Text("mode: quorum-queue", "producer: {acks: one, linger: 5ms, in-flight: 3}")
        );

        Assert.Equal(
            [
                "'orders' is a queue, which confirms after a majority write; use 'acks: all' or 'acks: none'",
                "'orders' is a queue, so producers do not batch messages",
            ],
            problems
        );
    }

    [Theory]
    [InlineData("quorum-queue")]
    [InlineData("classic-queue")]
    public void Same_seed_gives_the_same_fingerprint(string mode)
    {
        RunResult one = TestScenario.Run(TestScenario.Load(Text("mode: " + mode))[0]);
        RunResult again = TestScenario.Run(TestScenario.Load(Text("mode: " + mode))[0]);

        Assert.Equal(one.Fingerprint, again.Fingerprint);
    }

    /// <summary>Each queue has its own history, even if one is the dead-letter target of the other.</summary>
    [Fact]
    public void Dead_lettered_messages_do_not_count_as_lost()
    {
        string text = Text("mode: quorum-queue, delivery-limit: 2, dead-letter: aside")
            .MustReplace("topic: {kind: message-broker}", "aside: {kind: message-broker, mode: quorum-queue}")
            .MustReplace("work: 1ms", "work: 1ms, poison: 5%");

        RunResult result = TestScenario.Run(
            TestScenario.Load(
                text + "\nexpect:\n  - that: history(shop) is total-queue\n  - that: aside.elections > 0\n"
            )[0]
        );

        Assert.All(result.Expectations, one => Assert.Equal(Judgement.Held, one.Judgement));
    }

    /// <summary>The expected ranges come from RabbitMQ's election timers.</summary>
    [Theory]
    [InlineData("false", 0.1, 0.7)]
    [InlineData("true", 5, 11.1)]
    public void Leader_failover_time_matches_RabbitMQ(string isSilent, double least, double most)
    {
        string text =
            Text("mode: quorum-queue", "clients: {lab: 3}, arrival: constant")
                .MustReplace("topic: {kind: message-broker}", "")
            + $"\nfaults: [{{id: kill, at: 1s, inject: leader-kill, lose-unsynced: {isSilent}}}]";
        double Outage(int seed)
        {
            RunResult run = TestScenario.Run(
                TestScenario.Load(text.MustReplace("seed: 3", $"seed: {seed}"))[0]
            );
            double[] times =
            [
                .. run.Workloads[0]
                    .History.Operations.Where(one => one.IsAnswered)
                    .Select(one => one.Completed!.Value.Nanoseconds / 1e9)
                    .Order(),
            ];
            return times.Zip(times.Skip(1), (earlier, later) => later - earlier).Max();
        }

        double[] outages = [.. Enumerable.Range(1, 8).Select(Outage)];

        Assert.All(outages, outage => Assert.InRange(outage, least, most));
        Assert.True(outages.Max() > least + (most - least) / 3);
    }

    private static string Text(string options, string workload = "drain: 5s") =>
        $$"""
            scenario: v1
            name: queues
            title: Does it come out?
            description: A queue and those who use it.
            seed: 3
            duration: 15s
            topology:
              regions:
                lab: {nodes: [n1, n2, n3, n4]}
            components:
              topic: {kind: message-broker}
              orders: {kind: message-broker, runs-on: [n1, n2, n3], {{options}}}
              billing: {kind: consumers, of: orders, work: 1ms, runs-on: [n4]}
            workload:
              - {name: shop, kind: messages, target: orders, rate: 100/s, {{workload}}}
            """;
}
