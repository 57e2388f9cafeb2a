using Simulation.Components.Products;

namespace Simulation.Stores.Products;

/// <summary>The known gaps of the products that run on Raft, if the disk of a replica stalls.</summary>
internal static class DiskGaps
{
    public static ModelGap StalledLeader { get; } =
        ModelGap.Conditional(
            "The effect of a stalled disk on a leader that is modelled with Raft.",
            While(
                Circumstance.LeaderDiskStalled,
                "The leader's disk stalled, and the model committed on its followers alone. The real product is "
                    + "not known to do that."
            )
        );

    public static ModelGap StalledEtcdFollower { get; } =
        ModelGap.Conditional(
            "The wait of a follower's clients for its disk.",
            While(
                Circumstance.FollowerDiskStalled,
                "An etcd member applies nothing while its disk is stalled, so the clients that use it time out. In "
                    + "the model, a follower kept answering them."
            )
        );

    private static GapCondition While(Circumstance stall, string reason) =>
        GapCondition.While(reason, "Pause the node instead", GapClaims.GoodService, stall);
}
