using Simulation.Kernel.Networking;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>fail-slow-then-recover</c> fault.</summary>
internal sealed record FailSlowOptions : NetworkTarget
{
    [Option("The latency added to each message at the peak of the fault.", Min = "1us")]
    public required SimDuration Peak { get; init; }
}

/// <summary>A fault that gradually slows nodes down and then lets them recover.</summary>
internal sealed class FailSlow(FailSlowOptions options) : MessageFault(options)
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<FailSlowOptions>(
            "fail-slow-then-recover",
            "Gradually increases message latency to a peak in the middle of the fault, then "
                + "decreases it to normal.",
            options => new FailSlow(options)
        ) with
        {
            Class = FaultClass.Gray,
            Swarm = new(draw => draw.Milliseconds("peak", 20, 500).AtOneNode()),
        };

    /// <inheritdoc/>
    protected override PacketRule CreateRule(PacketFilter filter, FaultContext context) =>
        new RampRule(options, filter, context);

    private sealed class RampRule(FailSlowOptions options, PacketFilter filter, FaultContext context)
        : PacketRule
    {
        private readonly FaultEffect.Tally _delayedTally = context.Effect.Of(
            "message delayed",
            "messages delayed"
        );
        private readonly SimTime _start = context.World.Loop.Now;

        public override PacketFate Decide(in Packet packet)
        {
            if (!filter.Matches(packet))
            {
                return PacketFate.Pass;
            }

            _delayedTally.Add();
            return PacketFate.DelayBy(CurrentDelay());
        }

        /// <summary>
        /// Returns the current added latency. If the fault has no end, the latency rises for one minute and
        /// then stays at the peak.
        /// </summary>
        private SimDuration CurrentDelay()
        {
            long elapsed = (context.World.Loop.Now - _start).Nanoseconds;
            long half = (context.Length ?? 2.Minutes).Nanoseconds / 2;
            long height =
                elapsed <= half || context.Length is null ? Math.Min(elapsed, half) : (2 * half) - elapsed;
            return new SimDuration((long)((Int128)options.Peak.Nanoseconds * Math.Max(0, height) / half));
        }
    }
}
