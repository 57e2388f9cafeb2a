using Simulation.Checkers.Specials;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;

namespace Simulation.Messaging.Tests.Queues;

/// <summary>Tests queues under random broker, client and network faults.</summary>
public sealed class QueueFaultTests
{
    public static IEnumerable<TheoryDataRow> Cases =>
        from seed in TestScale.Seeds(8)
        from mode in new[] { BrokerMode.QuorumQueue, BrokerMode.ClassicQueue }
        select new TheoryDataRow(mode, (ulong)seed);

    [ScaledTheory]
    [MemberData(nameof(Cases))]
    internal void Confirmed_messages_are_delivered_under_random_faults(BrokerMode mode, ulong seed)
    {
        using var world = new QueueWorld(
            new MessageBrokerOptions { Mode = mode, DeliveryLimit = -1 },
            seed: seed
        );
        world.World.Topology.SetLinks(
            (_, _) => true,
            new LinkProfile { Latency = new Exponential(1_000_000), Loss = new Ratio(2_000) }
        );
        world.Produce(20.Milliseconds, until: 100.Seconds, clients: 3);
        IReadOnlyList<Node> members = world.Consume(
            3,
            QueueWorld.Work(5.Milliseconds) with
            {
                Prefetch = 20,
            }
        );
        RandomStream random = world.World.Random.Split("test faults");
        SimDuration time = 3.Seconds;
        for (int round = 0; round < 12; round++)
        {
            world.RunTo(time);
            Node node =
                random.NextBelow(4) == 0 ? members[random.NextBelow(3)] : world.Nodes[random.NextBelow(3)];
            time += 4.Seconds;
            Fail(world, node, random.NextBelow(4), time, cutsPower: mode == BrokerMode.QuorumQueue);
            time += new SimDuration(random.NextBelow(6_000_000_000));
        }

        world.RunTo(400.Seconds);

        TotalQueueResult result = TotalQueueCheck.Measure(world.History);
        Assert.Empty(result.Lost);
        Assert.Empty(result.Left);
        Assert.Empty(result.Unexpected);
        Assert.True(world.Sent.Count(sent => sent.Outcome == Outcome.Succeeded) > 4_000);
    }

    private static void Fail(QueueWorld world, Node node, int kind, SimDuration until, bool cutsPower)
    {
        switch (kind)
        {
            case 0:
                node.Crash(cutsPower);
                world.RunTo(until);
                node.Restart();
                break;
            case 1:
                node.Pause();
                world.RunTo(until);
                node.Resume();
                break;
            case 2:
                PacketRule cut = world.Isolate(node);
                world.RunTo(until);
                world.World.Network.RemoveRule(cut);
                break;
            default:
                node.Device.SlowDown(100);
                world.RunTo(until);
                node.Device.SpeedUp(100);
                break;
        }
    }
}
