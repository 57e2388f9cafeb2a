using Simulation.Components.Products;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Products;

/// <summary>The conditions under which a run meets a known gap of RDS, Aurora or DynamoDB.</summary>
internal static class AmazonGaps
{
    /// <summary>The time within which Aurora typically recreates an instance.</summary>
    private static readonly SimDuration ReplacedAfter = 10.Minutes;

    public static GapCondition Replacement { get; } =
        new(
            "The provider replaces a lost instance, typically within 10 minutes. In the model it stayed "
                + "down for longer.",
            "Set the fault's 'for' to the time of the replacement",
            GapClaims.Outage,
            run =>
                run.Outages.Where(one =>
                        (one.IsRegionUp || run.OwnNodeCount == 1)
                        && (one.End ?? run.End) - one.Start > ReplacedAfter
                    )
                    .Min(one => (SimTime?)(one.Start + ReplacedAfter))
        );

    public static GapCondition StrongMember { get; } =
        new(
            "DynamoDB keeps a region's replica in three zones, so it survives the loss of a node or zone. "
                + "The model has one member in each region, and lost it.",
            "Fail whole regions only",
            GapClaims.Outage,
            run =>
                run.Product!.Choice("MultiRegionConsistency") == "STRONG"
                    ? run.Outages.Where(one => one.IsRegionUp).Min(one => (SimTime?)one.Start)
                    : null
        );
}
