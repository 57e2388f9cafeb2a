using Simulation.Components.Coverage;
using Simulation.Kernel.Storage;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.Logs;

/// <summary>Describes a replica of a partition for the coverage of replica states.</summary>
internal sealed class PartitionProbe(PartitionReplica replica, DiskFile file) : ReplicaProbe
{
    public override bool IsLeader => replica.IsLeading;

    public override long? Term => (replica.Leadership?.State ?? replica.FollowedState)?.LeaderEpoch;

    public override long LogStart => replica.Log.StartOffset;

    public override long LogEnd => replica.Log.EndOffset;

    public override long LastTerm => replica.Log.LastEpoch;

    public override long CommittedEnd => replica.HighWatermark;

    public override ReplicaStates LocalStates =>
        When(file.HasRecordsToSync, ReplicaStates.UnsyncedEntries)
        | When(CommittedEnd < replica.Leadership?.EpochStartOffset, ReplicaStates.InheritedEntries)
        | When(
            replica.Leadership?.InSyncCount < replica.Leadership?.State.Replicas.Count,
            ReplicaStates.IsrShrunk
        )
        | When(replica.Leadership is { IsUnderMinIsr: true }, ReplicaStates.UnderMinIsr);

    public override ReplicaStates ProtocolStates => ReplicaStates.IsrShrunk | ReplicaStates.UnderMinIsr;

    /// <summary>Registers a replica that a broker has opened, if the run records states.</summary>
    public static void Register(LogBroker broker, PartitionReplica replica, DiskFile file) =>
        ReplicaStateRecorder
            .In(broker.Address.World)
            ?.Add(
                broker.Address,
                broker.Layout.Brokers[0],
                new PartitionProbe(replica, file),
                replica.Partition
            );

    public override bool HasEntry(long end, long term)
    {
        EpochEnd own = replica.Log.EndOfEpoch((int)term);
        return own.Epoch == term && own.End >= end;
    }
}
