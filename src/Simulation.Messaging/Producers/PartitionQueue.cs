using Simulation.Components.Logs.Records;
using Simulation.Components.Workloads;
using Simulation.Kernel.Time;

namespace Simulation.Components.Producers;

/// <summary>What a producer has for one partition: batches that fill, wait and are under way, in their order.</summary>
/// <param name="partition">Which.</param>
/// <param name="identity">By what leaders know the producer, where nobody gives it another identity.</param>
/// <param name="options">How it sends.</param>
internal sealed class PartitionQueue(int partition, long identity, ProducerOptions options)
{
    private readonly List<ProducerBatch> _waiting = [];
    private readonly List<ProducerBatch> _underWay = [];
    private long _producer = identity;
    private int _nextSequence;
    private int _epoch;
    private int _abandonedEpoch = -1;
    private bool _beginsAnew;

    /// <summary>The last number of which a leader has said that it is there.</summary>
    private (int Epoch, int Sequence) _there = (-1, -1);

    /// <summary>Whether nothing may go yet, since the transaction's coordinator does not know the partition.</summary>
    public bool IsHeld
    {
        get;
        set
        {
            field = value;
            FindDue();
        }
    }

    /// <summary>When the first batch may go; never where there is none, or it waits for those before it.</summary>
    public SimTime Due { get; private set; } = SimTime.MaxValue;

    /// <summary>What has never been on its way.</summary>
    public IReadOnlyList<ProducerBatch> Unsent => [.. _waiting.Where(batch => batch.Content is null)];

    private bool IsTransactional => options.Transaction is not null;

    /// <summary>The producer has another identity from now on, and counts from 0.</summary>
    public void Identify(long producer, int epoch)
    {
        _producer = producer;
        _epoch = epoch;
        _nextSequence = 0;
        _beginsAnew = false;
        FindDue();
    }

    /// <summary>Puts a record into the batch that fills.</summary>
    /// <param name="record">The record.</param>
    /// <param name="sent">Whose it is.</param>
    /// <param name="now">The producer's time.</param>
    /// <param name="isFull">Whether the batch is as large as batches get.</param>
    /// <returns>The batch, when it is a new one; else null.</returns>
    public ProducerBatch? Add(in LogRecord record, in SentRecord sent, SimTime now, out bool isFull)
    {
        ProducerBatch? filling = _waiting.Count > 0 ? _waiting[^1] : null;
        ProducerBatch? begun = null;
        if (
            filling is null
            || filling.Content is not null
            || filling.SizeBytes + record.SizeBytes > options.Batch.Bytes
        )
        {
            begun = new ProducerBatch(partition, now);
            _waiting.Add(begun);
            filling = begun;
        }

        filling.Add(record, sent);
        isFull = filling.SizeBytes >= options.Batch.Bytes || (begun is not null && _waiting.Count > 1);
        FindDue();
        return begun;
    }

    /// <summary>
    /// Whether there is a batch that may go along with others that are due, though it has not waited for more yet.
    /// </summary>
    public bool MayGoAlong(SimTime now) =>
        !IsHeld && _waiting.Count > 0 && _waiting[0].NotBefore <= now && !IsHeldBack(_waiting[0]);

    /// <summary>Takes the first batch, sealed, as under way.</summary>
    public ProducerBatch Take()
    {
        ProducerBatch batch = _waiting[0];
        _waiting.RemoveAt(0);
        if (!options.IsIdempotent)
        {
            batch.Seal();
        }
        else
        {
            BeginAnewWhenFree();
            if (batch.Content is null || (IsOfFormerEpoch(batch) && !batch.MayHappen))
            {
                batch.Seal(_producer, _epoch, _nextSequence, IsTransactional);
                _nextSequence += batch.Sent.Count;
            }
        }

        _underWay.Add(batch);
        FindDue();
        return batch;
    }

    /// <summary>The fate of a batch is known, or nobody waits for it any more.</summary>
    public void Drop(ProducerBatch batch)
    {
        _underWay.Remove(batch);
        _waiting.Remove(batch);
        FindDue();
    }

