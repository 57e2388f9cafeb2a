using Simulation.Components.Coverage;
using Simulation.Kernel.Nodes;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Describes a primary or backup for the coverage of replica states.</summary>
internal sealed class PrimaryBackupProbe(GroupMember member, PrimaryRole role) : ReplicaProbe
{
    public override bool IsLeader => role.Term is not null;

    public override long? Term => role.Term?.Epoch ?? member.Epoch;

    public override long LogStart => member.Journal.FirstPosition;

    public override long LogEnd => member.Journal.End;

    public override long LastTerm => member.Journal.Position.Epoch;

    public override long CommittedEnd => role.Term?.CommittedEnd ?? 0;

    public override ReplicaStates LocalStates =>
        When(member.Context.Disk.HasRecordsToSync, ReplicaStates.UnsyncedEntries)
        | When(role.Term?.CommittedEnd < role.Term?.StartPosition, ReplicaStates.InheritedEntries);

    /// <summary>Registers a replica that is starting, if the run records states.</summary>
    public static void Register(GroupMember member, PrimaryRole role)
    {
        ProcessRef address = member.Context.Address;
        ReplicaStateRecorder
            .In(address.World)
            ?.Add(address, member.Group.Replicas[0], new PrimaryBackupProbe(member, role));
    }

    public override bool HasEntry(long end, long term) => member.Journal.PositionAt(end).Epoch == term;
}
