using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>clock-jump</c> fault.</summary>
internal sealed record ClockJumpOptions : NodeTarget
{
    [Option(
        "How far the clocks jump forward. A negative value makes them jump backward.",
        Min = "-365d",
        Max = "365d"
    )]
    public required SimDuration By { get; init; }

    [Option(
        "The delay after the jump before NTP starts to correct the clock. If off, the clock stays "
            + "wrong until the fault ends."
    )]
    public SimDuration? CorrectedAfter { get; init; }

    [Option(
        "The rate at which NTP slews the clock to the correct time, in parts per million. With 0, "
            + "NTP steps the clock immediately.",
        Min = "0",
        Max = "500000"
    )]
    public int SlewPpm { get; init; }
}

/// <summary>
/// A fault that makes node clocks jump once, like a leap second or a manual adjustment. The clocks stay wrong
/// until NTP steps or slews them back, or until the fault ends.
/// </summary>
/// <remarks>
/// Source: Mills, "Computer Network Time Synchronization", 2nd edition, chapter 2. ntpd steps a clock that is
/// more than 128 ms off, and slews smaller offsets at up to 500 ppm.
/// </remarks>
internal sealed class ClockJump(ClockJumpOptions options)
    : NodeFault(options, "clock jumped", "clocks jumped")
{
    private static readonly SimDuration SlewStep = 10.Milliseconds;

    private readonly List<Jump> _jumps = [];

    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<ClockJumpOptions>(
            "clock-jump",
            "Makes node clocks jump once. They stay wrong until NTP corrects them or the fault ends.",
            options => new ClockJump(options)
        ) with
        {
            Class = FaultClass.Clock,
            Swarm = new(draw => draw.Milliseconds("by", -2_000, 2_000).AtOneNodeOrAll()),
        };

    /// <inheritdoc/>
    protected override void Hurt(Node node, FaultContext context)
    {
        var jump = new Jump(node, options, context);
        _jumps.Add(jump);
        node.Clock.Shift(options.By);
        if (options.CorrectedAfter is { } after)
        {
            context.World.Loop.After(after, jump);
        }
    }

    /// <inheritdoc/>
    protected override void Mend(Node node, FaultContext context)
    {
        Jump jump = _jumps.Find(other => ReferenceEquals(other.Node, node))!;
        _jumps.Remove(jump);
        jump.End();
    }

    /// <summary>Tracks the remaining offset that the jump caused on one clock.</summary>
    private sealed class Jump(Node node, ClockJumpOptions options, FaultContext context) : SimEvent
    {
        private SimDuration _remainingOffset = options.By;

        public Node Node => node;

        public void End()
        {
            node.Clock.Shift(SimDuration.Zero - _remainingOffset);
            _remainingOffset = SimDuration.Zero;
        }

        /// <summary>Applies an NTP correction: either the whole step or one slew increment.</summary>
        public override void Fire(object? message, object? sender, long tag)
        {
            if (_remainingOffset == SimDuration.Zero)
            {
                return;
            }

            long slewIncrement = SlewStep.Nanoseconds * options.SlewPpm / 1_000_000;
            long offset = _remainingOffset.Nanoseconds;
            if (options.SlewPpm == 0 || Math.Abs(offset) <= slewIncrement)
            {
                End();
                context.Effect.Of("clock corrected", "clocks corrected").Add();
                return;
            }

            var correction = new SimDuration(Math.Sign(offset) * slewIncrement);
            node.Clock.Shift(SimDuration.Zero - correction);
            _remainingOffset -= correction;
            context.World.Loop.After(SlewStep, this);
        }
    }
}
