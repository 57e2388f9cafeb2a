using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>slow-service</c> fault.</summary>
public sealed record SlowServiceOptions : NodeTarget, IReplicaTarget
{
    /// <inheritdoc/>
    [Option(
        ReplicaTarget.ServiceSummary,
        Names = NameKind.Component,
        SuggestedFor = "component",
        Default = "none; it must be set"
    )]
    public string? Service { get; init; }

    /// <inheritdoc/>
    [Option(
        ReplicaTarget.ReplicasSummary,
        Min = "1",
        Max = "100000",
        Default = ReplicaTarget.ReplicasDefault
    )]
    public int? Replicas { get; init; }

    [Option("The time added to each request.", Min = "1us", Max = "1d")]
    public required SimDuration Add { get; init; }

    /// <inheritdoc/>
    public override IEnumerable<(string Key, string Message)> Validate() =>
        Service is null
            ? [("service", "'service' is missing: name the component to slow down")]
            : base.Validate().Concat(this.ValidateReplicas());
}

/// <summary>A fault that makes a component take longer for each request.</summary>
public sealed class SlowService(SlowServiceOptions options) : Fault
{
    private ReplicaSelection _selection = ReplicaSelection.None;
    private DelayRule? _rule;

    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<SlowServiceOptions>(
            "slow-service",
            "Adds time to each request of one component. A service's worker stays busy for that time. Other "
                + "kinds, and services with 'batch', receive each message from outside the component that much later. "
                + "In a sharded database, a request is delayed at a selected router, or else at a selected shard.",
            options => new SlowService(options)
        ) with
        {
            Class = FaultClass.Node,
        };

    /// <inheritdoc/>
    public override string Target => _selection.Description;

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        _selection = options.SelectReplicas(context);
        context.Effect.Of("replica slowed", "replicas slowed").Add(_selection.ReplicaCount);
        var component = ComponentProcesses.Of(context.World, options.Service!);
        if (component.AddsServiceTime)
        {
            AddServiceTime(options.Add);
            return;
        }

        DelayRule rule = _rule = CreateRule(component);
        context.Activation.Require(() =>
            !rule.IsBypassed ? null
            : options.Replicas is not null || options.Mode != TargetMode.All ? FaultShortfall.ByChance
            : new(
                $"no request reached the selected replicas of '{options.Service}'",
                "select replicas that clients use, or inject 'latency' to delay replication"
            )
        );
        context.World.Network.AddRule(_rule);
        context.Activation.Require(() =>
            context.World.Processes.Except(component.All).Any()
                ? null
                : new(
                    $"nothing outside '{options.Service}' sends it requests",
                    "add a caller, or inject 'slow-cpu'"
                )
        );
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context)
    {
        if (_rule is null)
        {
            AddServiceTime(SimDuration.Zero - options.Add);
        }
        else
        {
            context.World.Network.RemoveRule(_rule);
        }
    }

    private void AddServiceTime(SimDuration time)
    {
        foreach (ProcessRef process in _selection.Processes)
        {
            ProcessFaults.Of(process).AddedServiceTime += time;
        }
    }

    /// <summary>If only a part of a database is selected, the delay applies behind its routers.</summary>
    private DelayRule CreateRule(ComponentProcesses component)
    {
        HashSet<string> routers = [.. component.Routers.Select(router => router.GroupName)];
        HashSet<ProcessRef> shards =
        [
            .. _selection.Processes.Where(one =>
                !routers.Contains(one.GroupName)
                && (
                    options.Shards.Count == 0
                    || options.Shards.Contains(one.GroupName, StringComparer.Ordinal)
                )
            ),
        ];
        bool isPartial = options.Shards.Count > 0 || component.Routers.Except(_selection.Processes).Any();
        bool selectsData = options.Shards.Count > 0 || options.Roles.Count > 0;
        return isPartial && routers.Count > 0 && shards.Count > 0
            ? new(selectsData ? shards : [.. _selection.Processes], [.. component.All], routers, options.Add)
            : new([.. _selection.Processes], [.. component.All], [], options.Add);
    }

    /// <summary>Delays the messages from outside a component, and from some of its process groups.</summary>
    private sealed class DelayRule(
        HashSet<ProcessRef> slowed,
        HashSet<ProcessRef> peers,
        HashSet<string> routers,
        SimDuration delay
    ) : PacketRule
    {
        private bool _hasDelayed;
        private bool _hasServedPeer;

        /// <summary>Whether the slowed processes are a part of the component that no request has reached.</summary>
        public bool IsBypassed => !_hasDelayed && (_hasServedPeer || routers.Count > 0);

        // The operating system answers handshakes and acknowledges segments without the process.
        public override PacketFate Decide(in Packet packet) =>
            packet.Message is not ConnectionSignal && Delays(packet.Source, packet.Target)
                ? PacketFate.DelayBy(delay)
                : PacketFate.Pass;

        internal override SimDuration DelayWithinHost(ProcessRef source, ProcessRef target) =>
            routers.Contains(source.GroupName) && Delays(source, target) ? delay : SimDuration.Zero;

        private bool Delays(ProcessRef source, ProcessRef target)
        {
            if (!slowed.Contains(target))
            {
                return false;
            }

            // A slowed router has already delayed the request.
            bool isRequest =
                !peers.Contains(source)
                || (
                    routers.Contains(source.GroupName)
                    && !routers.Contains(target.GroupName)
                    && !slowed.Contains(source)
                );
            _hasDelayed |= isRequest;
            _hasServedPeer |= !isRequest && !slowed.Contains(source);
            return isRequest;
        }
    }
}
