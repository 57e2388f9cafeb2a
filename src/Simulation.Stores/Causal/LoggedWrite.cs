using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Stores.MultiLeader;

namespace Simulation.Stores.Causal;

/// <summary>A write as it is logged and replicated.</summary>
/// <param name="Origin">The index of the replica that accepted the write.</param>
/// <param name="Count">The write's sequence number at that replica, starting at 1.</param>
/// <param name="Dependencies">The writes that must be visible before this one.</param>
/// <param name="Write">The key, value and timestamp.</param>
internal sealed record LoggedWrite(int Origin, long Count, VersionVector Dependencies, StampedWrite Write)
    : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Dependencies.SizeBytes + Write.SizeBytes;
}

/// <summary>Carries writes to another replica. Writes from the same origin are in order.</summary>
internal sealed record Propagate(LoggedWrite[] Writes) : ISized, ICarriesOperations, IReplicatedWrites
{
    /// <inheritdoc/>
    public long PayloadBytes => Payload.Sum(Writes, write => write.PayloadBytes);

    /// <summary>Whether anti-entropy has sent the message, which may then repeat writes that are in flight.</summary>
    public bool IsRepair { get; init; }

    int IReplicatedWrites.CountAt(ProcessRef receiver) => IsRepair ? 0 : Writes.Length;

    void ICarriesOperations.Count(OperationCounter counter)
    {
        foreach (LoggedWrite write in Writes)
        {
            counter.AddWrites(counter.IsNew(write.Origin, write.Count) ? 1 : 0);
        }
    }
}

/// <summary>
/// The sender's visible and durable writes. The receiver replies with the writes that are missing.
/// </summary>
internal sealed record Summary(VersionVector Visible, VersionVector Durable) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Visible.SizeBytes + Durable.SizeBytes;
}

/// <summary>A snapshot that replaces a prefix of the log, on disk or for a replica that has lost that prefix.</summary>
internal sealed record BaseImage(VersionVector Applied, StampedWrite[] Winners) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Applied.SizeBytes + Payload.Sum(Winners, write => write.SizeBytes);
}