    /// <summary>A batch has to be sent again: before those that came after it, as far as it has a number.</summary>
    public void PutBack(ProducerBatch batch)
    {
        _underWay.Remove(batch);
        int place = 0;
        while (
            options.IsIdempotent
            && place < _waiting.Count
            && _waiting[place].Content is { } other
            && (other.ProducerEpoch, other.FirstSequence).CompareTo(
                (batch.Content!.ProducerEpoch, batch.Content.FirstSequence)
            ) < 0
        )
        {
            place++;
        }

        _waiting.Insert(place, batch);
        FindDue();
    }

    /// <summary>
    /// Records are missing that the leader waits for: once nothing is under way, the producer counts from 0 again,
    /// under the next epoch.
    /// </summary>
    /// <remarks>Source: KIP-360.</remarks>
    public void BeginAnew()
    {
        _beginsAnew = options is { IsIdempotent: true, Transaction: null };
        FindDue();
    }

    /// <summary>A batch that has been on its way is given up: the leader may wait for its numbers for ever.</summary>
    public void Abandon(ProducerBatch batch)
    {
        _abandonedEpoch = batch.MayHappen ? batch.Content!.ProducerEpoch : _abandonedEpoch;
        BeginAnew();
    }

    /// <summary>Whether a batch of the same epoch was given up that may still reach the leader.</summary>
    public bool IsBehindAbandoned(ProducerBatch batch) => batch.Content!.ProducerEpoch == _abandonedEpoch;

    /// <summary>Whether an answer is awaited of a batch.</summary>
    public bool IsUnderWay(ProducerBatch batch) => _underWay.Contains(batch);

    /// <summary>Whether a batch is the oldest of those whose fate is open.</summary>
    public bool IsOldest(ProducerBatch batch) =>
        !_underWay.Exists(other => IsBefore(other, batch))
        && !_waiting.Exists(other => IsBefore(other, batch));

    /// <summary>Whether a batch has a number from before the producer began anew.</summary>
    public bool IsOfFormerEpoch(ProducerBatch batch) => batch.Content!.ProducerEpoch != _epoch;

    /// <summary>A leader has a batch, and so all that have earlier numbers of the same epoch.</summary>
    public void NoteThere(ProducerBatch batch)
    {
        (int Epoch, int Sequence) last = (batch.Content!.ProducerEpoch, batch.Content.LastSequence);
        _there = options.IsIdempotent && last.CompareTo(_there) > 0 ? last : _there;
    }

    /// <summary>Whether later ones of the same epoch are there, and so this one.</summary>
    public bool IsThere(ProducerBatch batch) =>
        batch.Content!.ProducerEpoch == _there.Epoch && batch.Content.LastSequence < _there.Sequence;

    private static bool IsBefore(ProducerBatch one, ProducerBatch other) =>
        one.Content is { } content
        && content.ProducerEpoch == other.Content!.ProducerEpoch
        && content.FirstSequence < other.Content.FirstSequence;

    /// <summary>After every change: the sender asks all its queues whenever one of them changes.</summary>
    private void FindDue()
    {
        if (IsHeld || _waiting.Count == 0 || IsHeldBack(_waiting[0]))
        {
            Due = SimTime.MaxValue;
            return;
        }

        ProducerBatch first = _waiting[0];
        bool isReady =
            first.Content is not null || _waiting.Count > 1 || first.SizeBytes >= options.Batch.Bytes;
        Due = isReady ? first.NotBefore : first.CreatedAt + options.Linger;
    }

    private void BeginAnewWhenFree()
    {
        if (_beginsAnew && _underWay.Count == 0)
        {
            _beginsAnew = false;
            _epoch++;
            _nextSequence = 0;
        }
    }

    /// <summary>A batch that is sent again waits for older ones, and for all when the numbers begin anew.</summary>
    private bool IsHeldBack(ProducerBatch first) =>
        _underWay.Count > 0
        && (
            options.InFlightOfLog == 1
            || _beginsAnew
            || (options.IsIdempotent && (first.Content is not null || HasFormerEpochUnderWay()))
        );

    private bool HasFormerEpochUnderWay()
    {
        foreach (ProducerBatch batch in _underWay)
        {
            if (IsOfFormerEpoch(batch))
            {
                return true;
            }
        }

        return false;
    }
}
