using Simulation.Checkers.Durability;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Facts;

namespace Simulation.Scenarios.Running;

/// <summary>
/// What comes after a run: nodes that were down at its end start again from their disks, and all get time to read
/// them, so that a write which is there is not taken for lost. Only the ground truth's aftermath tells of it.
/// </summary>
internal static class Aftermath
{
    /// <summary>Longer than elections and the failovers of most databases take.</summary>
    private static readonly SimDuration Calm = 20.Seconds;

    private const int CalmsMax = 15;

    /// <summary>Whether a write seems lost that a replica may hold which is down, or has only just come back.</summary>
    public static bool IsWorthwhile(World world, WorkloadRecord record) =>
        record is { IsKept: true, Truth: { } truth }
        && record.Replicas.Any(replica => WasOutLately(world.Topology.Nodes[replica], world.Loop.Now))
        && LostWrites.Find(record.Whole, truth, record.LiveReplicas).Count > 0;

    /// <summary>Starts all nodes but the clients', and lets them settle.</summary>
    public static void Run(World world, IReadOnlyList<GroundTruth> truths, IReadOnlyList<Node> clients)
    {
        world.Trace.Sink = null;
        world.Metrics.Close();
        foreach (GroundTruth truth in truths)
        {
            truth.EndRun();
        }

        foreach (Node client in clients)
        {
            client.Crash();
        }

        foreach (Node node in world.Topology.Nodes.Except(clients))
        {
            node.StartForGood();
        }

        int before = -1;
        for (int calm = 0; calm < CalmsMax && Count(truths) > before; calm++)
        {
            before = Count(truths);
            world.RunUntil(world.Loop.Now + Calm);
        }
    }

    /// <summary>A replica that has started again shows nothing of its log until a leader says what counts.</summary>
    private static bool WasOutLately(Node node, SimTime now) =>
        node.State != NodeState.Up || (node.Outages is [.., (_, { } end)] && now - end < Calm);

    private static int Count(IReadOnlyList<GroundTruth> truths) => truths.Sum(truth => truth.Aftermath.Count);
}
