using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>slow-service</c> fault.</summary>
internal sealed record SlowServiceOptions : ReplicaTarget
{
    [Option(ServiceSummary, Names = NameKind.Component, Default = "none; it must be set")]
    [AlsoWritten("component")]
    public override string? Service { get; init; }

    [Option("The time added to each request.", Min = "1us", Max = "1d")]
    public required SimDuration Add { get; init; }

    /// <inheritdoc/>
    public override IEnumerable<(string Key, string Message)> Validate() =>
        Service is null
            ? [("service", "'service' is missing: name the component to slow down")]
            : base.Validate();
}

/// <summary>A fault that makes a component take longer for each request.</summary>
internal sealed class SlowService(SlowServiceOptions options) : Fault
{
    private ReplicaSelection _selection = ReplicaSelection.None;
    private DelayRule? _rule;

    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<SlowServiceOptions>(
            "slow-service",
            "Adds time to each request of one component. A service's worker stays busy for that time. Other "
                + "kinds, and services with 'batch', receive each message from outside the component that much later. "
                + "If only some replicas are selected, each request that a router, follower or coordinator "
                + "sends them is delayed too, including each Paxos round. "
                + "Replication to followers is not delayed: inject 'latency' for that.",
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
        _ = context.Effect.RecordDelay(options.Add.Nanoseconds);
        var component = ComponentProcesses.Of(context.World, options.Service!);
        if (component.AddsServiceTime)
        {
            AddServiceTime(options.Add);
            return;
        }

        if (options.Shards.Count > 0)
        {
            context.Activation.ShardProcesses = [.. _selection.Processes.Where(options.IsInSelectedShard)];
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

    /// <summary>Creates the rule for the selected processes, or only for the shard replicas among them.</summary>
    private DelayRule CreateRule(ComponentProcesses component)
    {
        HashSet<string> routers = [.. component.Routers.Select(router => router.GroupName)];
        HashSet<ProcessRef> shards =
        [
            .. _selection.Processes.Where(one => !routers.Contains(one.GroupName) && !IsExcluded(one)),
        ];
        bool isPartial = options.Shards.Count > 0 || component.Routers.Except(_selection.Processes).Any();
        bool isRouted = isPartial && routers.Count > 0 && shards.Count > 0;

        // The process that receives a node's requests must stay fast if it also serves data that is not selected.
        bool routesToOtherData = isRouted && (options.Shards.Count > 0 || options.Roles.Count > 0);
        bool hostsOtherShards =
            shards.Count > 0 && _selection.Processes.Any(one => IsExcluded(one) && IsShardReplica(one));
        return new(
            routesToOtherData || hostsOtherShards ? shards : [.. _selection.Processes],
            [.. component.All],
            isRouted ? routers : [],
            options.Add
        );
    }

    /// <summary>Returns whether the fault names shards, and the process belongs to none of them.</summary>
    private bool IsExcluded(ProcessRef process) =>
        options.Shards.Count > 0 && !options.IsInSelectedShard(process);

    /// <summary>Returns whether a process is in a numbered group, such as <c>db.3</c>.</summary>
    private bool IsShardReplica(ProcessRef process) =>
        process.GroupName.StartsWith(options.Service + ".", StringComparison.Ordinal)
        && char.IsAsciiDigit(process.GroupName[^1]);

    /// <summary>Delays a request when it passes from any other process to a slowed one.</summary>
    /// <param name="slowed">The selected processes.</param>
    /// <param name="peers">All processes of the component.</param>
    /// <param name="routers">The process groups whose messages to a shard all count as requests.</param>
    /// <param name="delay">The added time.</param>
    private sealed class DelayRule(
        HashSet<ProcessRef> slowed,
        HashSet<ProcessRef> peers,
        HashSet<string> routers,
        SimDuration delay
    ) : PacketRule
    {
        private bool _hasDelayed;

        /// <summary>Whether the slowed processes are a part of the component that no request has reached.</summary>
        public bool IsBypassed => !_hasDelayed && !slowed.IsSupersetOf(peers);

        // The operating system answers handshakes and acknowledges segments without the process.
        public override PacketFate Decide(in Packet packet) =>
            packet.Message is not ConnectionSignal && Delays(packet.Source, packet.Target, packet.Message)
                ? PacketFate.Add(new Transit(AtReceiver: delay))
                : PacketFate.Pass;

        internal override SimDuration DelayWithinHost(ProcessRef source, ProcessRef target, object message) =>
            (peers.Contains(source) || routers.Contains(source.GroupName)) && Delays(source, target, message)
                ? delay
                : SimDuration.Zero;

        private bool Delays(ProcessRef source, ProcessRef target, object message)
        {
            bool delays =
                slowed.Contains(target)
                && message is not IReplicationAck
                && (!peers.Contains(source) || IsPassedOn(source, target, message));
            _hasDelayed |= delays;
            return delays;
        }

        /// <summary>Returns whether a peer passes on a request that it has not delayed itself.</summary>
        private bool IsPassedOn(ProcessRef source, ProcessRef target, object message) =>
            !slowed.Contains(source)
            && (
                message is IRequestMessage
                || (routers.Contains(source.GroupName) && !routers.Contains(target.GroupName))
            );
    }
}
