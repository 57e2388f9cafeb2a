using Simulation.Kernel.Time;

namespace Simulation.Results.Running;

/// <summary>What the members of a topology did in each step of a run.</summary>
/// <param name="Step">The length of a step.</param>
/// <param name="Hashes">The trace's fingerprint at the end of each step.</param>
/// <param name="Flows">The messages from callers to the components that they use, and among replicas.</param>
/// <param name="Shards">The load on each shard.</param>
internal sealed record ActivityOutcome(
    SimDuration Step,
    IReadOnlyList<ulong> Hashes,
    IReadOnlyList<MessageFlow> Flows,
    IReadOnlyList<ShardActivity> Shards
)
{
    private const int StepsMax = 300;

    private static readonly long[] RoundMilliseconds =
    [
        10,
        50,
        100,
        250,
        500,
        1_000,
        2_000,
        5_000,
        10_000,
        30_000,
    ];

    /// <summary>The periods in which a resource was fully used.</summary>
    public IReadOnlyList<FullResource> FullResources { get; init; } = [];

    /// <summary>Returns a round step that divides a duration into at most 300 parts.</summary>
    public static SimDuration StepFor(SimDuration duration)
    {
        double needed = duration.TotalMilliseconds / StepsMax;
        long wholeMinutes = 60_000 * (long)Math.Ceiling(needed / 60_000);
        return 1.Milliseconds * RoundMilliseconds.FirstOrDefault(step => step >= needed, wholeMinutes);
    }

    /// <summary>Returns the number of steps in a duration, which is at least 1. The last step may be shorter.</summary>
    public static int CountSteps(SimDuration duration, SimDuration step) =>
        (int)Math.Max(1, (duration.Nanoseconds + step.Nanoseconds - 1) / step.Nanoseconds);
}

/// <summary>The processes of a member on one node, or in one region if the member is large or a workload.</summary>
/// <param name="Node">The node, or the first of the region's nodes that sent or received a message.</param>
internal sealed record FlowEnd(int Member, int Node, bool IsWholeRegion);

/// <summary>The number of messages that one end sent to another in each step, whether or not they arrived.</summary>
internal sealed record MessageFlow(FlowEnd From, FlowEnd To, int[] Counts);

/// <summary>The requests that a shard answered in each step, and its queue at the end of each step.</summary>
internal sealed record ShardActivity(int Member, int Shard, long[] Requests, long[] Queue);

/// <summary>A period in which a resource was busy for at least 90% of the time.</summary>
/// <param name="Kind">The resource, such as <c>workers</c>.</param>
/// <param name="Owner">The name of its component, node or link.</param>
/// <param name="Member">The member that owns it, or null if it belongs to a node or link.</param>
/// <param name="Node">Its node, or null if it has none.</param>
internal sealed record FullResource(
    string Kind,
    string Owner,
    int? Member,
    int? Node,
    SimTime Start,
    SimTime End
)
{
    /// <summary>The shard whose replica owns the resource, or null.</summary>
    public int? Shard { get; init; }
}
