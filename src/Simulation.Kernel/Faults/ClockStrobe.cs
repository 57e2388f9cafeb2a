using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>clock-strobe</c> fault.</summary>
internal sealed record ClockStrobeOptions : NodeTarget
{
    [Option("How far the clocks jump forward before they jump back.", Min = "-365d", Max = "365d")]
    public required SimDuration Delta { get; init; }

    [Option("The interval between jumps.", Min = "1us")]
    public required SimDuration Period { get; init; }
}

/// <summary>A fault that repeatedly moves node clocks forward and back.</summary>
/// <remarks>Source: Jepsen's strobe-time nemesis.</remarks>
internal sealed class ClockStrobe(ClockStrobeOptions options) : Fault
{
    private IReadOnlyList<Node> _nodes = [];
    private long _activationId;
    private bool _isAhead;

    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<ClockStrobeOptions>(
            "clock-strobe",
            "Repeatedly moves node clocks forward and back, like Jepsen's strobe-time nemesis.",
            options => new ClockStrobe(options)
        ) with
        {
            Class = FaultClass.Clock,
            Swarm = new(draw =>
                draw.Milliseconds("delta", 1, 500).Milliseconds("period", 5, 500).AtOneNode()
            ),
        };

    /// <inheritdoc/>
    public override string Target => string.Join(" ", _nodes.Select(node => node.Name));

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        _nodes = options.SelectNodes(context);
        new JumpEvent(this, context).Fire(null, null, _activationId);
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context)
    {
        _activationId++;
        if (_isAhead)
        {
            ToggleClocks();
        }
    }

    private void ToggleClocks()
    {
        foreach (Node node in _nodes)
        {
            node.Clock.Shift(_isAhead ? SimDuration.Zero - options.Delta : options.Delta);
        }

        _isAhead = !_isAhead;
    }

    private sealed class JumpEvent(ClockStrobe fault, FaultContext context) : SimEvent
    {
        private readonly FaultEffect.Tally _jumps = context.Effect.Of("clock jump", "clock jumps");

        public override void Fire(object? message, object? sender, long tag)
        {
            if (tag == fault._activationId)
            {
                fault.ToggleClocks();
                _jumps.Add(fault._nodes.Count);
                context.World.Loop.After(fault.Options.Period, this, tag: tag);
            }
        }
    }

    private ClockStrobeOptions Options => options;
}
