namespace Simulation.Messaging.Logs.Cluster;

/// <summary>
/// Applies commands to the cluster metadata. It is pure, so all controllers compute the same state.
/// </summary>
/// <remarks>Source: KIP-500 and KIP-631 (controller quorum), KIP-497 (ISR changes), KIP-966 (ELR).</remarks>
/// <param name="isUnclean">Whether unclean leader election is enabled.</param>
/// <param name="tracksEligible">Whether eligible leader replicas (ELR) are enabled.</param>
internal sealed class ClusterChanges(bool isUnclean, bool tracksEligible = false)
{
    /// <summary>Returns the metadata after a command, or the same instance if nothing changes.</summary>
    public ClusterImage Apply(ClusterImage image, ClusterCommand command) =>
        command switch
        {
            ClusterCommand.Register register => Register(image, register),
            ClusterCommand.Fence fence => IsKnown(image, fence.Broker, fence.Incarnation)
            && !image.Brokers[fence.Broker].IsFenced
                ? FenceBroker(image, fence.Broker, new BrokerState(fence.Incarnation, IsFenced: true))
                : image,
            ClusterCommand.ShutDown stop => IsKnown(image, stop.Broker, stop.Incarnation)
            && !image.Brokers[stop.Broker].IsShuttingDown
                ? FenceBroker(
                    image,
                    stop.Broker,
                    new(stop.Incarnation, IsFenced: true) { IsShuttingDown = true }
                )
                : image,
            ClusterCommand.CreatePartitions create => CreatePartitions(image, create.Total),
            ClusterCommand.Unfence unfence => IsKnown(image, unfence.Broker, unfence.Incarnation)
            && image.Brokers[unfence.Broker].IsFenced
                ? UnfenceBroker(image, unfence.Broker)
                : image,
            ClusterCommand.AlterInSync alter => ApplyIsrChange(image, alter),
            ClusterCommand.PreferFirst => ChangeLeaders(image, (state, _) => state.Replicas[0]),
            ClusterCommand.MoveLeaders => ChangeLeaders(image, NextAfterLeader),
        };

    /// <summary>
    /// Returns whether an ISR change comes from the current leader, is based on the current partition state
    /// and names only eligible brokers.
    /// </summary>
    /// <remarks>Source: KIP-497, and KIP-903 for replicas that join the ISR.</remarks>
    public static bool IsValid(ClusterImage image, ClusterCommand.AlterInSync alter)
    {
        PartitionState state = image.Partitions[alter.Partition];
        return state.Leader == alter.Leader
            && state.LeaderEpoch == alter.LeaderEpoch
            && state.Version == alter.Version
            && alter
                .InSync.Index()
                .All(entry =>
                    !image.Brokers[entry.Item].IsFenced
                    && (
                        state.InSync.Contains(entry.Item)
                        || image.Brokers[entry.Item].Incarnation == alter.Incarnations[entry.Index]
                    )
                );
    }

    private static bool IsKnown(ClusterImage image, int broker, int incarnation) =>
        image.Brokers[broker].Incarnation == incarnation;

    private ClusterImage Register(ClusterImage image, ClusterCommand.Register register) =>
        image.Brokers[register.Broker].Incarnation < register.Incarnation
            ? FenceBroker(
                image,
                register.Broker,
                new BrokerState(register.Incarnation, IsFenced: true),
                mayHaveLostRecords: !register.WasShutdownClean
            )
            : image;

    /// <summary>
    /// Fences a broker: moves its leaderships and removes it from every ISR. Without ELR, the last member of an ISR
    /// stays in it.
    /// </summary>
    private ClusterImage FenceBroker(
        ClusterImage image,
        int broker,
        BrokerState fenced,
        bool mayHaveLostRecords = false
    )
    {
        BrokerState[] brokers = [.. image.Brokers];
        brokers[broker] = fenced;
        return CreateNextImage(image, brokers, state =>
        {
            if (state.InSync.Contains(broker) && (tracksEligible || state.InSync.Count > 1))
            {
                state = WithInSync(state, [.. state.InSync.Where(other => other != broker)]);
            }

            if (mayHaveLostRecords && state.Eligible.Contains(broker))
            {
                state = state with { Eligible = [.. state.Eligible.Where(other => other != broker)] };
            }

            bool needsLeader = state.Leader == broker || state is { HasLeader: false, IsCreated: true };
            return needsLeader ? ElectLeader(state, brokers) : state;
        });
    }

    /// <summary>Creates partitions. Their unfenced replicas form the ISR, because all logs are empty.</summary>
    private ClusterImage CreatePartitions(ClusterImage image, int total)
    {
        if (total <= image.TopicPartitions)
        {
            return image;
        }

        return CreateNextImage(image, image.Brokers, state => state.IsCreated ? state : Create(state)) with
        {
            TopicPartitions = total,
        };

        PartitionState Create(PartitionState state)
        {
            int[] unfenced = [.. state.Replicas.Where(replica => !image.Brokers[replica].IsFenced)];
            state = WithInSync(state, unfenced.Length > 0 ? unfenced : [state.Replicas[0]]);
            return ElectLeader(state with { IsCreated = true }, image.Brokers);
        }
    }

