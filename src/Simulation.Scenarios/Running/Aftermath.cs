using Simulation.Checkers.Durability;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Facts;

namespace Simulation.Scenarios.Running;

/// <summary>
/// What comes after a run in which writes seem lost: all faults are healed, all nodes start from their disks, and all
/// get time to agree, so that a write which is there is not taken for lost. A replica may hold one without showing it:
/// it is down, or waits for a leader to say what counts. Only the ground truth's aftermath tells of this time.
/// </summary>
internal static class Aftermath
{
    /// <summary>Longer than elections and the failovers of most databases take.</summary>
    private static readonly SimDuration Calm = 20.Seconds;

    private const int CalmsMax = 15;

    /// <summary>Whether a write seems lost while the world has yet to get over something.</summary>
    public static bool IsWorthwhile(World world, IReadOnlyList<ScheduledFault> faults, WorkloadRecord record)
    {
        SimTime now = world.Loop.Now;
        bool isUnsettled =
            faults.Any(fault => IsRecent(fault.Activations, now))
            || record.Replicas.Any(replica => IsRecent(world.Topology.Nodes[replica].Outages, now));
        if (!isUnsettled || record is not { IsKept: true, Truth: { } truth })
        {
            return false;
        }

        record.Fates = LostWrites.Find(record.Whole, truth, record.LiveReplicas, asked: record.History);
        return record.Fates.Count > 0;
    }

    /// <summary>Heals all faults, starts all nodes but the clients', and lets them settle.</summary>
    public static void Run(
        World world,
        IReadOnlyList<ScheduledFault> faults,
        IReadOnlyList<GroundTruth> truths,
        IReadOnlyList<Node> clients
    )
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

        foreach (ScheduledFault fault in faults)
        {
            fault.HealForGood();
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

    private static bool IsRecent(IReadOnlyList<(SimTime Start, SimTime? End)> times, SimTime now) =>
        times is [.., var last] && (last.End is not { } end || now - end < Calm);

    private static int Count(IReadOnlyList<GroundTruth> truths) => truths.Sum(truth => truth.Aftermath.Count);
}
