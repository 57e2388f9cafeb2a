using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Networking;

/// <summary>
/// Checks how TCP's retransmission backoff extends an outage beyond the end of a partition.
/// </summary>
internal static class RetransmissionBackoff
{
    private static readonly NegativeControl Datagrams = new(
        "Messages are datagrams, which do not wait for a retransmission."
    );

    public static ControlledRow Row { get; } =
        new(
            "TCP-CUT",
            "A TCP connection carries one message per second, and the network is partitioned for 30 s: the "
                + "time from the start of the partition to the next delivery.",
            "RFC 6298, section 5, and RFC 8985: Linux repeats a segment after 0.208 x 2^k s. A real Redis replica "
                + "resumed after 53 s",
            experiment => [Measure(experiment)],
            Datagrams
        );

    private static KnownAnswer Measure(Experiment experiment)
    {
        using World world = Simulator.Current.CreateWorld(seed: 1);
        world.Topology.SetLinks((_, _) => true, new LinkProfile { Latency = Distribution.Constant(0) });
        var place = new Place("", "lab", "");
        var deliveries = new Deliveries();
        ProcessRef target = world.Deploy(world.Topology.AddNode("n1", place), "listener@n1", () =>
            new ReceivingProcess(deliveries)
        );
        world.Deploy(world.Topology.AddNode("n2", place), "speaker@n2", () =>
            new SendingProcess(target, experiment.Applies(Datagrams))
        );
        SimTime start = SimTime.Zero + 10.Seconds;
        world.RunUntil(start - 1.Nanoseconds);
        var cut = new Cut();
        world.Network.AddRule(cut);
        world.RunUntil(start + 30.Seconds);
        world.Network.RemoveRule(cut);
        deliveries.FirstAt = null;
        world.RunUntil(start + 200.Seconds);

        return new KnownAnswer(
            "outage in s",
            53.248,
            Estimate.Certain(deliveries.FirstAt is { } firstAt ? (firstAt - start).TotalSeconds : double.NaN),
            Tolerance.Exactly
        );
    }

    private sealed class Cut : PacketRule
    {
        public override PacketFate Decide(in Packet packet) => PacketFate.Drop("cut");
    }

    private sealed class SendingProcess(ProcessRef target, bool usesDatagrams) : Process
    {
        private Connection? _connection;

        protected override void OnStart()
        {
            _connection = Connect(target);
            CreateTimer("speak").Set(1.Seconds);
        }

        protected override void OnTimer(ProcessTimer timer)
        {
            if (usesDatagrams)
            {
                Send(target, "still here");
            }
            else
            {
                _connection!.Send("still here");
            }

            timer.Set(1.Seconds);
        }

        protected override void OnMessage(ProcessRef source, object message) =>
            throw new InvariantViolation("the receiver sends no messages");
    }

    private sealed class Deliveries
    {
        /// <summary>The arrival time of the first message since this property was reset to null.</summary>
        public SimTime? FirstAt { get; set; }
    }

    private sealed class ReceivingProcess(Deliveries deliveries) : Process
    {
        protected override void OnStart() { }

        protected override void OnMessage(ProcessRef source, object message) =>
            deliveries.FirstAt ??= World.Loop.Now;
    }
}