    /// <summary>Changes the ISR. If it falls below its minimum size, the removed replicas join the ELR.</summary>
    private PartitionState WithInSync(PartitionState state, IReadOnlyList<int> inSync) =>
        state with
        {
            InSync = inSync,
            Eligible =
                tracksEligible && inSync.Count < state.MinInSync
                    ? [.. state.Eligible.Union(state.InSync).Except(inSync)]
                    : [],
            Version = state.Version + 1,
        };

    /// <summary>Unfences a broker and holds elections for leaderless partitions.</summary>
    private ClusterImage UnfenceBroker(ClusterImage image, int broker)
    {
        BrokerState[] brokers = [.. image.Brokers];
        brokers[broker] = brokers[broker] with { IsFenced = false, IsShuttingDown = false };
        return CreateNextImage(image, brokers, state =>
            state is { HasLeader: false, IsCreated: true } ? ElectLeader(state, brokers) : state
        );
    }

    /// <summary>
    /// Elects the first unfenced replica of the ISR or, if that is empty, of the ELR. If both are empty, elects the
    /// last known leader. Failing that, an unclean election picks any unfenced replica.
    /// </summary>
    private PartitionState ElectLeader(PartitionState state, IReadOnlyList<BrokerState> brokers)
    {
        IReadOnlyList<int> candidates =
            state.InSync.Count > 0 ? state.InSync
            : state.Eligible.Count > 0 ? state.Eligible
            : [state.HasLeader ? state.Leader : state.LastKnownLeader];
        int leader = FirstUnfenced(state.Replicas.Where(candidates.Contains), brokers);
        if (leader == PartitionState.NoLeader && isUnclean)
        {
            leader = FirstUnfenced(state.Replicas, brokers);
        }

        if (leader == PartitionState.NoLeader || state.InSync.Contains(leader))
        {
            return leader == state.Leader ? state : WithLeader(state, leader);
        }

        // After an unclean election, the other replicas' logs may diverge from the leader's.
        bool keepsEligible = state.Eligible.Contains(leader) && state.MinInSync > 1;
        return WithLeader(state, leader) with
        {
            InSync = [leader],
            Eligible = keepsEligible ? [.. state.Eligible.Where(other => other != leader)] : [],
        };
    }

    private static int FirstUnfenced(IEnumerable<int> replicas, IReadOnlyList<BrokerState> brokers) =>
        replicas.Where(replica => !brokers[replica].IsFenced).FirstOrDefault(PartitionState.NoLeader);

    private static PartitionState WithLeader(PartitionState state, int leader) =>
        state with
        {
            Leader = leader,
            LastKnownLeader = state.HasLeader ? state.Leader : state.LastKnownLeader,
            LeaderEpoch = state.LeaderEpoch + 1,
            Version = state.Version + 1,
        };

    private ClusterImage ApplyIsrChange(ClusterImage image, ClusterCommand.AlterInSync alter)
    {
        if (!IsValid(image, alter))
        {
            return image;
        }

        PartitionState state = WithInSync(image.Partitions[alter.Partition], alter.InSync);
        PartitionTable partitions = image.Partitions.With(alter.Partition, state);
        return image with { Version = image.Version + 1, Partitions = partitions };
    }

    private static ClusterImage ChangeLeaders(
        ClusterImage image,
        Func<PartitionState, IReadOnlyList<BrokerState>, int> choose
    ) => CreateNextImage(image, image.Brokers, state =>
        {
            int leader =
                state.Leader == PartitionState.NoLeader ? state.Leader : choose(state, image.Brokers);
            bool canLead =
                leader != state.Leader && state.InSync.Contains(leader) && !image.Brokers[leader].IsFenced;
            return canLead ? WithLeader(state, leader) : state;
        });

    private static int NextAfterLeader(PartitionState state, IReadOnlyList<BrokerState> brokers)
    {
        int own = state.Replicas.Index().First(entry => entry.Item == state.Leader).Index;
        return FirstUnfenced(
            state.Replicas.Skip(own + 1).Concat(state.Replicas.Take(own + 1)).Where(state.InSync.Contains),
            brokers
        );
    }

    private static ClusterImage CreateNextImage(
        ClusterImage image,
        IReadOnlyList<BrokerState> brokers,
        Func<PartitionState, PartitionState> change
    )
    {
        var partitions = new PartitionTable(image.Partitions.Select(change));
        bool isSame =
            ReferenceEquals(brokers, image.Brokers) && !partitions.ChangedSince(image.Partitions).Any();
        return isSame
            ? image
            : image with
            {
                Version = image.Version + 1,
                Partitions = partitions,
                Brokers = brokers,
            };
    }
}
