using Simulation.Kernel.Faults;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Real.Faults;

/// <summary>
/// Determines the state of a link by evaluating sample packets against a simulated network's rules.
/// </summary>
/// <param name="rules">The active packet rules.</param>
/// <param name="closed">How a blocked link behaves: it either holds traffic or resets connections.</param>
internal sealed class LinkProbe(IReadOnlyList<PacketRule> rules, Passage closed)
{
    private const int TriesCount = 64;

    /// <summary>
    /// Enough samples to estimate a 1% loss rate with a relative standard error of about one sixth.
    /// </summary>
    private const int SampleCount = 4_096;

    /// <summary>The delay that a lost packet adds to a TCP stream.</summary>
    private static readonly SimDuration RetransmissionDelay = TcpSchedule.WaitAfter(0, isDial: false);

    /// <summary>
    /// Replaces a bandwidth limit with a stateless rule, because probes would fill the real rule's queue.
    /// </summary>
    public static FaultKind ForProbing(FaultKind kind) =>
        kind == LimitedBandwidth.Kind
            ? kind with
            {
                Create = options => new RateLimit((LimitedBandwidthOptions)options),
            }
            : kind;

    /// <summary>Returns the state of a TCP connection, which depends on both directions.</summary>
    public LinkState ProbeConnection(ProcessRef client, ProcessRef server)
    {
        if (rules.Count == 0)
        {
            return LinkState.Healthy;
        }

        Packet request = new(client, server, "?", 1);
        Packet reply = new(server, client, "?", 1);
        SimDuration?[] tried =
        [
            .. Enumerable.Range(0, TriesCount).Select(index => SampleDelay(index % 2 == 0 ? request : reply)),
        ];

        // A connection is blocked if either direction is blocked.
        return tried.Count(delay => delay is null) < TriesCount / 2
            ? OpenLinkState([.. tried.Select(delay => delay ?? RetransmissionDelay)]) with
            {
                Rate = BandwidthLimitOf(request) ?? BandwidthLimitOf(reply),
            }
            : new LinkState(closed, []);
    }

    /// <summary>Returns the state of the one-way link between two nodes.</summary>
    /// <param name="source">The sender.</param>
    /// <param name="target">The receiver.</param>
    /// <param name="known">The result of an earlier probe under the same rules, or null.</param>
    public LinkState ProbeOneWay(ProcessRef source, ProcessRef target, LinkState? known)
    {
        Packet packet = new(source, target, "?", 1);
        IEnumerable<SimDuration> Passed(int count) =>
            Enumerable.Range(0, count).Select(_ => SampleDelay(packet)).OfType<SimDuration>();
        Passage passage = Passed(TriesCount).Any() ? Passage.Open : closed;
        if (known?.Passage == passage)
        {
            return known;
        }

        if (passage != Passage.Open)
        {
            return new LinkState(passage, []);
        }

        SimDuration[] delays = [.. Passed(SampleCount)];
        return OpenLinkState(delays) with
        {
            Loss = 1 - delays.Length / (double)SampleCount,
            Rate = BandwidthLimitOf(packet),
        };
    }

    private static LinkState OpenLinkState(SimDuration[] delays) =>
        Array.TrueForAll(delays, delay => delay == SimDuration.Zero)
            ? LinkState.Healthy
            : new LinkState(Passage.Open, delays);

    private Bandwidth? BandwidthLimitOf(Packet packet) =>
        rules.OfType<RateRule>().Select(rule => rule.RateOf(packet)).MinBy(rate => rate?.BytesPerSecond);

    private SimDuration? SampleDelay(in Packet packet)
    {
        SimDuration delay = SimDuration.Zero;
        foreach (PacketRule rule in rules)
        {
            PacketFate fate = rule.Decide(packet);
            if (fate.Action is PacketFate.Kind.Drop or PacketFate.Kind.Hold)
            {
                return null;
            }

            delay += fate.Delay.Total;
        }

        return delay;
    }

    private sealed class RateLimit(LimitedBandwidthOptions options) : MessageFault(options)
    {
        protected override PacketRule CreateRule(PacketFilter filter, FaultContext context) =>
            new RateRule(filter, options.Rate);
    }

    private sealed class RateRule(PacketFilter filter, Bandwidth rate) : PacketRule
    {
        public Bandwidth? RateOf(in Packet packet) => filter.Matches(packet) ? rate : null;

        public override PacketFate Decide(in Packet packet) => PacketFate.Pass;
    }
}
