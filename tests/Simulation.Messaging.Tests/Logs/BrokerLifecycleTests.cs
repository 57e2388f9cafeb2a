using Simulation.Catalogue;
using Simulation.Messaging.Logs.Cluster;
using Simulation.Messaging.Logs.Records;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Messaging.Tests.Logs;

public sealed class BrokerLifecycleTests
{
    private static readonly ClusterChanges Changes = new(isUnclean: false, tracksEligible: true);

    [Fact]
    public void Truncating_below_the_log_start_restarts_the_log_without_epochs()
    {
        PartitionLog log = Batches.Log();
        log.AppendAsLeader(3, Batches.Of(10));
        log.AppendAsLeader(3, Batches.Of(10));
        log.TrimWhile(_ => true);

        log.TruncateTo(4);

        Assert.Equal((4, 4, -1), (log.StartOffset, log.EndOffset, log.LastEpoch));
    }

    [Fact]
    public void Only_replicas_that_leave_below_the_minimum_ISR_size_are_eligible() =>
        Assert.Equal([0, 1], AllFenced().Partitions[0].Eligible.Order());

    [Theory]
    [InlineData(1, true, 1)]
    [InlineData(1, false, PartitionState.NoLeader)]
    [InlineData(2, true, PartitionState.NoLeader)]
    [InlineData(0, false, PartitionState.NoLeader)]
    public void Restarted_broker_leads_only_if_it_is_eligible_and_shut_down_cleanly(
        int broker,
        bool wasClean,
        int leader
    ) => Assert.Equal(leader, Restart(AllFenced(), broker, wasClean).Partitions[0].Leader);

    [Fact]
    public void Last_known_leader_is_elected_once_no_replica_is_eligible() =>
        Assert.Equal(0, Restart(Restart(AllFenced(), 0, false), 1, false).Partitions[0].Leader);

    [Theory]
    [InlineData("2s", false)]
    [InlineData("0s", true)]
    public void Broker_stays_eligible_only_after_a_controlled_shutdown(string drain, bool isOffline)
    {
        RunResult run = Run(
            "replicas: 2, min-in-sync: 2, eligible-leaders: true",
            $"{{id: stop, inject: restart, nodes: [n2], at: 5s, drain: {drain}, takes: 16s}}, "
                + "{id: gone, inject: crash, nodes: [n1], at: 18s}",
            $"{{that: min(log.leaderless) == {(isOffline ? 1 : 0)}, during: 35s..40s}}"
        );

        Assert.Empty(FaultScenario.UnmetExpectations(run));
    }

    [Fact]
    public void Leaders_of_different_partitions_are_not_reported_as_a_split_brain()
    {
        RunResult run = Run(
            "partitions: 4, replicas: 2",
            "{id: upgrade, inject: rolling-restart, nodes: [n1, n2], at: 5s, for: 30s, drain: 2s, pause: 10s}, "
                + "{id: turn, inject: move-leaders, component: log, at: 36s, for: 1s}"
        );

        Assert.All(run.Faults, fault =>
            Assert.DoesNotContain("two leaders", fault.Effect, StringComparison.Ordinal)
        );
    }

    [Fact]
    public void Isolated_leader_of_a_partition_is_reported_as_a_second_leader()
    {
        RunResult run = Run(
            "replicas: 2",
            "{id: cut, inject: partition, groups: [[n1], [n2, m1]], at: 5s, for: 20s}"
        );

        Assert.Contains("two leaders from", Assert.Single(run.Faults).Effect, StringComparison.Ordinal);
    }

    /// <summary>The replicas agree at the heal, and then one stops because its fetch response was lost.</summary>
    [Theory]
    [InlineData("5s", Judgement.Failed)]
    [InlineData("35s", Judgement.Held)]
    public void Stuck_follower_has_not_converged(string limit, Judgement judgement)
    {
        RunResult run = Run(
            "replicas: 2, lag-max: 1s",
            "{id: cut, inject: blackhole, link: [n1, n2], at: 18s, for: 15s}",
            $"{{that: converged within {limit}, after: cut}}",
            starts: "34s"
        );

        Assert.Equal(judgement, Assert.Single(run.Expectations).Judgement);
    }

    [Theory]
    [InlineData("flush: always, flush.ms: 100", "has no effect with 'flush: always'")]
    [InlineData("flush.ms: 0", "is not modelled")]
    [InlineData("partitions: 4, add-partitions: {at: 1s, total: 4}", "Kafka cannot remove partitions")]
    [InlineData("message-ttl: 1s", "applies only to queues")]
    public void Options_without_effect_are_rejected(string options, string problem) =>
        Assert.Contains(TestScenario.Problems(Text(options, "", "", "0s")), found =>
            found.Contains(problem, StringComparison.Ordinal)
        );

    [Fact]
    public void Retention_on_a_compacted_topic_gives_a_warning()
    {
        LoadResult loaded = ScenarioLoader.Load(
            "test.yaml",
            Text("cleanup: compact, retention: 1h", "", "", "0s"),
            new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
        );

        Assert.Single(loaded.Cells);
        Assert.Contains("compact-delete", Assert.Single(loaded.Problems).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("cleanup.policy: compact, retention.ms: -1")]
    [InlineData("flush.ms: 9223372036854775807, flush.messages: 9223372036854775807")]
    public void Kafka_values_for_no_limit_are_accepted(string options) =>
        Assert.Single(TestScenario.Load(Text(options, "", "", "0s")));

    /// <summary>Returns a partition with min ISR 2 whose brokers 2, 1 and 0 were fenced in turn.</summary>
    private static ClusterImage AllFenced()
    {
        var image = ClusterImage.Initial(
            [
                [0, 1, 2],
            ],
            3
        );
        image = image with
        {
            Partitions = image.Partitions.With(0, image.Partitions[0] with { MinInSync = 2 }),
        };
        return Enumerable
            .Range(0, 3)
            .Reverse()
            .Aggregate(image, (last, broker) => Changes.Apply(last, new ClusterCommand.Fence(broker, 1)));
    }

    private static ClusterImage Restart(ClusterImage image, int broker, bool wasClean) =>
        Changes.Apply(
            Changes.Apply(image, new ClusterCommand.Register(broker, 2) { WasShutdownClean = wasClean }),
            new ClusterCommand.Unfence(broker, 2)
        );

    private static RunResult Run(string options, string faults, string expect = "", string starts = "0s") =>
        TestScenario.Run(TestScenario.Load(Text(options, faults, expect, starts)).Single());

    private static string Text(string options, string faults, string expect, string starts) =>
        $$"""
            scenario: v1
            name: test
            duration: 40s
            topology:
              regions: {lab: {nodes: [n1, n2, m1]} }
            components:
              log: {kind: message-broker, runs-on: [n1, n2], masters-on: [m1], {{options}} }
            workload:
              - {name: w, kind: messages, target: log, clients: {lab: 1}, rate: 5/s, starts: {{starts}} }
            faults: [{{faults}}]
            expect: [{{expect}}]
            """;
}
