using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Nodes;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// A store in which one primary orders all writes and ships its log to backups. A majority or an arbiter chooses
/// a new primary if it fails. A failover loses unshipped writes in <c>async</c> mode and no writes in <c>sync</c>
/// mode. A former primary rolls back the writes that its successor does not have.
/// </summary>
/// <remarks>
/// Source: Budhiraja, Marzullo, Schneider, Toueg, "The Primary-Backup Approach", 1993; Oki and Liskov,
/// "Viewstamped Replication", PODC 1988 (views, elections by a majority).
/// </remarks>
internal static class PrimaryBackupStore
{
    /// <summary>The event emitted when a backup's election timeout expires.</summary>
    public const string Suspected = "primary-suspected";

    /// <summary>
    /// The event emitted when a backup is elected primary. It serves once its promotion completes.
    /// </summary>
    public const string Elected = "primary-elected";

    /// <summary>The event emitted when an elected primary is ready to serve.</summary>
    public const string Promoted = "failover";

    /// <summary>
    /// The event emitted when a primary steps down because it lost its majority or learned of a successor.
    /// </summary>
    public const string SteppedDown = "stepped-down";

    /// <summary>The event emitted when a replica rolls back writes that the primary does not have.</summary>
    public const string RolledBack = "rolled-back";

    /// <summary>The event emitted when a replica installs a full snapshot.</summary>
    public const string Copied = "full-copy";

    /// <summary>The event emitted when a backup leaves or rejoins the view.</summary>
    public const string ViewChanged = "view-changed";

    /// <summary>
    /// The event emitted when a planned handover returns the primary role to its preferred location.
    /// </summary>
    public const string FailedBack = "failed-back";

    /// <summary>The event emitted when the successor in a requested handover or a graceful stop serves.</summary>
    internal const string HandedOver = "handed-over";

    /// <summary>The event emitted when a former primary resumes before being replaced.</summary>
    public const string Resumed = "primary-resumed";

    /// <summary>The value of <c>protocol:</c> that selects this store.</summary>
    public const string Name = "primary-backup";

    /// <summary>The events that mark the phases of a recovery.</summary>
    public static RecoveryMarks Recovery { get; } =
        new()
        {
            Noticed = [Suspected],
            Decided = [Elected],
            Moved = [Promoted],
        };

    /// <summary>The names of the events that replicas emit.</summary>
    public static IReadOnlyList<string> Happenings { get; } =
    [
        Suspected,
        Elected,
        Promoted,
        SteppedDown,
        RolledBack,
        Copied,
        ViewChanged,
        FailedBack,
        HandedOver,
        Resumed,
    ];

    /// <summary>Deploys one replica per node. The first data replica is the initial primary.</summary>
    /// <returns>The replicas that hold data.</returns>
    public static IReadOnlyList<ProcessRef> Deploy(
        StoreDeployment deployment,
        PrimaryBackupOptions options
    ) =>
        Deploy(
            deployment,
            options,
            (place, group, shown) => new RegisterReplica(options, place, group, shown, deployment.Changes),
            shown => new RegisterState(shown, deployment.Changes)
        );

    /// <summary>Deploys replicas of any state machine.</summary>
    /// <param name="deployment">The store or shard.</param>
    /// <param name="options">The resolved options.</param>
    /// <param name="createReplica">Creates a replica from its index, group and ground truth.</param>
    /// <param name="createState">Creates the state machine of a copy on shared storage.</param>
    internal static IReadOnlyList<ProcessRef> Deploy(
        StoreDeployment deployment,
        PrimaryBackupOptions options,
        Func<int, PrimaryBackupGroup, ShownWrites, PrimaryBackupReplica> createReplica,
        Func<ShownWrites, IReplicatedState> createState
    )
    {
        Arbiter? arbiter = Arbiter.Of(deployment.World, deployment.Component ?? deployment.Name)
            ?? Arbiter.Deploy(deployment, options);
        StoreDeployment dataNodes = deployment with { Nodes = options.DataNodes(deployment.Nodes) };
        StoreDeployment witnesses = deployment with
        {
            Nodes = arbiter is null ? [.. deployment.Nodes.Where(options.IsWitness)] : [],
        };
        int count = dataNodes.Nodes.Count;
        var group = new PrimaryBackupGroup(dataNodes, options, arbiter);
        deployment.Truth.PrimaryBackupCopies = count;
        deployment.World.Install(deployment.Name, group);
        ShownWrites[] shown = [.. dataNodes.Nodes.Select(node => new ShownWrites(deployment, node))];
        IReadOnlyList<ProcessRef> replicas = dataNodes.DeployReplicas(
            (place, _) => createReplica(place, group, shown[place])
        );
        group.Witnesses = witnesses.DeployReplicas(
            (place, _) => new PrimaryBackupWitness(options, count + place)
        );

        // No client reads the storage, so only its final contents enter the store's ground truth.
        StoreDeployment storage = deployment with
        {
            Name = $"{deployment.Name}.{StorageReplica.Role}",
            Nodes = group.StorageNodes,
        };
        IReadOnlyList<ProcessRef> copies = storage.DeployReplicas(
            (place, _) =>
            {
                var hidden = new ShownWrites(
                    storage with
                    {
                        Truth = new GroundTruth(),
                    },
                    storage.Nodes[place]
                );
                return new StorageReplica(options, count + place, group, hidden, createState(hidden), () =>
                    hidden.SurviveIn(deployment.Truth)
                );
            }
        );
        group.Replicas = [.. replicas, .. copies];
        GroupLinks.Register(deployment.World, group, options.Rules);
        return replicas;
    }
}
