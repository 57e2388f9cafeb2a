using Simulation.Components.Workloads;
using Simulation.Kernel.Time;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.Producers;

/// <summary>A producer's queued and in-flight batches for one partition, in order.</summary>
/// <param name="identity">The producer ID, unless a transaction coordinator assigns another.</param>
/// <param name="options">The producer options.</param>
internal sealed class PartitionQueue(int partition, long identity, ProducerOptions options)
{
    private readonly List<ProducerBatch> _queuedBatches = [];
    private readonly List<ProducerBatch> _inFlight = [];
    private long _producerId = identity;
    private int _nextSequence;
    private int _epoch;
    private int _abandonedEpoch = -1;
    private bool _needsEpochBump;

    /// <summary>The highest epoch and sequence number that a leader has acknowledged.</summary>
    private (int Epoch, int Sequence) _lastAcked = (-1, -1);

    /// <summary>Whether sending is blocked until the partition is added to the transaction.</summary>
    public bool IsHeld
    {
        get;
        set
        {
            field = value;
            UpdateDue();
        }
    }

    /// <summary>
    /// When the first batch can be sent, or the maximum time if there is none or it is blocked.
    /// </summary>
    public SimTime NextSendAt { get; private set; } = SimTime.MaxValue;

    /// <summary>The batches that have never been sent.</summary>
    public IReadOnlyList<ProducerBatch> UnsentBatches =>
        [.. _queuedBatches.Where(batch => batch.Content is null)];

    private bool IsTransactional => options.Transaction is not null;

    /// <summary>Sets a new producer ID and epoch, and resets the sequence to 0.</summary>
    public void SetProducerId(long producer, int epoch)
    {
        _producerId = producer;
        _epoch = epoch;
        _nextSequence = 0;
        _needsEpochBump = false;
        UpdateDue();
    }

    /// <summary>Adds a record to the open batch.</summary>
    /// <param name="sent">The record's history entry.</param>
    /// <param name="now">The producer's time.</param>
    /// <param name="isFull">Whether a batch is full and ready to send.</param>
    /// <returns>The batch if it was newly created, and null otherwise.</returns>
    public ProducerBatch? Add(in LogRecord record, in SentRecord sent, SimTime now, out bool isFull)
    {
        ProducerBatch? filling = _queuedBatches.Count > 0 ? _queuedBatches[^1] : null;
        ProducerBatch? begun = null;
        if (
            filling is null
            || filling.Content is not null
            || filling.SizeBytes + record.SizeBytes > options.Batch.Bytes
        )
        {
            begun = new ProducerBatch(partition, now);
            _queuedBatches.Add(begun);
            filling = begun;
        }

        filling.Add(record, sent);
        isFull = filling.SizeBytes >= options.Batch.Bytes || (begun is not null && _queuedBatches.Count > 1);
        UpdateDue();
        return begun;
    }

    /// <summary>
    /// Returns whether the first batch can join a request for other partitions, even if its linger time has
    /// not passed.
    /// </summary>
    public bool CanPiggyback(SimTime now) =>
        !IsHeld
        && _queuedBatches.Count > 0
        && _queuedBatches[0].NotBefore <= now
        && !IsHeldBack(_queuedBatches[0]);

    /// <summary>Seals the first batch and marks it as in flight.</summary>
    public ProducerBatch Take()
    {
        ProducerBatch batch = _queuedBatches[0];
        _queuedBatches.RemoveAt(0);
        if (!options.IsIdempotent)
        {
            batch.Seal();
        }
        else
        {
            BumpEpochIfIdle();
            if (batch.Content is null || (IsOfFormerEpoch(batch) && !batch.MayBeAppended))
            {
                batch.Seal(_producerId, _epoch, _nextSequence, IsTransactional);
                _nextSequence += batch.SentRecords.Count;
            }
        }

        _inFlight.Add(batch);
        UpdateDue();
        return batch;
    }

    /// <summary>Removes a batch that has completed or been abandoned.</summary>
    public void Drop(ProducerBatch batch)
    {
        _inFlight.Remove(batch);
        _queuedBatches.Remove(batch);
        UpdateDue();
    }

