using CsCheck;
using Simulation.Messaging.Logs.Cluster;

namespace Simulation.Messaging.Tests.Logs;

public sealed class ClusterChangesTests
{
    private static readonly ClusterImage First = ClusterImage.Initial(
        [
            [0, 1, 2],
            [1, 2, 0],
        ],
        3
    );

    [Fact]
    public void First_in_sync_replica_becomes_leader_when_the_leader_is_fenced()
    {
        ClusterImage next = new ClusterChanges(isUnclean: false).Apply(First, new ClusterCommand.Fence(0, 1));

        Assert.Equal((1, 1), (next.Partitions[0].Leader, next.Partitions[0].LeaderEpoch));
        Assert.Equal([1, 2], next.Partitions[0].InSync);
    }

    [Theory]
    [InlineData(false, PartitionState.NoLeader)]
    [InlineData(true, 1)]
    public void Out_of_sync_replica_becomes_leader_only_with_unclean_election(bool isUnclean, int leader)
    {
        var changes = new ClusterChanges(isUnclean);
        ClusterImage alone = changes.Apply(First, new ClusterCommand.AlterInSync(0, 0, 0, 0, [0], [1]));

        ClusterImage next = changes.Apply(alone, new ClusterCommand.Fence(0, 1));

        Assert.Equal(leader, next.Partitions[0].Leader);
    }

    /// <summary>A restarted broker may have lost records that the leader believes it has.</summary>
    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    public void ISR_change_with_a_stale_broker_epoch_is_rejected(int brokerEpoch, bool isValid)
    {
        var changes = new ClusterChanges(isUnclean: false);
        ClusterImage back = changes.Apply(
            changes.Apply(First, new ClusterCommand.Register(1, 2)),
            new ClusterCommand.Unfence(1, 2)
        );
        PartitionState state = back.Partitions[0];

        var alter = new ClusterCommand.AlterInSync(0, 0, 0, state.Version, [0, 1, 2], [1, brokerEpoch, 1]);

        Assert.Equal(isValid, ClusterChanges.IsValid(back, alter));
    }

    /// <summary>
    /// For any command sequence, each epoch has one leader, which is unfenced and comes from the ISR.
    /// </summary>
    [Fact]
    public void Each_epoch_has_one_leader_elected_from_the_ISR() =>
        Gen.Select(Gen.Int[0, 5], Gen.Int[0, 2], Gen.Int[0, 1], Gen.Int[1, 7])
            .Array[1, 60]
            .Sample(steps =>
            {
                var changes = new ClusterChanges(isUnclean: false);
                ClusterImage image = First;
                foreach ((int kind, int broker, int partition, int set) in steps)
                {
                    ClusterImage next = changes.Apply(image, Command(image, kind, broker, partition, set));
                    if (
                        !image
                            .Partitions.Zip(next.Partitions)
                            .All(pair => IsValidTransition(pair.First, pair.Second, next))
                    )
                    {
                        return false;
                    }

                    image = next;
                }

                return true;
            });

    private static ClusterCommand Command(ClusterImage image, int kind, int broker, int partition, int set)
    {
        int brokerEpoch = image.Brokers[broker].Incarnation;
        PartitionState state = image.Partitions[partition];
        int[] inSync =
        [
            .. state.Replicas.Where(replica => replica == state.Leader || (set >> replica & 1) == 1),
        ];
        return kind switch
        {
            0 => new ClusterCommand.Register(broker, brokerEpoch + 1),
            1 => new ClusterCommand.Fence(broker, brokerEpoch),
            2 => new ClusterCommand.Unfence(broker, brokerEpoch),
            3 => new ClusterCommand.AlterInSync(
                partition,
                broker,
                state.LeaderEpoch,
                state.Version,
                inSync,
                [.. inSync.Select(replica => image.Brokers[replica].Incarnation)]
            ),
            4 => new ClusterCommand.MoveLeaders(),
            _ => new ClusterCommand.PreferFirst(),
        };
    }

    private static bool IsValidTransition(PartitionState before, PartitionState after, ClusterImage image)
    {
        bool isSame = before.Leader == after.Leader;
        bool isLeaderEligible =
            after.Leader == PartitionState.NoLeader
            || (after.InSync.Contains(after.Leader) && !image.Brokers[after.Leader].IsFenced);
        return after.InSync.Count > 0
            && isLeaderEligible
            && (isSame || after.LeaderEpoch > before.LeaderEpoch)
            && (isSame || after.Leader == PartitionState.NoLeader || before.InSync.Contains(after.Leader))
            && (ReferenceEquals(before, after) || after.Version > before.Version);
    }
}
