using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;

namespace Simulation.Stores.MultiLeader;

/// <summary>Carries writes for another replica to merge.</summary>
internal sealed record Replicate(StampedWrite[] Writes) : ISized, ICarriesOperations, IReplicatedWrites
{
    /// <inheritdoc/>
    public long PayloadBytes => Payload.Sum(Writes, write => write.SizeBytes);

    /// <summary>Whether anti-entropy has sent the message, which may then repeat writes that are in flight.</summary>
    public bool IsRepair { get; init; }

    int IReplicatedWrites.CountAt(ProcessRef receiver) => IsRepair ? 0 : Writes.Length;

    void ICarriesOperations.Count(OperationCounter counter) => counter.AddWrites(Writes.Length);
}

/// <summary>Starts an anti-entropy round with the sender's bucket hashes.</summary>
internal sealed record Compare(ulong[] Digest) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Payload.Number * Digest.Length;
}

/// <summary>
/// The reply to <c>Compare</c>, with the buckets that differ and the sender's writes in them.
/// </summary>
internal sealed record Differ(int[] Parts, StampedWrite[] Writes) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes =>
        (Payload.Number * Parts.Length) + Payload.Sum(Writes, write => write.SizeBytes);
}
