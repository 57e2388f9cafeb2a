using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>clock-uncertainty</c> fault.</summary>
internal sealed record ClockUncertaintyOptions : NodeTarget
{
    [Option(
        "The maximum clock error just before the next time server poll. Like the upper bound of "
            + "Spanner's TrueTime epsilon.",
        Min = "1us"
    )]
    public required SimDuration Interval { get; init; }

    [Option("The maximum clock error just after a time server poll.")]
    public SimDuration Floor { get; init; } = 1.Milliseconds;

    [Option("The interval at which each clock polls a time server.", Min = "1ms")]
    public SimDuration Poll { get; init; } = 30.Seconds;

    /// <inheritdoc/>
    public override IEnumerable<(string Key, string Message)> Validate()
    {
        foreach ((string Key, string Message) problem in base.Validate())
        {
            yield return problem;
        }

        if (Floor > Interval)
        {
            yield return ("floor", "'floor' must not be greater than 'interval'");
        }

        if (Interval - Floor >= Poll)
        {
            yield return (
                "interval",
                "'interval' minus 'floor' must be less than 'poll', or a slow clock would stop"
            );
        }
    }
}

/// <summary>
/// A fault that models the error of synchronized clocks. The error is small after each time server poll and
/// grows until the next one, in a random direction on each node.
/// </summary>
/// <remarks>
/// Source: Corbett et al., "Spanner", OSDI 2012, section 3. The error is a sawtooth from 1 to 7 ms that grows
/// by 200 us per second over 30 s.
/// </remarks>
internal sealed class ClockUncertainty(ClockUncertaintyOptions options) : Fault
{
    private readonly List<Sawtooth> _clockErrors = [];

    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<ClockUncertaintyOptions>(
            "clock-uncertainty",
            "Gives each clock a sawtooth error that is small after a time server poll and grows to "
                + "'interval' before the next one.",
            options => new ClockUncertainty(options)
        ) with
        {
            Class = FaultClass.Clock,
        };

    /// <inheritdoc/>
    public override string Target =>
        string.Join(" ", _clockErrors.Select(clockError => clockError.Node.Name));

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        _clockErrors.Clear();
        foreach (Node node in options.SelectNodes(context))
        {
            var clockError = new Sawtooth(node, options, context);
            _clockErrors.Add(clockError);
            clockError.Fire(null, null, 0);
        }
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context)
    {
        foreach (Sawtooth clockError in _clockErrors)
        {
            clockError.End();
        }
    }

    private sealed class Sawtooth(Node node, ClockUncertaintyOptions options, FaultContext context) : SimEvent
    {
        private readonly FaultEffect.Tally _polls = context.Effect.Of(
            "clock set by a time server",
            "clocks set by a time server"
        );
        private SimDuration _offset;
        private AppliedDrift? _appliedDrift;
        private bool _isHealed;

        public Node Node => node;

        public override void Fire(object? message, object? sender, long tag)
        {
            if (_isHealed)
            {
                return;
            }

            Undo();
            bool isAhead = context.Random.NextBelow(2) == 0;
            long floor = context.Random.NextBelow(options.Floor.Nanoseconds + 1);
            _offset = new SimDuration(isAhead ? floor : -floor);
            long growth = options.Interval.Nanoseconds - options.Floor.Nanoseconds;
            int ppm = (int)((Int128)growth * 1_000_000 / options.Poll.Nanoseconds);
            node.Clock.Shift(_offset);
            _appliedDrift = AppliedDrift.Begin(node, isAhead ? ppm : -ppm, context.World.Loop);
            node.Clock.RecordPoll();
            _polls.Add();
            context.World.Loop.After(options.Poll, this);
        }

        public void End()
        {
            _isHealed = true;
            Undo();
            node.Clock.ClearLastPoll();
        }

        private void Undo()
        {
            _appliedDrift?.End(context.World.Loop);
            node.Clock.Shift(SimDuration.Zero - _offset);
            _offset = SimDuration.Zero;
            _appliedDrift = null;
        }
    }
}
