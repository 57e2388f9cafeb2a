using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Language.Format;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Running;

/// <summary>Extrapolates a design's monthly cost from a run.</summary>
internal static class CostMeasurer
{
    /// <summary>The number of hours in an average month, rounded down.</summary>
    private const int HoursPerMonth = 730;

    /// <summary>Returns the monthly cost, or null if the scenario has no prices.</summary>
    /// <param name="options">The nodes and the prices.</param>
    /// <param name="traffic">The traffic between locations during the run.</param>
    /// <param name="length">The duration over which the traffic was measured.</param>
    /// <param name="built">The nodes of the run, for naming those that are not billed.</param>
    public static CostOutcome? Measure(
        TopologyOptions options,
        IReadOnlyList<PlaceTraffic> traffic,
        SimDuration length,
        params IReadOnlyList<Node> built
    )
    {
        bool hasPrices = options.Regions.Any(region =>
            region.Value is { Egress: not null } or { NodeHour: not null }
            || region.Value.ByNode.Any(one => one.Value.NodeHour is not null)
        );
        if (options.Cost is null && !hasPrices)
        {
            return null;
        }

        CostOptions cost = options.Cost ?? new CostOptions();
        long nodes = options.Regions.Sum(region =>
            region.Value.NodeNames(region.Key).Sum(node => OfNode(options, region.Value, node).Micros)
        );
        Int128 month = (Int128)HoursPerMonth * 3_600.Seconds.Nanoseconds;
        List<LinkCost> links = [];
        foreach (PlaceTraffic flow in traffic)
        {
            if (PriceOf(flow, options, cost) is { } price)
            {
                Money money = price.For(flow.Bytes * month / length.Nanoseconds);
                links.Add(
                    new LinkCost(flow.Source.Region, flow.Target.Region, money, new ByteSize(flow.Bytes))
                );
            }
        }

        return new CostOutcome(
            new Money(nodes),
            new Money(links.Sum(link => link.Traffic.Micros)),
            new ByteSize(links.Sum(link => link.Egress.Bytes))
        )
        {
            Links = [.. links.GroupBy(link => (link.Source, link.Target)).Select(MergeZones)],
            UnbilledNodes =
            [
                .. built
                    .Where(node => node.IsDedicated && node.Processes.Count > 0)
                    .Select(node => node.Name),
            ],
        };
    }

    /// <summary>Returns the monthly cost of one node in a region.</summary>
    public static Money OfNode(TopologyOptions options, RegionOptions region, string node) =>
        region.SettingsOf(node) is { Billed: true } own
            ? new(
                (own.NodeHour ?? (options.Cost ?? new CostOptions()).NodeHour).PerHour.Micros * HoursPerMonth
            )
            : default;

    /// <summary>Sums the traffic between the zones of two regions into one link.</summary>
    private static LinkCost MergeZones(IGrouping<(string Source, string Target), LinkCost> zones) =>
        new(
            zones.Key.Source,
            zones.Key.Target,
            new Money(zones.Sum(link => link.Traffic.Micros)),
            new ByteSize(zones.Sum(link => link.Egress.Bytes))
        );

    /// <summary>
    /// Returns a flow's price per GB. Returns null for traffic within a zone or from users, which is free.
    /// </summary>
    private static TransferPrice? PriceOf(PlaceTraffic flow, TopologyOptions options, CostOptions cost) =>
        flow switch
        {
            _ when IsFromUsers(flow, options) => null,
            _ when flow.Source.Cloud != flow.Target.Cloud => options
                .Regions.First(region => region.Key == flow.Source.Region)
                .Value.Egress
                ?? cost.LeavingCloud,
            _ when flow.Source.Region != flow.Target.Region => cost.BetweenRegions,
            _ when flow.Source.Zone != flow.Target.Zone => cost.BetweenZones,
            _ => null,
        };

    /// <summary>
    /// Returns whether a flow comes from outside any cloud, or from a region without nodes. If no region names
    /// a cloud, all regions count as one cloud.
    /// </summary>
    private static bool IsFromUsers(PlaceTraffic flow, TopologyOptions options) =>
        flow.Source.Cloud.Length == 0
        && (
            flow.Target.Cloud.Length > 0
            || !options.Regions.Any(region =>
                region.Key == flow.Source.Region && region.Value.NodeNames(region.Key).Count > 0
            )
        );
}
