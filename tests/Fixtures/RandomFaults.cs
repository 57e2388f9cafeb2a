using Simulation.Components.Workloads;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;

namespace Simulation.Fixtures;

/// <summary>
/// Runs 32 seconds of load on a lossy network while nodes crash or are partitioned one at a time.
/// </summary>
internal static class RandomFaults
{
    private const int Rounds = 8;

    /// <summary>
    /// Runs the load and the faults. Each round crashes a node, or isolates it with one client, for 2.5 s.
    /// The primary, if any, is chosen about half of the time. The run ends with 6 s without faults.
    /// </summary>
    public static void Run(StoreWorld store)
    {
        store.World.Topology.SetLinks(
            (_, _) => true,
            new LinkProfile
            {
                Latency = new UniformUpTo(4.Milliseconds),
                Loss = new Ratio(5_000),
                Duplicate = new Ratio(5_000),
            }
        );
        Workload load = store.Load(
            StoreWorld.Plan(StoreWorld.At(4_000 * Rounds)) with
            {
                Retry = new RetryPlan(),
                Transport = Transport.Datagrams,
                Arrival = new Arrival.Open(new UniformUpTo(20.Milliseconds)),
            }
        );
        RandomStream random = store.World.Random.Split("test faults");
        for (int round = 0; round < Rounds; round++)
        {
            store.RunFor(1_500);
            Node[] primaries = [.. store.World.Roles.NodesIn("primary")];
            Node node =
                primaries.Length > 0 && random.NextBelow(2) == 0
                    ? primaries[^1]
                    : store.Nodes[random.NextBelow(store.Nodes.Count)];
            CrashOrIsolate(store, random.NextBelow(2) == 0, node, load.Clients[random.NextBelow(3)].Node);
        }

        store.RunFor(6_000);
    }

    private static void CrashOrIsolate(StoreWorld store, bool crashes, Node node, Node client)
    {
        if (crashes)
        {
            node.Crash();
            store.RunFor(2_500);
            node.Restart();
        }
        else
        {
            PacketRule cut = store.Isolate(node, client);
            store.RunFor(2_500);
            store.Heal(cut);
        }
    }
}
