using System.Globalization;
using Simulation.Components.Logs.Cluster;

namespace Simulation.Components.Logs;

/// <summary>What a broker is to each of its partitions: it leads, or follows whom the cluster says, and proposes who
/// is in sync where it leads.</summary>
/// <param name="broker">The broker.</param>
/// <param name="link">How it speaks to the controllers.</param>
internal sealed class PartitionRoles(LogBroker broker, ControllerLink link)
{
    /// <summary>A broker leads a partition from now on; the detail is which, and under which epoch.</summary>
    public const string LeaderElected = "leader-elected";

    /// <summary>A partition's in-sync replicas are fewer than before; the detail is which partition.</summary>
    public const string InSyncShrunk = "in-sync-shrunk";

    /// <summary>A partition's in-sync replicas are more than before; the detail is which partition.</summary>
    public const string InSyncExpanded = "in-sync-expanded";

    private readonly LogLayout _layout = broker.Layout;

    /// <summary>Does what the cluster says of a partition.</summary>
    /// <param name="replica">The broker's copy.</param>
    /// <param name="state">What the cluster says.</param>
    /// <param name="isRegistered">Whether the cluster knows of this life of the broker.</param>
    public void Take(PartitionReplica replica, PartitionState state, bool isRegistered)
    {
        if (isRegistered && state.Leader == broker.Number)
        {
            if (replica.Leadership is { } leadership && leadership.State.LeaderEpoch == state.LeaderEpoch)
            {
                TellInSync(replica, leadership.InSyncCount, state.InSync.Count);
                leadership.Take(state);
                broker.Advance(replica);
                return;
            }

            broker.Layout.Leaders.Note(replica.Partition, state.LeaderEpoch, broker.Number);
            replica.Lead(state, broker.Time);
            broker.Report(
                LeaderElected,
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{_layout.KeyOf(replica.Partition)} epoch {state.LeaderEpoch}"
                )
            );
        }
        else
        {
            bool hasLeader = isRegistered && state.Leader != PartitionState.Nobody;
            broker.CountCut(replica.Follow(hasLeader ? state : null, _layout.Options.TruncateBy));
        }

        broker.OnLeadershipChanged(replica);
    }

    /// <summary>Proposes who is in sync from now on, where that changes.</summary>
    /// <param name="replica">A copy that may lead.</param>
    /// <param name="mayShrink">Whether it is time to look for those who do not keep up.</param>
    public void Propose(PartitionReplica replica, bool mayShrink)
    {
        if (
            replica.Leadership is { } leadership
            && leadership.Propose(
                replica.Watermark,
                replica.Log.End,
                broker.Time,
                _layout.Options.LagMax,
                mayShrink
            )
                is { } inSync
        )
        {
            Propose(replica, leadership, inSync);
        }
    }

    private void Propose(PartitionReplica replica, Leadership leadership, IReadOnlyList<int> inSync)
    {
        PartitionState state = leadership.State;
        if (_layout.Options.Planted == PlantedLogBug.UnfencedLeader)
        {
            leadership.Take(state with { InSync = inSync, Version = state.Version + 1 });
            broker.Advance(replica);
        }

        link.Propose(
            new ClusterCommand.AlterInSync(
                replica.Partition,
                broker.Number,
                state.LeaderEpoch,
                state.Version,
                inSync,
                [.. inSync.Select(other => other == broker.Number ? broker.Life : leadership.LifeOf(other))]
            )
        );
    }

    private void TellInSync(PartitionReplica replica, int before, int after)
    {
        if (after != before)
        {
            broker.Report(after < before ? InSyncShrunk : InSyncExpanded, _layout.KeyOf(replica.Partition));
        }
    }
}
