using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>
/// The extra latency of each of the four message types between a coordinator and a key's replicas.
/// </summary>
/// <remarks>
/// Source: Bailis et al., "Probabilistically Bounded Staleness for Practical Partial Quorums", PVLDB 5(8),
/// 2012, section 4.1: WARS.
/// </remarks>
internal sealed record MessageLegs
{
    [Option("The latency of a write request to a replica (W in the WARS model).")]
    public Distribution Write { get; init; } = Distribution.Constant(0);

    [Option("The latency of a write acknowledgement (A in the WARS model).")]
    public Distribution Acknowledge { get; init; } = Distribution.Constant(0);

    [Option("The latency of a read request to a replica (R in the WARS model).")]
    public Distribution Read { get; init; } = Distribution.Constant(0);

    [Option("The latency of a read response (S in the WARS model).")]
    public Distribution Answer { get; init; } = Distribution.Constant(0);
}

/// <summary>Delays one store's messages according to the WARS latencies.</summary>
/// <param name="store">The store's name, which prefixes its replicas' names.</param>
/// <param name="legs">The latency distributions.</param>
/// <param name="random">The random stream to sample from.</param>
internal sealed class WarsLatencyRule(string store, MessageLegs legs, RandomStream random) : PacketRule
{
    /// <inheritdoc/>
    public override PacketFate Decide(in Packet packet)
    {
        Distribution? leg = packet.Message switch
        {
            Put or RelayedPut => legs.Write,
            PutDone => legs.Acknowledge,
            Get => legs.Read,
            GetDone => legs.Answer,
            _ => null,
        };
        return leg is not null && IsOfStore(packet.Source)
            ? PacketFate.DelayBy(new SimDuration(Math.Max(0, leg.Draw(random))))
            : PacketFate.Pass;
    }

    private bool IsOfStore(ProcessRef process) =>
        process.Name.StartsWith(store, StringComparison.Ordinal)
        && process.Name.Length > store.Length
        && process.Name[store.Length] == '@';
}
