using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Language.Format;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Tests.Scenarios.Running;

public sealed class CostMeasurerTests
{
    private const long Gigabyte = 1_000_000_000;

    private static readonly Place Home = new("aws", "eu", "a");
    private static readonly SimDuration Hour = 3_600.Seconds;

    [Theory]
    [InlineData("aws", "eu", "a", 0)]
    [InlineData("aws", "eu", "b", 1)]
    [InlineData("aws", "us", "a", 2)]
    [InlineData("gcp", "eu", "a", 9)]
    [InlineData("", "internet", "", 9)]
    public void Traffic_is_priced_by_the_boundary_that_it_crosses(
        string cloud,
        string region,
        string zone,
        int cents
    )
    {
        var flow = new PlaceTraffic(Home, new Place(cloud, region, zone), Gigabyte);

        CostOutcome? cost = CostMeasurer.Measure(Priced(), [flow], Hour);

        Assert.Equal(cents * 730 * 10_000L, cost!.Traffic.Micros);
        Assert.Equal(cents == 0 ? 0 : Gigabyte, cost.Egress.Bytes);
    }

    [Fact]
    public void Traffic_cost_is_itemized_by_link_and_sums_to_the_total()
    {
        PlaceTraffic[] flows =
        [
            new(Home, new Place("gcp", "us", "a"), Gigabyte),
            new(Home, new Place("gcp", "us", "b"), Gigabyte),
            new(new Place("gcp", "us", "a"), Home, Gigabyte),
            new(Home, new Place("aws", "eu", "b"), Gigabyte),
            new(Home, Home, Gigabyte),
        ];

        CostOutcome cost = CostMeasurer.Measure(Priced(), flows, Hour)!;

        Assert.Equal(
            [("eu", "us", 2 * Gigabyte), ("us", "eu", Gigabyte), ("eu", "eu", Gigabyte)],
            cost.Links.Select(link => (link.Source, link.Target, link.Egress.Bytes))
        );
        Assert.Equal(18 * 730 * 10_000L, cost.Links[0].Traffic.Micros);
        Assert.Equal(cost.Traffic.Micros, cost.Links.Sum(link => link.Traffic.Micros));
    }

    [Fact]
    public void Ingress_from_clients_is_free()
    {
        var flow = new PlaceTraffic(new Place("", "internet", ""), Home, Gigabyte);

        CostOutcome? cost = CostMeasurer.Measure(Priced(), [flow], Hour);

        Assert.Equal(0, cost!.Traffic.Micros);
    }

    [Theory]
    [InlineData("eu", "us", 2)]
    [InlineData("us", "eu", 2)]
    [InlineData("internet", "eu", 0)]
    public void Regions_without_a_cloud_are_priced_as_one_cloud(string source, string target, int cents)
    {
        var flow = new PlaceTraffic(new Place("", source, ""), new Place("", target, ""), Gigabyte);

        CostOutcome? cost = CostMeasurer.Measure(Priced(), [flow], Hour);

        Assert.Equal(cents * 730 * 10_000L, cost!.Traffic.Micros);
    }

    [Fact]
    public void A_regional_node_price_overrides_the_default()
    {
        TopologyOptions options = Priced() with
        {
            Regions =
            [
                KeyValuePair.Create("eu", new RegionOptions { Nodes = ["n1", "n2"] }),
                KeyValuePair.Create("us", new RegionOptions { Nodes = ["n3"], NodeHour = Dollar }),
            ],
        };

        CostOutcome? cost = CostMeasurer.Measure(options, [], Hour);

        Assert.Equal("$1022.00", cost!.Nodes.ToString());
        Assert.Equal(cost.Nodes, cost.Month);
    }

    [Fact]
    public void Without_prices_there_is_no_cost()
    {
        Assert.Null(CostMeasurer.Measure(new TopologyOptions(), [], Hour));
    }

    private static HourlyPrice Dollar => new(new Money(1_000_000));

    private static TransferPrice Cents(int cents) => new(new Money(cents * 10_000L));

    private static TopologyOptions Priced() =>
        new()
        {
            Regions =
            [
                KeyValuePair.Create("eu", new RegionOptions { Nodes = ["n1"] }),
                KeyValuePair.Create("us", new RegionOptions { Nodes = ["n2"] }),
            ],
            Cost = new CostOptions
            {
                NodeHour = new HourlyPrice(new Money(200_000)),
                BetweenZones = Cents(1),
                BetweenRegions = Cents(2),
                LeavingCloud = Cents(9),
            },
        };
}
