using Simulation.Components.Services;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Queueing;
using Simulation.Testing;

namespace Simulation.Services.Tests;

public sealed class WorkStationTests
{
    private const long Second = 1_000_000_000;

    [Fact]
    public void Full_queue_sheds_the_oldest_job()
    {
        List<string> lines = [];
        using var test = new TestWorld();
        test.Add("n1", process =>
        {
            var options = new StationOptions
            {
                ServiceTime = Distribution.Constant(Second),
                Queue = new QueueOptions { Limit = 2, WhenFull = WhenFull.Shed },
            };
            var station = new WorkStation<string>(
                test.World.Topology.Nodes[0],
                (_, _) => process.RunAfter(1000.Seconds, () => { }),
                options,
                test.World.Random,
                (_, _) => { }
            );
            foreach (string job in (string[])["a", "b", "c", "d"])
            {
                bool isIn = station.TryEnter(job, out _, out string? shed);
                lines.Add($"{job} {isIn} {shed}");
            }
        });

        test.RunTo(1.Seconds);

        Assert.Equal(["a True ", "b True ", "c True ", "d True b"], lines);
    }

    [Fact]
    public void Withdrawing_a_job_frees_its_slot_and_preserves_the_queue_order()
    {
        using World world = Simulator.Current.CreateWorld(1);
        Node node = world.Topology.AddNode("n1", StoreWorld.Here);
        var queue = new QueueOptions { Limit = 3, WhenFull = WhenFull.Shed };
        var options = new StationOptions { Workers = 0, Queue = queue };
        var station = new WorkStation<string>(node, (_, _) => null!, options, world.Random, (_, _) => { });
        Assert.All((string[])["a", "b", "c"], job => Assert.Null(ShedFor(job)));

        Assert.True(station.Withdraw("b"));
        Assert.False(station.Withdraw("b"));

        Assert.Equal(2, station.QueuedCount);
        Assert.Equal([null, "a", "c"], ((string[])["d", "e", "f"]).Select(ShedFor));

        string? ShedFor(string job)
        {
            Assert.True(station.TryEnter(job, out _, out string? shed));
            return shed;
        }
    }

    [Fact]
    public void A_slow_node_takes_longer_for_the_same_job()
    {
        using World world = Simulator.Current.CreateWorld(1);
        Node node = world.Topology.AddNode("n1", StoreWorld.Here);
        node.SlowDown(3);
        var gap = Distribution.Constant(20 * Second);
        var options = new StationOptions { ServiceTime = Distribution.Constant(Second) };
        world.Deploy(node, "station@n1", () => new StationLoad("station", gap, options));

        world.RunUntil(SimTime.Zero + 30.Seconds);

        SampleSeries stays = world.Metrics.Samples("station", "stay");
        Assert.Equal([3 * Second], stays.In(SimTime.Zero, SimTime.MaxValue));
    }
}
