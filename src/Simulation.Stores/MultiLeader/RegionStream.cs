using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.MultiLeader;

/// <summary>Writes for another region, which logs the batch as one command.</summary>
/// <param name="Receipt">The reply for the sender.</param>
internal sealed record RegionBatch(ProcessRef Sender, RegionReceipt Receipt, StampedWrite[] Writes)
    : ISized,
        ICarriesOperations,
        IReplicatedWrites
{
    /// <inheritdoc/>
    public long PayloadBytes => Payload.Sum(Writes, write => write.SizeBytes);

    int IReplicatedWrites.CountAt(ProcessRef receiver) =>
        receiver.World.Roles.IsLeading(receiver) ? Writes.Length : 0;

    void ICarriesOperations.Count(OperationCounter counter) => counter.AddWrites(Writes.Length);
}

/// <summary>Confirms that a region has committed the sender's stream up to a position.</summary>
/// <param name="Link">The region's index among the sender's other regions.</param>
internal sealed record RegionReceipt(int Link, long End);

/// <summary>A write in a region's stream.</summary>
/// <param name="AcceptedAt">The true time of the write, since a wrong clock does not change the lag.</param>
internal readonly record struct StreamEntry(StampedWrite Write, SimTime AcceptedAt);

/// <summary>
/// A region's own writes that some other region may lack, in commit order. All replicas of the region keep them, and
/// the leader sends them. A new leader may repeat writes, which changes nothing.
/// </summary>
/// <param name="others">The groups of the other regions.</param>
/// <param name="lag">The time before a write may be sent.</param>
internal sealed class RegionStream(RaftGroup[] others, SimDuration lag)
{
    private const int BatchWritesMax = 10_000;
    private static readonly SimDuration ResendAfter = 1.Seconds;

    private readonly List<StreamEntry> _entries = [];
    private readonly Link[] _links = [.. others.Select(_ => new Link())];

    /// <summary>The position of the first entry that is kept.</summary>
    public long Start { get; private set; }

    public IReadOnlyList<StreamEntry> Entries => _entries;

    /// <summary>The position up to which all other regions have confirmed the stream to this replica.</summary>
    public long Delivered => _links.Length == 0 ? long.MaxValue : _links.Min(link => link.Confirmed);

    public void Append(StreamEntry entry) => _entries.Add(entry);

    /// <summary>Discards the entries before a position.</summary>
    public void Trim(long delivered)
    {
        int count = OffsetOf(delivered);
        _entries.RemoveRange(0, count);
        Start += count;
    }

    public void Restore(long start, IEnumerable<StreamEntry> entries)
    {
        Start = start;
        _entries.Clear();
        _entries.AddRange(entries);
    }

    /// <summary>Records a receipt from another region's leader.</summary>
    public void Handle(ProcessRef leader, RegionReceipt receipt)
    {
        Link link = _links[receipt.Link];
        if (receipt.End > link.Confirmed)
        {
            (link.Confirmed, link.Target, link.SentAt) = (
                receipt.End,
                others[receipt.Link].IndexOf(leader),
                null
            );
        }
    }

    /// <summary>Sends the due writes to each region that has no batch in flight.</summary>
    public void Send(IProcessContext context)
    {
        SimTime now = context.World.Loop.Now;
        foreach ((int index, Link link) in _links.Index())
        {
            IReadOnlyList<ProcessRef> replicas = others[index].Replicas;
            if (
                (link.SentAt is { } sent && now < sent + ResendAfter)
                || context.IsCongested(replicas[link.Target])
            )
            {
                continue;
            }

            // After a timeout, a single write probes the next replica.
            bool isProbe = link.SentAt is not null;
            int offset = OffsetOf(link.Confirmed);
            StampedWrite[] due =
            [
                .. _entries
                    .Skip(offset)
                    .Take(isProbe ? 1 : BatchWritesMax)
                    .TakeWhile(entry => entry.AcceptedAt + lag <= now)
                    .Select(entry => entry.Write),
            ];
            if (due.Length > 0)
            {
                (link.Target, link.SentAt) = ((link.Target + (isProbe ? 1 : 0)) % replicas.Count, now);
                context.Send(
                    replicas[link.Target],
                    new RegionBatch(
                        context.Address,
                        new RegionReceipt(index, Start + offset + due.Length),
                        due
                    )
                );
            }
        }
    }

    private int OffsetOf(long position) => (int)Math.Clamp(position - Start, 0, _entries.Count);

    /// <summary>The sender's progress with one other region.</summary>
    private sealed class Link
    {
        public long Confirmed { get; set; }

        /// <summary>The index of the replica that gets the batches.</summary>
        public int Target { get; set; }

        /// <summary>The time of the batch in flight, or null if there is none.</summary>
        public SimTime? SentAt { get; set; }
    }
}
