using Simulation.Kernel.Events;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>flap</c> fault.</summary>
internal sealed record FlapOptions : NetworkTarget
{
    [Option("The duration of one down and up cycle.", Min = "1us")]
    public required SimDuration Period { get; init; }

    [Option(
        "The percentage of each period during which the link is down. Each period starts with the down "
            + "phase.",
        Min = "0%",
        Max = "100%"
    )]
    public Ratio Duty { get; init; } = new(500_000);
}

/// <summary>A fault that periodically takes a network link down and up.</summary>
internal sealed class Flap(FlapOptions options) : MessageFault(options)
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<FlapOptions>(
            "flap",
            "Periodically disconnects and reconnects the selected nodes or links. Messages are "
                + "dropped while they are down.",
            options => new Flap(options)
        ) with
        {
            Class = FaultClass.Network,
            Swarm = new(draw => draw.Milliseconds("period", 50, 2_000).Percent("duty", 10, 60).AtOneNode()),
        };

    /// <inheritdoc/>
    protected override PacketRule CreateRule(PacketFilter filter, FaultContext context)
    {
        var rule = new FlapRule(options, filter, context);
        rule.ScheduleNextPhase();
        return rule;
    }

    private sealed class FlapRule(FlapOptions options, PacketFilter filter, FaultContext context)
        : PacketRule,
            IEventTarget
    {
        private readonly FaultEffect.Tally _droppedTally = context.Effect.Of(
            "message dropped",
            "messages dropped"
        );
        private readonly SimTime _start = context.World.Loop.Now;

        private readonly long _downNanoseconds = (long)(
            (Int128)options.Period.Nanoseconds * options.Duty.Millionths / 1_000_000
        );

        internal override bool SilencesConnections =>
            _downNanoseconds >= TcpSchedule.WaitAfter(0, isDial: false).Nanoseconds;

        /// <summary>Lets the links between servers stall and resume with each phase.</summary>
        public void ScheduleNextPhase()
        {
            if (SilencesConnections)
            {
                SimTime now = context.World.Loop.Now;
                long end = IsDown(now) ? _downNanoseconds : options.Period.Nanoseconds;
                context.World.Loop.After(new SimDuration(end - PhaseAt(now)), this, null, null, 0);
            }
        }

        void IEventTarget.Fire(object? message, object? sender, long tag)
        {
            if (context.World.Network.Rules.Contains(this))
            {
                context.World.ActiveFaults.OnChanged();
                ScheduleNextPhase();
            }
        }

        public override bool Blocks(in Packet packet) =>
            filter.Matches(packet) && IsDown(context.World.Loop.Now);

        public override PacketFate Decide(in Packet packet)
        {
            if (!Blocks(packet))
            {
                return PacketFate.Pass;
            }

            _droppedTally.Add();
            return PacketFate.Drop("line down");
        }

        private bool IsDown(SimTime now) => PhaseAt(now) < _downNanoseconds;

        private long PhaseAt(SimTime now) => (now - _start).Nanoseconds % options.Period.Nanoseconds;
    }
}
