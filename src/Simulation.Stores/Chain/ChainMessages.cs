using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;

namespace Simulation.Stores.Chain;

/// <summary>An update that is passed down the chain.</summary>
/// <param name="Sequence">The update's sequence number, starting at 1.</param>
/// <param name="Request">The client's request.</param>
/// <param name="Client">The client to which the tail replies.</param>
internal sealed record ChainEntry(long Sequence, KvRequest Request, ProcessRef Client)
{
    /// <summary>The size in bytes, on the network and on disk.</summary>
    public long SizeBytes => Payload.Mark + Request.PayloadBytes;
}

/// <summary>A message between chain replicas. It is ignored outside its epoch.</summary>
internal closed record ChainMessage(long Epoch)
{
    /// <summary>A heartbeat to the successor.</summary>
    public sealed record Ping(long Epoch) : ChainMessage(Epoch), IControlMessage;

    /// <summary>Requests the last sequence number from a new successor.</summary>
    public sealed record Connect(long Epoch) : ChainMessage(Epoch), IControlMessage;

    /// <summary>
    /// The reply to <c>Connect</c>, with the last sequence number, or null if the sender has no state.
    /// </summary>
    public sealed record Connected(long Epoch, long? Last) : ChainMessage(Epoch), IControlMessage;

    /// <summary>
    /// Carries a snapshot to a successor that has no state or is too far behind. <c>UpTo</c> is the last
    /// update that an earlier tail may have committed.
    /// </summary>
    public sealed record Install(long Epoch, RaftSnapshot Snapshot, long UpTo) : ChainMessage(Epoch), ISized
    {
        /// <inheritdoc/>
        public long PayloadBytes => Snapshot.SizeBytes;
    }

    /// <summary>Carries updates to the successor, in order.</summary>
    public sealed record Forward(long Epoch, ChainEntry[] Entries)
        : ChainMessage(Epoch),
            ISized,
            ICarriesOperations
    {
        /// <inheritdoc/>
        public long PayloadBytes => Payload.Sum(Entries, entry => entry.SizeBytes);

        void ICarriesOperations.Count(OperationCounter counter)
        {
            foreach (ChainEntry entry in Entries)
            {
                counter.AddRecord(Epoch, entry.Sequence, entry.Request);
            }
        }
    }

    /// <summary>Reports the last durable and last committed sequence numbers to the predecessor.</summary>
    public sealed record Acknowledge(long Epoch, long Durable, long Committed)
        : ChainMessage(Epoch),
            ICarriesHeartbeat
    {
        IControlMessage ICarriesHeartbeat.Heartbeat => new Ping(Epoch);
    }

    /// <summary>A CRAQ request to the tail for the last committed sequence number.</summary>
    public sealed record VersionQuery(long Epoch, long Number)
        : ChainMessage(Epoch),
            ICarriesOperations,
            IRequestMessage
    {
        void ICarriesOperations.Count(OperationCounter counter) => counter.SetDelegated(isWrite: false);
    }

    /// <summary>The tail's reply to <c>VersionQuery</c>.</summary>
    public sealed record VersionAnswer(long Epoch, long Number, long Committed) : ChainMessage(Epoch);
}
