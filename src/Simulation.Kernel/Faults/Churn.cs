using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>churn</c> fault.</summary>
internal sealed record ChurnOptions : NodeTarget
{
    private static readonly SimDuration CycleMin = 100.Microseconds;

    [Option("The time to failure: how long a node stays up. Sampled again for each cycle.")]
    public required Distribution Up { get; init; }

    [Option("The time to repair: how long a node stays down. Sampled again for each cycle.")]
    public required Distribution Down { get; init; }

    [Option(
        "Whether unsynced writes are lost, as in a power failure. If false, only the processes die "
            + "and their writes still reach the disk."
    )]
    public bool LoseUnsynced { get; init; } = true;

    /// <inheritdoc/>
    public override IEnumerable<(string Key, string Message)> Validate() =>
        MeanCycleNanoseconds() >= CycleMin.Nanoseconds
            ? base.Validate()
            : base.Validate().Append(("up", $"'up' and 'down' together must average at least {CycleMin}"));

    /// <summary>Estimates the mean time between crashes from a fixed sample.</summary>
    private double MeanCycleNanoseconds()
    {
        var random = new RandomStream(seed: 0);
        return Enumerable.Range(0, 256).Average(_ => (double)Up.Draw(random) + Down.Draw(random));
    }
}

/// <summary>A fault that repeatedly crashes and restarts each node, independently of the other nodes.</summary>
/// <remarks>
/// Source: Barlow and Proschan, "Statistical Theory of Reliability and Life Testing", Holt 1975, chapter 7
/// (alternating renewal). A node's availability is Up / (Up + Down).
/// </remarks>
internal sealed class Churn(ChurnOptions options) : Fault
{
    private readonly List<FailureCycle> _cycles = [];

    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<ChurnOptions>(
            "churn",
            "Repeatedly crashes and restarts each node, with independent random uptimes and downtimes.",
            options => new Churn(options)
        ) with
        {
            Class = FaultClass.Node,
        };

    /// <inheritdoc/>
    public override string Target => string.Join(" ", _cycles.Select(cycle => cycle.Node.Name));

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect => FaultShortfall.ByChance;

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        _cycles.Clear();
        FaultEffect.Tally crashes = context.Effect.Of("crash", "crashes");
        foreach (Node node in options.SelectNodes(context))
        {
            var cycle = new FailureCycle(node, options, context, crashes);
            _cycles.Add(cycle);
            cycle.Begin();
        }
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context)
    {
        foreach (FailureCycle cycle in _cycles)
        {
            cycle.End();
        }
    }

    /// <summary>Alternates one node between up and down, using a separate random stream.</summary>
    private sealed class FailureCycle(
        Node node,
        ChurnOptions options,
        FaultContext context,
        FaultEffect.Tally crashes
    ) : SimEvent
    {
        private readonly RandomStream _random = new(context.Random.NextBits());
        private bool _isDown;
        private bool _isHealed;

        public Node Node => node;

        public void Begin() => ScheduleTransition(options.Up);

        public void End()
        {
            _isHealed = true;
            Repair();
        }

        public override void Fire(object? message, object? sender, long tag)
        {
            if (_isDown)
            {
                context.World.ControlPlane.Do(Repair);
            }
            else if (!_isHealed)
            {
                _isDown = true;
                node.Crash(options.LoseUnsynced);
                crashes.Add();
                ScheduleTransition(options.Down);
            }
        }

        private void Repair()
        {
            if (!_isDown)
            {
                return;
            }

            _isDown = false;
            node.Restart();
            if (!_isHealed)
            {
                ScheduleTransition(options.Up);
            }
        }

        private void ScheduleTransition(Distribution length) =>
            context.World.Loop.After(new SimDuration(Math.Max(1, length.Draw(_random))), this);
    }
}
