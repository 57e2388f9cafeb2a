using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>compaction-stall</c> fault.</summary>
internal sealed record CompactionStallOptions : NodeTarget
{
    [Option("The disk stall after the fault ends, per record of compaction backlog.", Min = "0ns")]
    public SimDuration Each { get; init; } = 100.Microseconds;

    [Option("The maximum disk stall after the fault ends.", Min = "0ms")]
    public SimDuration StallMax { get; init; } = 5.Seconds;
}

/// <summary>
/// A fault that suspends snapshots and log compaction, so logs grow. When the fault ends, the disk stalls
/// while the backlog is compacted.
/// </summary>
/// <remarks>
/// Source: Balmau et al., "SILK: Preventing Latency Spikes in Log-Structured Merge Key-Value Stores", USENIX
/// ATC 2019, section 2.3, on write stalls caused by postponed compaction.
/// </remarks>
internal sealed class CompactionStall(CompactionStallOptions options)
    : NodeFault(options, "compaction held", "compactions held", isTouch: false)
{
    private readonly List<(Node Node, long Before)> _suspendedNodes = [];

    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<CompactionStallOptions>(
            "compaction-stall",
            "Suspends snapshots and log compaction. When the fault ends, the disk stalls while the "
                + "backlog is compacted.",
            options => new CompactionStall(options)
        ) with
        {
            Class = FaultClass.Store,
            NeedsRecords = true,
            Swarm = new(draw => draw.With("stall-max", "1s").AtOneNodeOrAll()),
        };

    /// <inheritdoc/>
    private protected override NodeRequirement Requirement => NodeRequirement.Records;

    /// <inheritdoc/>
    protected override void Hurt(Node node, FaultContext context)
    {
        node.Device.HoldCompaction();
        _suspendedNodes.Add((node, CountRecords(node)));
    }

    /// <inheritdoc/>
    protected override void Mend(Node node, FaultContext context)
    {
        (Node Node, long Before) held = _suspendedNodes.Find(other => ReferenceEquals(other.Node, node));
        _suspendedNodes.Remove(held);
        node.Device.ResumeCompaction();
        long backlog = Math.Max(0, CountRecords(node) - held.Before);
        context.Effect.Of("record left to compact", "records left to compact").Add(backlog);
        SimDuration compactionTime = options.Each * backlog;
        SimDuration stall = compactionTime < options.StallMax ? compactionTime : options.StallMax;
        if (stall > SimDuration.Zero)
        {
            node.Device.Stall();
            context.World.Loop.After(stall, new StallEnd(node));
            context.Effect.Of("ms of disk stall", "ms of disk stalls").Add(stall.Nanoseconds / 1_000_000);
        }
    }

    private static long CountRecords(Node node) => node.Processes.Sum(process => process.CountRecords());

    private sealed class StallEnd(Node node) : SimEvent
    {
        public override void Fire(object? message, object? sender, long tag) => node.Device.Unstall();
    }
}
