using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Testing;

namespace Simulation.Kernel.Tests.Faults;

/// <summary>Tests the magnitude and scope of message faults.</summary>
public sealed class MessageFaultTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(700_000)]
    public void Packet_loss_matches_its_rate_with_and_without_correlation(int correlation)
    {
        using ChatterWorld chatter = new();
        ScheduledFault fault = ScheduledFault.Schedule(
            chatter.Test.World,
            ChatterWorld.Plan(
                PacketLoss.Kind,
                new PacketLossOptions { Loss = new Ratio(100_000), Correlation = new Ratio(correlation) }
            ) with
            {
                Length = null,
            }
        );
        chatter.Test.RunTo(21.Seconds);
        long dropped = chatter.Test.World.Metrics.Counter("network.dropped").Value;

        Assert.InRange(dropped, 1_100, 1_700);
        Assert.Equal($"{dropped:N0} messages dropped", fault.Effect.Line);
    }

    [Theory]
    [InlineData(0, 7, 13)]
    [InlineData(700_000, 69, 77)]
    public void Correlated_draws_repeat_at_the_configured_rate(
        int correlation,
        int leastPercent,
        int mostPercent
    )
    {
        const int rareBelow = 100_000;
        var chance = new CorrelatedRandom(new Ratio(correlation));
        var random = new RandomStream(3);

        int[] draws = [.. Enumerable.Range(0, 20_000).Select(_ => chance.NextMillionth(random))];

        int rare = draws.Count(draw => draw < rareBelow);
        int again = draws.Zip(draws.Skip(1)).Count(pair => pair.First < rareBelow && pair.Second < rareBelow);
        Assert.InRange(rare, 1_700, 2_300);
        Assert.InRange(100 * again / rare, leastPercent, mostPercent);
    }

    [Fact]
    public void Brownout_slows_nodes_and_delays_and_drops_messages()
    {
        using ChatterWorld chatter = new();
        ScheduledFault fault = chatter.Schedule(
            Brownout.Kind,
            new BrownoutOptions { Regions = ["lab"], SlowFactor = 10 }
        );

        chatter.Test.RunTo(1500.Milliseconds);
        Node[] slow = [.. chatter.Test.World.Topology.Nodes.Where(node => node.Slowness == 10)];
        chatter.Test.RunTo(3.Seconds);

        Assert.Equal(["a", "b"], slow.Select(node => node.Name));
        Assert.Matches(
            "^[0-9]+ messages dropped, [0-9]+ messages delayed, [0-9]+ messages slowed, 2 nodes slowed down$",
            fault.Effect.Line
        );
    }

    [Fact]
    public void Isolated_region_exchanges_no_messages_with_other_regions()
    {
        using ChatterWorld chatter = new();
        ScheduledFault fault = chatter.Schedule(
            RegionIsolated.Kind,
            new RegionIsolatedOptions { Region = "far" }
        );

        chatter.Test.RunTo(2.Seconds);

        Assert.Equal("far", fault.Target);
        Assert.DoesNotContain(chatter.ReceivedDuring(1, 2), pair =>
            pair.Contains('c', StringComparison.Ordinal)
        );
        Assert.Contains("a>b", chatter.ReceivedDuring(1, 2));
    }
}
