using System.Globalization;
using Simulation.Components.Products;
using Simulation.Kernel.Time;
using Simulation.Messaging.Logs.Cluster;

namespace Simulation.Messaging.Logs;

/// <summary>
/// Applies leader and follower transitions to a broker's replicas, and proposes ISR changes for the
/// partitions that it leads.
/// </summary>
internal sealed class PartitionRoles(LogBroker broker, ControllerLink link) : IIsrAdmission
{
    /// <summary>The event for a new partition leader. The detail names the partition and epoch.</summary>
    public const string LeaderElected = "leader-elected";

    /// <summary>The event for an ISR shrink. The detail names the partition.</summary>
    public const string InSyncShrunk = "in-sync-shrunk";

    /// <summary>The event for an ISR expansion. The detail names the partition.</summary>
    public const string InSyncExpanded = "in-sync-expanded";

    private readonly LogLayout _layout = broker.Layout;
    private IReadOnlyList<BrokerState> _brokers = [];

    /// <inheritdoc/>
    public bool IsEligible(int follower, int incarnation) =>
        _brokers[follower] is { IsFenced: false } state && state.Incarnation == incarnation;

    /// <inheritdoc/>
    public bool IsWithinLagMax(SimTime time) => broker.Time - time <= _layout.Options.LagMax;

    /// <summary>
    /// Applies new metadata to the local replicas. Returns false if only ISRs changed, in which case only the
    /// affected replicas are visited. A restarted broker causes one such update for each of its partitions.
    /// </summary>
    /// <param name="before">The broker's previous metadata, or null if it has none.</param>
    /// <param name="image">The new metadata.</param>
    public bool Apply(ClusterImage? before, ClusterImage image)
    {
        _brokers = image.Brokers;
        int[]? changed = before is null ? null : InSyncChanges(before, image);
        PartitionReplica[] replicas = changed is null
            ? [.. broker.Replicas]
            :
            [
                .. changed
                    .Union(link.WithdrawnPartitions)
                    .Order()
                    .Select(broker.FindReplica)
                    .OfType<PartitionReplica>(),
            ];
        link.WithdrawnPartitions.Clear();
        Array.ForEach(replicas, replica =>
            link.OnMetadata(replica.Partition, image.Partitions[replica.Partition])
        );
        Array.ForEach(replicas, replica => Apply(replica, before, image));
        return changed is null;
    }

    /// <summary>Returns whether a partition's previous leader still runs, or is shutting down in order.</summary>
    private static bool IsHandover(int partition, ClusterImage? before, ClusterImage image) =>
        before is not null
        && partition < before.Partitions.Count
        && before.Partitions[partition] is { HasLeader: true, Leader: var previous }
        && image.Brokers[previous].Incarnation == before.Brokers[previous].Incarnation
        && image.Brokers[previous] is { IsFenced: false } or { IsShuttingDown: true };

    /// <summary>Returns the partitions whose ISR changed, or null if a replica's role may have changed.</summary>
    private int[]? InSyncChanges(ClusterImage before, ClusterImage image)
    {
        int[] changed = [.. image.Partitions.ChangedSince(before.Partitions)];

        // With the planted bug, a leader's ISR can differ from the metadata of an unchanged partition.
        bool areRolesSame =
            _layout.Options.Planted != PlantedLogBug.UnfencedLeader
            && before.Brokers[broker.Number].Incarnation == image.Brokers[broker.Number].Incarnation
            && before.Brokers[broker.Number].IsShuttingDown == image.Brokers[broker.Number].IsShuttingDown
            && changed.All(index =>
                before.Partitions[index].LeaderEpoch == image.Partitions[index].LeaderEpoch
            );
        return areRolesSame ? changed : null;
    }

    /// <summary>
    /// Applies a partition's metadata to the local replica. A broker that is shutting down neither leads nor follows.
    /// Until it is registered it only follows, because the metadata's leaderships belong to a previous incarnation.
    /// </summary>
    private void Apply(PartitionReplica replica, ClusterImage? before, ClusterImage image)
    {
        PartitionState state = image.Partitions[replica.Partition];
        BrokerState own = image.Brokers[broker.Number];
        bool isRegistered = own.Incarnation == broker.Incarnation;
        bool isStopping = isRegistered && own.IsShuttingDown;
        if (isRegistered && !isStopping && state.Leader == broker.Number)
        {
            if (replica.Leadership is { } leadership && leadership.State.LeaderEpoch == state.LeaderEpoch)
            {
                ReportInSyncChange(replica, leadership.InSyncCount, state.InSync.Count);
                leadership.Update(state);
                broker.AdvanceHighWatermark(replica);
                return;
            }

            broker.Layout.Leaders.AssertUnique(replica.Partition, state.LeaderEpoch, broker.Number);
            replica.BecomeLeader(state, broker.Time, this);
            broker.ReportEvent(
                LeaderElected,
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{_layout.KeyOf(replica.Partition)} epoch {state.LeaderEpoch}"
                ),
                new(IsHandover(replica.Partition, before, image), replica.Partition)
            );
        }
        else
        {
            bool follows = !isStopping && state.HasLeader && state.Leader != broker.Number;
            if (follows && own.IsFenced && !link.IsResuming && replica.Leadership?.LastAckedAloneAt is { } at)
            {
                CircumstanceLog.RecordUntil(broker.Address, Circumstance.CutOffLeaderReplaced, at);
            }

            broker.CountTruncated(replica.BecomeFollower(follows ? state : null, _layout.Options.TruncateBy));
        }

        broker.OnLeadershipChanged(replica);
    }

    /// <summary>
    /// Proposes an ISR change if the replica is the leader and a change is needed. Lagging followers are
    /// removed only if <c>mayShrink</c> is true.
    /// </summary>
    public void ProposeIsr(PartitionReplica replica, bool mayShrink)
    {
        if (
            replica.Leadership is { } leadership
            && leadership.ProposeIsr(
                replica.HighWatermark,
                replica.Log.EndOffset,
                broker.Time,
                _layout.Options.LagMax,
                mayShrink
            )
                is { } inSync
        )
        {
            ProposeIsr(replica, leadership, inSync);
        }
    }

    private void ProposeIsr(PartitionReplica replica, Leadership leadership, IReadOnlyList<int> inSync)
    {
        PartitionState state = leadership.State;
        if (_layout.Options.Planted == PlantedLogBug.UnfencedLeader)
        {
            leadership.Update(state with { InSync = inSync, Version = state.Version + 1 });
            broker.AdvanceHighWatermark(replica);
        }

        link.Propose(
            new ClusterCommand.AlterInSync(
                replica.Partition,
                broker.Number,
                state.LeaderEpoch,
                state.Version,
                inSync,
                [
                    .. inSync.Select(other =>
                        other == broker.Number ? broker.Incarnation : leadership.IncarnationOf(other)
                    ),
                ]
            )
        );
    }

    private void ReportInSyncChange(PartitionReplica replica, int before, int after)
    {
        if (after != before)
        {
            broker.ReportEvent(
                after < before ? InSyncShrunk : InSyncExpanded,
                _layout.KeyOf(replica.Partition)
            );
        }
    }
}
