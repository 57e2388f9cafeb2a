using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Networking;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Tells the network which members of a product's group keep a connection to each other.</summary>
internal static class GroupLinks
{
    public static void Register(World world, PrimaryBackupGroup group, ServerRules rules)
    {
        if (rules.ReplicationLink is { } replication)
        {
            ServerLinks.Register(
                world,
                new(replication, () => OfBackups(world, group)) { EndWithRole = true }
            );
        }

        if (rules.MonitorLink is not { } monitoring || group.Arbiter is not { } arbiter)
        {
            return;
        }

        ServerLinks.Register(
            world,
            new(monitoring, () =>
                arbiter.Members.SelectMany(monitor =>
                    group.Replicas.Select(server => new LinkEnds(monitor, server))
                )
            )
            {
                AreMutual = arbiter.IsOnPrimaries,
            }
        );
        if (group.ArbiterIndex == 0)
        {
            ServerLinks.Register(world, PeerLinks.Among(monitoring, arbiter.Members));
        }
    }

    private static IEnumerable<LinkEnds> OfBackups(World world, PrimaryBackupGroup group) =>
        group
            .Replicas.Where(replica => !world.Roles.IsLeading(replica))
            .Select(backup => new LinkEnds(backup, group.Replicas[group.LastPrimary.Index]));
}
