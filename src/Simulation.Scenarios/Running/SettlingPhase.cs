using Simulation.Checkers.Durability;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;

namespace Simulation.Scenarios.Running;

/// <summary>
/// The settling phase after a run, which decides what data survives. Faults are healed and stopped nodes restart,
/// except for the nodes that the scenario never brings back. Only the durability of writes, eventual
/// consistency and a script's verify() depend on this phase.
/// </summary>
internal static class SettlingPhase
{
    /// <summary>The phase ends after a period of this length in which no replica changes.</summary>
    private static readonly SimDuration QuietPeriod = 20.Seconds;

    private const int PeriodsMax = 15;

    /// <summary>
    /// The minimum number of periods to wait for diverged replicas, enough for a failover to start.
    /// </summary>
    private const int DivergedPeriodsMin = 3;

    /// <summary>Returns whether a fault is active or recent, and writes seem lost or replicas disagree.</summary>
    public static bool IsNeeded(World world, IReadOnlyList<ScheduledFault> faults, WorkloadRecord record)
    {
        if (!IsUnsettled(world, faults, record.Replicas) || record is not { IsKept: true, Truth: { } truth })
        {
            return false;
        }

        record.Fates = LostWrites.Find(record.Whole, truth, record.LiveReplicas, asked: record.History);
        return record.Fates.Count > 0
            || (
                record.Fates.Acknowledged > 0
                && new ReplicatedData(truth, record.Replicas, record.Outages).IsDiverged()
            );
    }

    /// <summary>Returns whether a fault is active or recent, and any store may not have settled.</summary>
    public static bool IsNeeded(
        World world,
        IReadOnlyList<ScheduledFault> faults,
        IReadOnlyList<ReplicatedData> stores,
        WriteAudit audit
    ) =>
        IsUnsettled(world, faults, stores.SelectMany(store => store.Replicas))
        && (
            audit.Findings.Any(finding => finding.Kind is WriteAnomaly.Lost or WriteAnomaly.Orphaned)
            || stores.Any(store =>
                store.Replicas.Any(replica => world.Topology.Nodes[replica].State != NodeState.Up)
            )
            || stores.Any(store => store.IsDiverged())
        );

    /// <summary>Heals the faults, starts the surviving servers and runs until their data stops changing.</summary>
    /// <remarks>With <c>isPatient</c>, replicas that disagree get the longest time to converge.</remarks>
    /// <param name="whenSettled">Runs the world further if the replicas have settled, or null.</param>
    /// <returns>False if the replicas still change and disagree when the phase ends.</returns>
    public static bool Run(
        World world,
        IReadOnlyList<ScheduledFault> faults,
        IReadOnlyList<ReplicatedData> stores,
        IReadOnlyList<GroundTruth> truths,
        IReadOnlyList<Node> clients,
        bool isPatient,
        Action? whenSettled
    )
    {
        world.Trace.Sink = null;
        world.Metrics.Close();
        ApplyBacklogs.Of(world).IsDraining = true;
        foreach (GroundTruth truth in truths)
        {
            truth.EndRun();
        }

        // The additional crash keeps a lost node down when its fault is healed.
        Node[] stopped = [.. clients, .. faults.SelectMany(fault => fault.PermanentlyLostNodes)];
        Array.ForEach(stopped, node => node.Crash());
        foreach (ScheduledFault fault in faults)
        {
            fault.HealForGood();
        }

        Node[] survivors = [.. world.Topology.Nodes.Except(stopped)];
        Array.ForEach(survivors, node => node.StartForGood());
        bool IsDiverged() => stores.Any(store => store.IsDiverged());
        int periodsMin = isPatient ? PeriodsMax : DivergedPeriodsMin;
        bool isQuiet = false;
        for (int period = 1; period <= PeriodsMax && !isQuiet; period++)
        {
            int changes = CountChanges(truths);
            world.RunUntil(world.Loop.Now + QuietPeriod);
            isQuiet =
                CountChanges(truths) == changes
                && (period >= periodsMin || !IsDiverged())
                && !HasRecentStall(world);
        }

        if (whenSettled is not null && (isQuiet || !IsDiverged()))
        {
            whenSettled();
        }

        Array.ForEach(survivors, node => node.Salvage());
        return isQuiet || !IsDiverged();
    }

    private static bool IsUnsettled(
        World world,
        IReadOnlyList<ScheduledFault> faults,
        IEnumerable<int> replicas
    ) =>
        faults.Any(fault => IsRecent(fault.Activations, world.Loop.Now))
        || HasRecentStall(world)
        || (faults.Count > 0 && ApplyBacklogs.Of(world).Exist)
        || replicas.Any(replica => IsRecent(world.Topology.Nodes[replica].Outages, world.Loop.Now));

    private static bool HasRecentStall(World world) =>
        StalledLinks.HaveWaitedSince(world, world.Loop.Now - QuietPeriod);

    private static bool IsRecent(IReadOnlyList<(SimTime Start, SimTime? End)> times, SimTime now) =>
        times is [.., var last] && (last.End is not { } end || now - end < QuietPeriod);

    private static int CountChanges(IReadOnlyList<GroundTruth> truths) =>
        truths.Sum(truth => truth.Aftermath.Count);
}
