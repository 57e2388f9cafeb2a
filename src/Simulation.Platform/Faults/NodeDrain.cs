using Simulation.Components.Clusters.Objects;
using Simulation.Kernel;
using Simulation.Kernel.Events;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters;
using Simulation.Platform.Clusters.Controllers;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Faults;

/// <summary>The options of the <c>node-drain</c> fault.</summary>
internal record NodeDrainOptions : NodeTarget, IComponentTarget
{
    [Option("The cluster that the nodes belong to.", Names = NameKind.Component, Evident = Cluster.PartName)]
    public required string Component { get; init; }
}

/// <summary>The options of the <c>spot-loss</c> fault.</summary>
internal sealed record SpotLossOptions : NodeDrainOptions
{
    [Option(
        "The time from the interruption notice, which starts the drain, until the node is shut down.",
        Min = "0s"
    )]
    public SimDuration Notice { get; init; } = 120.Seconds;
}

/// <summary>
/// Cordons and drains nodes, as for maintenance. As <c>spot-loss</c>, it also shuts them down after a notice
/// period.
/// </summary>
internal sealed class NodeDrain : Fault
{
    private readonly NodeDrainOptions _options;
    private readonly SimDuration? _noticePeriod;
    private readonly List<Node> _drainingNodes = [];
    private readonly List<Node> _shutDownNodes = [];
    private readonly List<Drain> _drains = [];
    private int _injectionGeneration;
    private string _target = "";

    private NodeDrain(NodeDrainOptions options, SimDuration? notice)
    {
        _options = options;
        _noticePeriod = notice;
    }

    /// <summary>The catalogue entry for the <c>node-drain</c> fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<NodeDrainOptions>(
            "node-drain",
            "Cordons nodes until the fault ends, and evicts their pods as disruption budgets allow.",
            options => new NodeDrain(options, notice: null)
        ) with
        {
            Class = FaultClass.Node,
            ComponentKind = Cluster.Kind.Name,
            CompletionNames = [Drainer.CompletedEvent, Drainer.BlockedEvent],
            MayStallIn = options => ((NodeDrainOptions)options).Component,
            IsOneOff = false,
            Swarm = new(draw => draw.AtOneNode().AtAComponent()),
        };

    /// <summary>The catalogue entry for the <c>spot-loss</c> fault.</summary>
    public static FaultKind SpotLoss { get; } =
        FaultKind.Define<SpotLossOptions>(
            "spot-loss",
            "Drains nodes and, after a notice period, shuts them down until the fault ends.",
            options => new NodeDrain(options, options.Notice)
        ) with
        {
            Class = FaultClass.Node,
            ComponentKind = Cluster.Kind.Name,
            CompletionNames = Kind.CompletionNames,
            MayStallIn = Kind.MayStallIn,
            IsOneOff = false,
            Swarm = new(draw => draw.Milliseconds("notice", 0, 120_000).AtOneNode().AtAComponent()),
        };

    /// <inheritdoc/>
    public override string Target => _target;

    /// <inheritdoc/>
    public override IReadOnlyList<Node> NodesDownUntilHealed => _shutDownNodes;

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect =>
        new("the selected nodes had not joined the cluster", "start it later");

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        if (ClusterControl.Find(context.World, _options.Component) is not { } cluster)
        {
            return;
        }

        HashSet<Node> workers = [.. context.World.Topology.Nodes.Where(node => cluster.IsWorker(node.Name))];
        var isWorker = new NodeRequirement(
            workers.Contains,
            $"'{cluster.Name}' has no worker on",
            "select a worker node of the cluster"
        );
        IReadOnlyList<Node> nodes = [.. _options.SelectNodes(context, isWorker).Where(workers.Contains)];
        context.Activation.HitNodes(nodes);
        int firstDrain = _drains.Count;
        _target = string.Join(" ", nodes.Select(node => node.Name));
        foreach (Node node in nodes)
        {
            if (SetDraining(cluster, node, isLeaving: true))
            {
                _drainingNodes.Add(node);
                _drains.Add(new Drain(node.Name, context.World.Loop.Now));
            }

            if (_noticePeriod is { } notice)
            {
                context.World.Loop.After(notice, new MachineShutdown(this, node), tag: _injectionGeneration);
            }
        }

        context
            .Effect.Of("node drain started", "node drains started")
            .Add(_noticePeriod is null ? _drainingNodes.Count : nodes.Count);
        List<Drain> started = _drains[firstDrain..];
        context.Activation.TrackAction(end =>
            started
                .Select(drain => OutcomeOf(drain, context.World, end).Shortfall)
                .FirstOrDefault(one => one is not null)
        );
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context)
    {
        _injectionGeneration++;
        _drains.ForEach(drain => drain.HealedAt ??= context.World.Loop.Now);
        foreach (Node node in _shutDownNodes)
        {
            node.Restart();
        }

        foreach (Node node in _drainingNodes)
        {
            SetDraining(ClusterControl.Find(context.World, _options.Component)!, node, isLeaving: false);
        }

        _shutDownNodes.Clear();
        _drainingNodes.Clear();
    }

    /// <inheritdoc/>
    public override string DescribeOutcome(World world, SimTime runEnd) =>
        Outcomes.Join(_drains.Select(drain => OutcomeOf(drain, world, runEnd)));

    private ActionOutcome OutcomeOf(Drain drain, World world, SimTime runEnd)
    {
        (SimTime end, string limit) =
            drain.HealedAt is { } healed && healed < runEnd
                ? (healed, "when the fault ended")
                : (runEnd, "at the end of the run");
        if (_noticePeriod is { } notice && drain.Start + notice < end)
        {
            (end, limit) = (drain.Start + notice, "at shutdown");
        }

        ClusterControl cluster = ClusterControl.Find(world, _options.Component)!;
        ILookup<string, Happening> events = Outcomes.Events(world, cluster, drain.Start, end);
        if (Outcomes.TimeOf(events[Drainer.CompletedEvent], drain.Node) is { } time)
        {
            return new(true, $"drain of {drain.Node} completed at {time}");
        }

        string prefix = drain.Node + " ";
        string? blocked = events[Drainer.BlockedEvent]
            .Where(one => one.Detail.StartsWith(prefix, StringComparison.Ordinal))
            .Select(one =>
                $"blocked by the disruption budget of {one.Detail[prefix.Length..]} at {Outcomes.Format(one.Time)} and "
            )
            .LastOrDefault();
        return new(
            false,
            $"drain of {drain.Node} {blocked}unfinished {limit}",
            end < runEnd ? null : FaultShortfall.Unfinished($"the drain of {drain.Node}")
        );
    }

    private static bool SetDraining(ClusterControl cluster, Node node, bool isLeaving) =>
        cluster.Edit(new ObjectKey(WorkerNode.KindName, node.Name), known =>
            ((WorkerNode)known) with
            {
                IsCordoned = isLeaving,
                IsDraining = isLeaving,
            }
        );

    private sealed record Drain(string Node, SimTime Start)
    {
        public SimTime? HealedAt { get; set; }
    }

    private sealed class MachineShutdown(NodeDrain fault, Node node) : SimEvent
    {
        public override void Fire(object? message, object? sender, long tag)
        {
            if (tag == fault._injectionGeneration)
            {
                node.Crash();
                fault._shutDownNodes.Add(node);
            }
        }
    }
}
