using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>rolling-restart</c> fault.</summary>
internal sealed record RollingRestartOptions : HostTarget
{
    [Option("How long each node stays down.")]
    public SimDuration Takes { get; init; } = 1.Seconds;

    [Option(RestartOptions.DrainSummary, Min = "0s")]
    public SimDuration Drain { get; init; }

    [Option("The wait between the restart of one node and the shutdown of the next.")]
    public SimDuration Pause { get; init; } = 5.Seconds;
}

/// <summary>A fault that restarts nodes one at a time, as in a rolling upgrade.</summary>
internal sealed class RollingRestart(RollingRestartOptions options) : Fault
{
    private IReadOnlyList<Node> _nodes = [];
    private Node? _drainingNode;
    private Node? _stoppedNode;
    private FaultEffect.Tally? _restartedTally;
    private long _activationId;
    private int _stopsLeft;

    /// <summary>The current activation, or null once it is healed, which cancels the remaining restarts.</summary>
    private FaultActivation? _activation;

    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<RollingRestartOptions>(
            "rolling-restart",
            "Gracefully restarts nodes one at a time, as in a rolling upgrade.",
            options => new RollingRestart(options)
        ) with
        {
            Class = FaultClass.Node,
        };

    /// <inheritdoc/>
    public override string Target => string.Join(" ", _nodes.Select(node => node.Name));

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        _nodes = options.SelectNodes(context);
        _stopsLeft = _nodes.Count;
        _restartedTally = context.Effect.Of("node restarted", "nodes restarted");
        Schedule(context, first: 0, SimDuration.Zero);
        _activation = context.Activation;
        context.Activation.TrackAction(_ =>
            _activation == context.Activation && !IsFinished(context.World)
                ? FaultShortfall.Unfinished("the rolling restart")
            : _restartedTally.Count > 0 ? null
            : new("the fault ended before it restarted a process", "increase 'for'")
        );
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context)
    {
        _activationId++;
        _activation = null;
        if (_drainingNode is { } node)
        {
            context.Effect.AddNodes(context.Effect.Of("drain cancelled", "drains cancelled"), [node]);
        }

        EndDrain();
        _stoppedNode?.Restart();
        _stoppedNode = null;
    }

    /// <inheritdoc/>
    internal override bool IsFinished(World world) => _stopsLeft == 0 && _stoppedNode is null;

    /// <summary>Schedules the restarts of the nodes from an index on, after a delay.</summary>
    private void Schedule(FaultContext context, int first, SimDuration delay)
    {
        EventLoop loop = context.World.Loop;
        SimDuration step = options.Drain + options.Takes + options.Pause;
        for (int index = first; index < _nodes.Count; index++)
        {
            SimDuration start = delay + (step * (index - first));
            if (options.Drain > SimDuration.Zero)
            {
                loop.After(start, new DrainEvent(this, _nodes[index]), tag: _activationId);
            }

            loop.After(start + options.Drain, new StopEvent(this, index, context), tag: _activationId);
            loop.After(start + options.Drain + options.Takes, new RestartEvent(this), tag: _activationId);
        }
    }

    /// <summary>
    /// Stops a node. If it must hand over first, the rest of the schedule moves by the time that takes.
    /// </summary>
    private void StopWhenReady(FaultContext context, int index)
    {
        Node node = _nodes[index];
        if (options.Drain > SimDuration.Zero || !GracefulStop.MustWait(node))
        {
            Stop(context, node);
            return;
        }

        long activation = ++_activationId;
        node.Drain();
        _drainingNode = node;
        new GracefulStop(context.World, node, OnHandedOver).Wait();

        void OnHandedOver()
        {
            if (activation == _activationId)
            {
                Stop(context, node);
                context.World.Loop.After(options.Takes, new RestartEvent(this), tag: activation);
                Schedule(context, index + 1, options.Takes + options.Pause);
            }
        }
    }

    private void Stop(FaultContext context, Node node)
    {
        node.ShutDown();
        EndDrain();
        _stoppedNode = node;
        _stopsLeft--;
        context.Effect.AddNodes(_restartedTally!, [node]);
    }

    private void EndDrain()
    {
        _drainingNode?.EndDrain();
        _drainingNode = null;
    }

    private sealed class DrainEvent(RollingRestart fault, Node node) : SimEvent
    {
        public override void Fire(object? message, object? sender, long tag)
        {
            if (tag == fault._activationId)
            {
                node.Drain();
                fault._drainingNode = node;
            }
        }
    }

    private sealed class StopEvent(RollingRestart fault, int index, FaultContext context) : SimEvent
    {
        public override void Fire(object? message, object? sender, long tag)
        {
            if (tag == fault._activationId)
            {
                fault.StopWhenReady(context, index);
            }
        }
    }

    private sealed class RestartEvent(RollingRestart fault) : SimEvent
    {
        public override void Fire(object? message, object? sender, long tag)
        {
            if (tag == fault._activationId)
            {
                fault._stoppedNode?.Restart();
                fault._stoppedNode = null;
            }
        }
    }
}
