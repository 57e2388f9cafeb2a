using Simulation.Components.Products;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Topologies;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.DataTier.Transactions;

/// <content>The shorthand options for a primary with standbys, which map to the primary-backup
/// protocol.</content>
internal sealed partial record DatabaseOptions : IPrimaryBackupSettings
{
    [Option(
        "The location of the first primary. With 'replicas', the database consists of only those standbys and a "
            + "primary on the first node here. Without them, this is short for 'primary-backup.primary'.",
        Names = NameKind.Place
    )]
    public string? Primary { get; init; }

    [Option(
        "The locations of the standbys, with one on the first free node of each. Requires 'primary'.",
        Default = "the other entries of 'runs-on', if 'primary' is one of them",
        Names = NameKind.Place
    )]
    public IReadOnlyList<string> Replicas { get; init; } = [];

    [Option(
        "How a standby is promoted after the primary fails, in any database or product that has a primary. "
            + "With two tiers, as in aurora-global and cosmos-db, it applies to the promotion of a region."
    )]
    public PromoteOptions Promote { get; init; } = new();

    /// <inheritdoc/>
    public PrimaryBackupOptions EffectivePrimaryBackup() => Plan.Store.Settings.PrimaryBackup;

    /// <summary>The features of the product.</summary>
    internal ProductFeatures Features => Product?.Model.Features ?? ProductFeatures.All;

    /// <summary>The locations of the witnesses, which vote but hold no data.</summary>
    internal IEnumerable<string> Witnesses => Promote.Quorum.Except([Primary!, .. Replicas]);

    /// <summary>
    /// Returns the database's nodes. With a <see cref="Primary"/>, these are the first free node of each
    /// location.
    /// </summary>
    internal Node[] NodesOf(Topology topology) =>
        SelectNodes(topology.ServersIn(RunsOn), (node, place) => node.IsIn(place));

    /// <summary>Selects the database's nodes from the servers in <see cref="RunsOn"/>.</summary>
    internal T[] SelectNodes<T>(T[] servers, Func<T, string, bool> isIn)
    {
        var chosen = new List<T>();
        foreach (
            string place in Primary is null ? [] : (IEnumerable<string>)[Primary, .. Replicas, .. Witnesses]
        )
        {
            chosen.AddRange(servers.Where(node => isIn(node, place)).Except(chosen).Take(1).ToArray());
        }

        return Primary is null ? servers : [.. chosen];
    }
}
