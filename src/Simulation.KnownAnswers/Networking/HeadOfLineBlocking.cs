using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Networking;

/// <summary>Checks the fraction of messages that TCP head-of-line blocking delays.</summary>
internal static class HeadOfLineBlocking
{
    private const int MessageCount = 4_000_000;
    private const int BatchCount = 50;
    private const int RatePerSecond = 100;

    /// <summary>
    /// With this many connections in rotation, none is reused while it waits for a retransmission.
    /// </summary>
    private const int SeparateConnections = 1_000;

    private static readonly Ratio LossRate = new(10_000);

    private static readonly NegativeControl SwappedConnections = new(
        "The shared and the separate connections are swapped."
    );

    public static ControlledRow Row { get; } =
        new(
            "TCP-LINE",
            "100 messages per second, on one shared connection or on separate connections. 1% are lost and "
                + "retransmitted after 208 ms: the fraction that is delayed.",
            "1 - (1 - p) exp(-l p r): a message is delayed if it is lost, or if another was lost during the "
                + "preceding time r",
            Measure,
            SwappedConnections
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        yield return MeasureLateFraction("shared connection", 0.195915, connectionCount: 1, experiment);
        yield return MeasureLateFraction("separate connections", 0.01, SeparateConnections, experiment);
    }

    private static KnownAnswer MeasureLateFraction(
        string setting,
        double published,
        int connectionCount,
        Experiment experiment
    )
    {
        if (experiment.Applies(SwappedConnections))
        {
            connectionCount = connectionCount == 1 ? SeparateConnections : 1;
        }

        using World world = Simulator.Current.CreateWorld(seed: 1);
        world.Topology.SetLinks((_, _) => true, new LinkProfile { Latency = Distribution.Constant(0) });
        world.Network.AddRule(new LosesOnce(world.Random.Split("loss")));
        var place = new Place("", "lab", "");
        var deliveries = new Deliveries();
        ProcessRef target = world.Deploy(world.Topology.AddNode("n1", place), "listener@n1", () =>
            new ReceivingProcess(deliveries)
        );
        world.Deploy(world.Topology.AddNode("n2", place), "speaker@n2", () =>
            new SendingProcess(target, connectionCount)
        );
        SimDuration batch = (experiment.Samples(MessageCount) / RatePerSecond / BatchCount).Seconds;
        List<double> shares = [];
        for (int count = 1; count <= BatchCount; count++)
        {
            (deliveries.Count, deliveries.LateCount) = (0, 0);
            world.RunUntil(SimTime.Zero + batch * count);
            shares.Add((double)deliveries.LateCount / deliveries.Count);
        }

        return new KnownAnswer(
            setting,
            published,
            Estimate.Mean(shares),
            experiment.Widen(Tolerance.Share(0.02))
        );
    }

    private sealed record Timestamped(SimTime At);

    /// <summary>Drops messages at random, but never a retransmission.</summary>
    private sealed class LosesOnce(RandomStream random) : PacketRule
    {
        private readonly HashSet<object> _lostMessages = new(ReferenceEqualityComparer.Instance);

        public override PacketFate Decide(in Packet packet)
        {
            if (
                packet.Message is not Timestamped
                || _lostMessages.Remove(packet.Message)
                || !LossRate.Happens(random)
            )
            {
                return PacketFate.Pass;
            }

            _lostMessages.Add(packet.Message);
            return PacketFate.Drop("lost once");
        }
    }

    private sealed class SendingProcess(ProcessRef target, int connectionCount) : Process
    {
        private static readonly Exponential SendInterval = new(1.Seconds.Nanoseconds / RatePerSecond);

        private readonly Connection[] _connections = new Connection[connectionCount];
        private int _nextConnectionIndex;

        protected override void OnStart()
        {
            var options = new ConnectionOptions { FastRetransmit = false };
            for (int index = 0; index < connectionCount; index++)
            {
                _connections[index] = Connect(target, options);
            }

            CreateTimer("speak").Set(1.Milliseconds);
        }

        protected override void OnTimer(ProcessTimer timer)
        {
            _connections[_nextConnectionIndex].Send(new Timestamped(World.Loop.Now));
            _nextConnectionIndex = (_nextConnectionIndex + 1) % connectionCount;
            timer.Set(new SimDuration(SendInterval.Draw(Random)));
        }

        protected override void OnMessage(ProcessRef source, object message) =>
            throw new InvariantViolation("the receiver sends no messages");
    }

    private sealed class Deliveries
    {
        public long Count { get; set; }

        /// <summary>The number of messages that arrived later than they were sent.</summary>
        public long LateCount { get; set; }
    }

    private sealed class ReceivingProcess(Deliveries deliveries) : Process
    {
        protected override void OnStart() { }

        protected override void OnMessage(ProcessRef source, object message)
        {
            deliveries.Count++;
            deliveries.LateCount += ((Timestamped)message).At < World.Loop.Now ? 1 : 0;
        }
    }
}
