using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// A copy of the log on shared storage. It acknowledges writes, but has no clients and is never promoted.
/// </summary>
/// <remarks>
/// Two of three copies model Aurora's four of six, which also survive the loss of a zone. Source: Verbitski et al.,
/// "Amazon Aurora: Design Considerations for High Throughput Cloud-Native Relational Databases", SIGMOD 2017.
/// </remarks>
internal sealed class StorageReplica(
    PrimaryBackupOptions options,
    int index,
    PrimaryBackupGroup group,
    ShownWrites shown,
    IReplicatedState state,
    Action onSurvived
) : PrimaryBackupReplica(options, index, group, shown)
{
    /// <summary>The role that faults select.</summary>
    public const string Role = "storage";

    /// <inheritdoc/>
    protected override IReplicatedState State => state;

    /// <inheritdoc/>
    protected override void OnSalvage()
    {
        onSurvived();
        base.OnSalvage();
    }

    /// <inheritdoc/>
    protected override void OnRequest(ProcessRef source, object message) =>
        throw new InvariantViolation($"a storage node received an unexpected message: {message}");
}
