using System.Runtime.InteropServices;

namespace Simulation.Messaging.Logs.Records;

/// <summary>The result of checking a batch's producer epoch and sequence numbers.</summary>
internal enum SequenceCheck
{
    /// <summary>The batch is next in sequence.</summary>
    Next,

    /// <summary>The batch is a duplicate.</summary>
    Repeated,

    /// <summary>Earlier batches are missing.</summary>
    Gap,

    /// <summary>The producer's epoch is stale.</summary>
    Fenced,
}

/// <summary>
/// A partition's state for each producer: its latest batches, for deduplication and ordering, and the start
/// of its open transaction.
/// </summary>
/// <remarks>Source: KIP-98, "Exactly Once Delivery and Transactional Messaging".</remarks>
internal sealed class ProducerStates
{
    private const int BatchesMax = 5;

    private readonly Dictionary<long, Producer> _producers = [];
    private readonly SortedDictionary<long, long> _openByFirstOffset = [];
    private readonly List<(long Producer, long First, long End)> _abortedTransactions = [];

    /// <summary>The first offset of the oldest open transaction, or null if none is open.</summary>
    public long? FirstUnstableOffset => _openByFirstOffset.Count > 0 ? _openByFirstOffset.First().Key : null;

    /// <summary>Checks a batch before it is appended.</summary>
    /// <param name="offset">The offset of the original if the batch is a duplicate.</param>
    /// <param name="hasAll">Whether the log still starts at offset 0.</param>
    public SequenceCheck CheckSequence(RecordBatch batch, out long offset, bool hasAll = false)
    {
        offset = -1;
        if (!batch.HasProducer || !_producers.TryGetValue(batch.Producer, out Producer? known))
        {
            // An unknown non-transactional producer can continue at any sequence if retention may have
            // removed its earlier batches (KIP-890). Otherwise an earlier batch was rejected, and accepting
            // this one would make it look like a duplicate.
            return batch.FirstSequence > 0 && (batch.IsTransactional || hasAll)
                ? SequenceCheck.Gap
                : SequenceCheck.Next;
        }

        if (batch.ProducerEpoch < known.Epoch)
        {
            return SequenceCheck.Fenced;
        }

        if (batch.Mark != TransactionMarker.None)
        {
            // A marker increments the epoch, so a marker with a known epoch is a duplicate.
            offset = known.LastMarkerOffset;
            return batch.ProducerEpoch > known.Epoch ? SequenceCheck.Next : SequenceCheck.Repeated;
        }

        if (batch.FirstSequence == RecordBatch.NoSequence)
        {
            return SequenceCheck.Next;
        }

        if (batch.ProducerEpoch > known.Epoch || known.RecentBatches.Count == 0)
        {
            return batch.FirstSequence == 0 ? SequenceCheck.Next : SequenceCheck.Gap;
        }

        foreach ((int first, int last, long at) in known.RecentBatches)
        {
            if (first == batch.FirstSequence && last == batch.LastSequence)
            {
                offset = at;
                return SequenceCheck.Repeated;
            }
        }

        return batch.FirstSequence == known.RecentBatches[^1].Last + 1
            ? SequenceCheck.Next
            : SequenceCheck.Gap;
    }

    /// <summary>Updates the producer's state with an appended batch.</summary>
    public void Record(RecordBatch batch)
    {
        if (!batch.HasProducer)
        {
            return;
        }

        ref Producer? known = ref CollectionsMarshal.GetValueRefOrAddDefault(
            _producers,
            batch.Producer,
            out _
        );
        known ??= new Producer();
        if (batch.ProducerEpoch > known.Epoch)
        {
            known.Epoch = batch.ProducerEpoch;
            known.RecentBatches.Clear();
        }

        if (batch.Mark != TransactionMarker.None)
        {
            ApplyMarker(batch, known);
            return;
        }

        if (batch.FirstSequence != RecordBatch.NoSequence)
        {
            if (known.RecentBatches.Count == BatchesMax)
            {
                known.RecentBatches.RemoveAt(0);
            }

            known.RecentBatches.Add((batch.FirstSequence, batch.LastSequence, batch.FirstOffset));
        }

        if (batch.IsTransactional && known.TransactionStartOffset < 0)
        {
            known.TransactionStartOffset = batch.FirstOffset;
            _openByFirstOffset.Add(batch.FirstOffset, batch.Producer);
        }
    }

    /// <summary>Returns whether a batch belongs to an aborted transaction.</summary>
    public bool IsAborted(RecordBatch batch) =>
        batch.IsTransactional
        && _abortedTransactions.Exists(one =>
            one.Producer == batch.Producer && one.First <= batch.FirstOffset && batch.FirstOffset < one.End
        );

    /// <summary>Rebuilds the state from a log.</summary>
    public void Rebuild(PartitionLog log)
    {
        _producers.Clear();
        _openByFirstOffset.Clear();
        _abortedTransactions.Clear();
        foreach (RecordBatch batch in log.Batches)
        {
            Record(batch);
        }
    }

    /// <summary>Returns whether its producer has appended a later batch than this duplicate.</summary>
    public bool HasLaterBatch(RecordBatch duplicate) =>
        duplicate.Mark == TransactionMarker.None
        && _producers[duplicate.Producer].RecentBatches[^1].First != duplicate.FirstSequence;

    /// <summary>Discards every producer's recent batches, for the planted forget-sequences bug.</summary>
    public void ForgetSequences()
    {
        foreach (Producer producer in _producers.Values)
        {
            producer.RecentBatches.Clear();
        }
    }

    private void ApplyMarker(RecordBatch mark, Producer producer)
    {
        producer.LastMarkerOffset = mark.FirstOffset;
        if (producer.TransactionStartOffset < 0)
        {
            return;
        }

        if (mark.Mark == TransactionMarker.Aborted)
        {
            _abortedTransactions.Add((mark.Producer, producer.TransactionStartOffset, mark.FirstOffset));
        }

        _openByFirstOffset.Remove(producer.TransactionStartOffset);
        producer.TransactionStartOffset = -1;
    }

    private sealed class Producer
    {
        public int Epoch { get; set; }

        public List<(int First, int Last, long Offset)> RecentBatches { get; } = new(BatchesMax);

        /// <summary>The offset of the producer's last transaction marker, or -1.</summary>
        public long LastMarkerOffset { get; set; } = -1;

        /// <summary>The first offset of the producer's open transaction, or -1.</summary>
        public long TransactionStartOffset { get; set; } = -1;
    }
}
