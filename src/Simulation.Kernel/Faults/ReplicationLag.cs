using Simulation.Kernel.Networking;
using Simulation.Kernel.Options;
using Simulation.Kernel.Randomness;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>replication-lag</c> fault.</summary>
internal sealed record ReplicationLagOptions : NodeTarget
{
    [Option("The latency added to each replication message, as a duration or a distribution.")]
    public required Distribution Add { get; init; }
}

/// <summary>A fault that makes replicas lag while they keep serving clients at normal speed.</summary>
internal sealed class ReplicationLag(ReplicationLagOptions options) : Fault
{
    private LagRule? _rule;
    private FaultedPaths? _paths;
    private string _target = "";

    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<ReplicationLagOptions>(
            "replication-lag",
            "Delays the data that replicas receive from their peers and its acknowledgements, and the changes that "
                + "consumers and derived stores receive. Delayed data is lost with its sender. Requests, replies and "
                + "failover messages are not affected, except that a Raft group's votes lag with its log.",
            options => new ReplicationLag(options)
        ) with
        {
            Class = FaultClass.Store,
            Swarm = new(draw => draw.Milliseconds("add", 10, 500).AtOneNode()),
        };

    /// <inheritdoc/>
    public override string Target => _target;

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        bool[] isLagging = new bool[context.World.Topology.Nodes.Count];
        IReadOnlyList<Nodes.Node> nodes = options.SelectNodes(context);
        foreach (Nodes.Node node in nodes)
        {
            isLagging[node.Index] = true;
        }

        _target = string.Join(" ", nodes.Select(node => node.Name));
        _paths = new FaultedPaths((_, target) => isLagging[target.Index]);
        _rule = new LagRule(options.Add, isLagging, context);
        context.World.Network.AddRule(_rule);
        context.Activation.Require(() =>
            !context.Effect.IsEmpty
            || (
                nodes.Any(node => node.HasSimulatedRecords)
                && context.World.Topology.Nodes.Count(node => node.HasSimulatedRecords) > 1
            )
                ? null
                : new("the selected nodes replicate from no other server", "select the replicas of a store")
        );
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context) => context.World.Network.RemoveRule(_rule!);

    /// <inheritdoc/>
    internal override FaultedPaths? PathsIn(World world) => _paths;

    private sealed class LagRule(Distribution add, bool[] isLagging, FaultContext context) : PacketRule
    {
        private readonly TrafficClassifier _traffic = TrafficClassifier.Of(context.World);
        private readonly FaultEffect.Tally _delayedTally = context.Effect.Of(
            "message delayed",
            "messages delayed"
        );

        public override PacketFate Decide(in Packet packet)
        {
            bool isLocal = ReferenceEquals(packet.Source.Node, packet.Target.Node);
            bool isDelayed = isLagging[packet.Target.Node.Index];
            if (
                isLocal
                || !(isDelayed || isLagging[packet.Source.Node.Index])
                || !_traffic.IsReplication(packet)
            )
            {
                return PacketFate.Pass;
            }

            // Either the message or its acknowledgement lags, and neither may look like a failure.
            if (packet.Message is ICarriesHeartbeat { Heartbeat: { } heartbeat })
            {
                context.World.Network.Send(packet.Source, packet.Target, heartbeat, WireSize.Of(heartbeat));
            }

            if (!isDelayed)
            {
                return PacketFate.Pass;
            }

            // A replica is behind because it has not received the data, which therefore waits at its source.
            _delayedTally.Add();
            return PacketFate.Add(
                new Transit(AtSender: context.Effect.RecordDelay(add.Draw(context.Random)))
            );
        }
    }
}
