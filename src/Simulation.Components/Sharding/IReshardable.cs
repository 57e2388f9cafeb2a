using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Quantities;

namespace Simulation.Components.Sharding;

/// <summary>A running component whose shards an operator can change. A ring's or cache's shard is one node.</summary>
internal interface IReshardable
{
    /// <summary>The number of shards so far. A removed shard keeps its number.</summary>
    int ShardCount { get; }

    /// <summary>Whether a requested change has not ended. It is for reports only.</summary>
    bool IsResharding { get; }

    /// <summary>The progress of the change that was requested last.</summary>
    MoveProgress LatestProgress { get; }

    /// <summary>Makes <paramref name="target"/> carry out the resharding faults that name a component.</summary>
    static void Install(World world, string component, IReshardable target) =>
        world.Install(PartName(component), target);

    /// <summary>Returns what reshards a component, or null if it cannot be resharded.</summary>
    static IReshardable? Of(World world, string component) =>
        world.Installed<IReshardable>(PartName(component));

    /// <summary>Returns why a change cannot be requested now, or null if it can.</summary>
    FaultShortfall? FindObstacle(ShardCommand command) => null;

    /// <summary>Requests a new shard, and returns its number.</summary>
    int AddShard(Bandwidth rate);

    /// <summary>Requests that a shard, or the busiest for -1, be split. Returns the new shard's number.</summary>
    int SplitShard(int shard, Bandwidth rate) => throw new InvariantViolation("the shards cannot be split");

    /// <summary>Requests that a shard give up its keys.</summary>
    void RemoveShard(int shard, Bandwidth rate);

    private static string PartName(string component) => component + "/resharding";
}