    /// <summary>Requeues a batch for retry, in sequence order if the producer is idempotent.</summary>
    public void Requeue(ProducerBatch batch)
    {
        _inFlight.Remove(batch);
        int place = 0;
        while (
            options.IsIdempotent
            && place < _queuedBatches.Count
            && _queuedBatches[place].Content is { } other
            && (other.ProducerEpoch, other.FirstSequence).CompareTo(
                (batch.Content!.ProducerEpoch, batch.Content.FirstSequence)
            ) < 0
        )
        {
            place++;
        }

        _queuedBatches.Insert(place, batch);
        UpdateDue();
    }

    /// <summary>
    /// Recovers from a sequence gap: once nothing is in flight, increments the epoch and resets the sequence
    /// to 0.
    /// </summary>
    /// <remarks>Source: KIP-360.</remarks>
    public void RequestEpochBump()
    {
        _needsEpochBump = options is { IsIdempotent: true, Transaction: null };
        UpdateDue();
    }

    /// <summary>
    /// Abandons a sent batch and requests a new epoch, because the leader might wait for its sequence
    /// forever.
    /// </summary>
    public void Abandon(ProducerBatch batch)
    {
        _abandonedEpoch = batch.MayBeAppended ? batch.Content!.ProducerEpoch : _abandonedEpoch;
        RequestEpochBump();
    }

    /// <summary>Returns whether an abandoned batch from the same epoch may still reach the leader.</summary>
    public bool IsBehindAbandoned(ProducerBatch batch) => batch.Content!.ProducerEpoch == _abandonedEpoch;

    /// <summary>Returns whether a batch is in flight.</summary>
    public bool IsInFlight(ProducerBatch batch) => _inFlight.Contains(batch);

    /// <summary>Returns whether a batch is the oldest incomplete one of its epoch.</summary>
    public bool IsOldest(ProducerBatch batch) =>
        !_inFlight.Exists(other => IsBefore(other, batch))
        && !_queuedBatches.Exists(other => IsBefore(other, batch));

    /// <summary>Returns whether a batch was numbered in an earlier epoch.</summary>
    public bool IsOfFormerEpoch(ProducerBatch batch) => batch.Content!.ProducerEpoch != _epoch;

    /// <summary>
    /// Records an acknowledgement, which also covers all earlier sequences of the same epoch.
    /// </summary>
    public void RecordAck(ProducerBatch batch)
    {
        (int Epoch, int Sequence) last = (batch.Content!.ProducerEpoch, batch.Content.LastSequence);
        _lastAcked = options.IsIdempotent && last.CompareTo(_lastAcked) > 0 ? last : _lastAcked;
    }

    /// <summary>
    /// Returns whether a later batch of the same epoch was acknowledged, which implies that this one was
    /// appended.
    /// </summary>
    public bool IsImplicitlyAcked(ProducerBatch batch) =>
        batch.Content!.ProducerEpoch == _lastAcked.Epoch && batch.Content.LastSequence < _lastAcked.Sequence;

    private static bool IsBefore(ProducerBatch one, ProducerBatch other) =>
        one.Content is { } content
        && content.ProducerEpoch == other.Content!.ProducerEpoch
        && content.FirstSequence < other.Content.FirstSequence;

    /// <summary>
    /// Updates the cached send time, which the sender reads from every queue whenever any of them changes.
    /// </summary>
    private void UpdateDue()
    {
        if (IsHeld || _queuedBatches.Count == 0 || IsHeldBack(_queuedBatches[0]))
        {
            NextSendAt = SimTime.MaxValue;
            return;
        }

        ProducerBatch first = _queuedBatches[0];
        bool isReady =
            first.Content is not null || _queuedBatches.Count > 1 || first.SizeBytes >= options.Batch.Bytes;
        NextSendAt = isReady ? first.NotBefore : first.CreatedAt + options.Linger;
    }

    private void BumpEpochIfIdle()
    {
        if (_needsEpochBump && _inFlight.Count == 0)
        {
            _needsEpochBump = false;
            _epoch++;
            _nextSequence = 0;
        }
    }

    /// <summary>
    /// Returns whether the first batch must wait for those in flight, as it must for a retry or an epoch
    /// change.
    /// </summary>
    private bool IsHeldBack(ProducerBatch first) =>
        _inFlight.Count > 0
        && (
            options.InFlightPerBroker == 1
            || _needsEpochBump
            || (options.IsIdempotent && (first.Content is not null || HasFormerEpochInFlight()))
        );

    private bool HasFormerEpochInFlight()
    {
        foreach (ProducerBatch batch in _inFlight)
        {
            if (IsOfFormerEpoch(batch))
            {
                return true;
            }
        }

        return false;
    }
}
