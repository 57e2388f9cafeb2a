using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>crash</c> fault.</summary>
internal sealed record CrashOptions : ReplicaTarget
{
    [Option(
        "The delay after the crash before a node restarts. If off, the node restarts when the fault ends."
    )]
    public SimDuration? RestartAfter { get; init; }

    [Option(LoseUnsyncedSummary)]
    public bool LoseUnsynced { get; init; } = true;

    internal const string LoseUnsyncedSummary =
        "Whether unsynced writes are lost, as in a power failure, where the machine stops "
        + "responding. If false, only the processes die, as with kill -9: their writes still reach the "
        + "disk and the machine refuses requests to them.";
}

/// <summary>Describes how a fault stops and restarts nodes.</summary>
/// <param name="RestartAfter">The delay before each node restarts, or null to restart when the fault
/// ends.</param>
/// <param name="LosesUnsynced">Whether unsynced writes are lost.</param>
/// <param name="SingularLabel">The singular label in the effect summary.</param>
/// <param name="PluralLabel">The plural label in the effect summary.</param>
internal sealed record CrashBehavior(
    SimDuration? RestartAfter,
    bool LosesUnsynced,
    string SingularLabel,
    string PluralLabel
)
{
    /// <summary>Whether the disks are erased.</summary>
    public bool Wipes { get; init; }

    /// <summary>
    /// Whether a whole zone, region or cloud fails. That tests a design even if the design runs nothing there.
    /// </summary>
    public bool IsOutage { get; init; }

    /// <summary>How long a node drains before it stops.</summary>
    public SimDuration Drain { get; init; }

    /// <summary>Whether a node without a drain period waits for the handovers of its processes.</summary>
    public bool IsGraceful { get; init; }
}

/// <summary>A fault that crashes nodes between two messages and restarts them later.</summary>
internal sealed class Crash : Fault
{
    private readonly NodeTarget _nodeTarget;
    private readonly CrashBehavior _behavior;
    private readonly List<Node> _downNodes = [];
    private readonly List<Node> _drainingNodes = [];
    private long _activationId;
    private bool _hasStopped;
    private string _target = "";

    internal Crash(NodeTarget nodes, CrashBehavior behavior)
    {
        _nodeTarget = nodes;
        _behavior = behavior;
    }

    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<CrashOptions>(
            "crash",
            "Crashes nodes and restarts them later. Writes that were not synced to disk are lost. With 'service', "
                + "only that component's processes crash, and their nodes refuse connections to them.",
            options => Create(options)
        ) with
        {
            Class = FaultClass.Node,
            Swarm = new(draw => draw.Milliseconds("restart-after", 50, 3_000).AtOneNodeOrAll())
            {
                Weight = 18,
                Alternatives =
                [
                    draw => draw.AtOneNodeOrAll(),
                    draw => draw.AtOneNode(),
                    draw => draw.With("lose-unsynced", "false").AtOneNodeOrAll(),
                ],
            },
        };

    /// <inheritdoc/>
    public override string Target => _target;

    /// <inheritdoc/>
    public override IReadOnlyList<Node> NodesDownUntilHealed =>
        _behavior.RestartAfter is null ? _downNodes : [];

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        IReadOnlyList<Node> nodes = _nodeTarget.SelectNodes(
            context,
            _behavior.IsOutage ? NodeRequirement.None : NodeRequirement.Process
        );
        _target = string.Join(" ", nodes.Select(node => node.Name));
        foreach (Node node in nodes)
        {
            if (_behavior.Drain > SimDuration.Zero)
            {
                node.Drain();
                _drainingNodes.Add(node);
                context.World.Loop.After(
                    _behavior.Drain,
                    new StopEvent(this, node, context.World),
                    tag: _activationId
                );
            }
            else if (_behavior.IsGraceful && GracefulStop.MustWait(node))
            {
                node.Drain();
                _drainingNodes.Add(node);
                long activation = _activationId;
                new GracefulStop(context.World, node, () =>
                    StopDrained(node, context.World, activation)
                ).Wait();
            }
            else
            {
                Stop(node, context.World);
            }
        }

        context.Activation.TrackAction(_ => _hasStopped ? null : ExplainNoStop());
        int clientCount = nodes.Count(node => node.IsClient);
        FaultEffect.Tally servers = context.Effect.Of(_behavior.SingularLabel, _behavior.PluralLabel);
        if (_behavior.IsOutage)
        {
            servers.Add(nodes.Count - clientCount);
        }
        else
        {
            context.Effect.AddNodes(servers, [.. nodes.Where(node => !node.IsClient)]);
        }

        context.Effect.Of("client stopped", "clients stopped").Add(clientCount);
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context)
    {
        _activationId++;
        foreach (Node node in _drainingNodes)
        {
            node.EndDrain();
        }

        _drainingNodes.Clear();
        foreach (Node node in _downNodes)
        {
            node.Restart();
        }

        _downNodes.Clear();
    }

    /// <inheritdoc/>
    internal override bool IsFinished(World world) => _downNodes.Count == 0 && _drainingNodes.Count == 0;

    private FaultShortfall ExplainNoStop() =>
        _drainingNodes.Count > 0
            ? FaultShortfall.Unfinished("the drain before the stop")
            : new("the fault ended while the nodes were still draining", "increase 'for'");

    private void Stop(Node node, World world)
    {
        _hasStopped = true;
        if (_behavior.IsGraceful)
        {
            node.ShutDown();
        }
        else
        {
            node.Crash(_behavior.LosesUnsynced);
        }

        if (_behavior.Wipes)
        {
            node.Wipe();
        }

        _downNodes.Add(node);
        if (_behavior.RestartAfter is { } after)
        {
            world.Loop.After(after, new RestartEvent(this, node, world));
            foreach (ProcessRef process in node.Processes)
            {
                process.ServesFrom = world.Loop.Now + after;
            }
        }
    }

    private void StopDrained(Node node, World world, long activation)
    {
        if (activation == _activationId && _drainingNodes.Remove(node))
        {
            Stop(node, world);
            node.EndDrain();
        }
    }

    private static Fault Create(CrashOptions options) =>
        options.Service is not null
            ? new ReplicaCrash(options)
            : new Crash(
                options,
                new CrashBehavior(options.RestartAfter, options.LoseUnsynced, "node crashed", "nodes crashed")
            );

    /// <summary>Stops a node at the end of its drain period.</summary>
    private sealed class StopEvent(Crash fault, Node node, World world) : SimEvent
    {
        public override void Fire(object? message, object? sender, long tag) =>
            fault.StopDrained(node, world, tag);
    }

    /// <summary>Restarts a node as soon as the control plane is available.</summary>
    private sealed class RestartEvent(Crash fault, Node node, World world) : SimEvent
    {
        public override void Fire(object? message, object? sender, long tag) =>
            world.ControlPlane.Do(() =>
            {
                if (fault._downNodes.Remove(node))
                {
                    node.Restart();
                }
            });
    }
}
