using Simulation.Kernel.Options;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>disk-latency</c> fault.</summary>
internal sealed record DiskLatencyOptions : NodeTarget
{
    [Option("The latency added to each disk sync, as a duration or a distribution.")]
    public required Distribution Add { get; init; }

    [Option(
        "The maximum random variation of the added latency, in either direction. The added latency is "
            + "never negative."
    )]
    public SimDuration Jitter { get; init; }
}

/// <summary>A fault that adds latency to disk syncs.</summary>
internal sealed class DiskLatency(DiskLatencyOptions options) : DiskFault(options)
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<DiskLatencyOptions>(
            "disk-latency",
            "Adds constant or random latency to each disk sync on the selected nodes.",
            options => new DiskLatency(options)
        ) with
        {
            Class = FaultClass.Disk,
            Swarm = new(draw => draw.Milliseconds("add", 1, 100).AtOneNodeOrAll()) { Weight = 2 },
        };

    /// <inheritdoc/>
    protected override DiskRule CreateRule(FaultContext context) => new SlowRule(options, context);

    private sealed class SlowRule(DiskLatencyOptions options, FaultContext context) : DiskRule
    {
        private readonly FaultEffect.Tally _slowedTally = context.Effect.Of("sync slowed", "syncs slowed");

        public override SimDuration Delay()
        {
            _slowedTally.Add();
            long jitter = options.Jitter.Nanoseconds;
            long offset = jitter == 0 ? 0 : context.Random.NextBelow((2 * jitter) + 1) - jitter;
            return context.Effect.RecordDelay(options.Add.Draw(context.Random) + offset);
        }
    }
}
