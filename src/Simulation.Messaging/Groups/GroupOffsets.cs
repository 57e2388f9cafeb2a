using System.Globalization;
using Simulation.Histories;
using Simulation.Messaging.Logs;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.Groups;

/// <summary>The coordinator's view of committed offsets, built from the offsets partition.</summary>
/// <param name="broker">The coordinator's broker.</param>
/// <param name="answers">The coordinator's answers that wait for replication.</param>
internal sealed class GroupOffsets(LogBroker broker, PendingAnswers answers)
{
    private readonly Dictionary<string, long> _offsets = new(StringComparer.Ordinal);

    /// <summary>Offsets that take effect when their producer's transaction commits.</summary>
    private readonly SortedDictionary<long, Pending> _transactionalOffsets = [];

    /// <summary>Transactional offsets that are appended but not yet replicated.</summary>
    private readonly List<RecordBatch> _replicatingBatches = [];

    /// <summary>Clears the offsets when the coordinator changes.</summary>
    public void Clear()
    {
        _offsets.Clear();
        _transactionalOffsets.Clear();
    }

    /// <summary>Appends a commit to the log and responds once it is replicated.</summary>
    public void Commit(ClientChannel channel, CommitOffsets commit)
    {
        LogRecord[] records =
        [
            .. commit.Offsets.Select(one => new LogRecord(
                KeyOf(commit.Group, one.Partition),
                Value.Of(one.Offset),
                Applied.Nothing
            )),
        ];
        RecordBatch batch = RecordBatch.Of(records) with
        {
            Producer = commit.Producer,
            ProducerEpoch = commit.ProducerEpoch,
            FirstSequence = RecordBatch.NoSequence,
            IsTransactional = commit.Producer != RecordBatch.NoProducerId,
        };
        var waiting = new PendingCommit(this, channel, commit, batch);
        broker.Append(broker.Layout.OffsetsPartition, batch, waiting);
        if (!waiting.IsAnswered)
        {
            if (batch.IsTransactional)
            {
                _replicatingBatches.Add(batch);
            }

            answers.Add(waiting);
        }
    }

    /// <summary>
    /// Returns the committed offsets, or an error if an open transaction has pending offsets for them.
    /// </summary>
    public OffsetsRead Read(ReadOffsets read) =>
        IsPending(read)
            ? new OffsetsRead(GroupError.Unstable, [])
            : new OffsetsRead(
                GroupError.None,
                [
                    .. read.Partitions.Select(partition => new FetchPosition(
                        partition,
                        _offsets.GetValueOrDefault(KeyOf(read.Group, partition), -1)
                    )),
                ]
            );

    /// <summary>Applies a batch. Transactional offsets are held until their transaction commits.</summary>
    public void Apply(RecordBatch batch)
    {
        if (batch.Mark != TransactionMarker.None)
        {
            ApplyMarker(batch);
        }
        else if (batch.IsTransactional)
        {
            if (
                !_transactionalOffsets.TryGetValue(batch.Producer, out Pending? pending)
                || pending.Epoch < batch.ProducerEpoch
            )
            {
                pending = new Pending(batch.ProducerEpoch, []);
                _transactionalOffsets[batch.Producer] = pending;
            }

            pending.Records.AddRange(batch.Records);
        }
        else
        {
            Apply(batch.Records);
        }
    }

    private static string KeyOf(string group, int partition) => $"{group}/{partition}";

    /// <summary>
    /// Applies a transaction marker. A marker has a later epoch than its transaction, so a duplicate has no
    /// effect.
    /// </summary>
    private void ApplyMarker(RecordBatch mark)
    {
        if (
            _transactionalOffsets.TryGetValue(mark.Producer, out Pending? pending)
            && pending.Epoch < mark.ProducerEpoch
        )
        {
            _transactionalOffsets.Remove(mark.Producer);
            if (mark.Mark == TransactionMarker.Committed)
            {
                Apply(pending.Records);
            }
        }
    }

    private void Apply(IReadOnlyList<LogRecord> records)
    {
        foreach (LogRecord record in records)
        {
            if (record.Value.IsNumber)
            {
                _offsets[record.Key] = record.Value.AsNumber;
                int slash = record.Key.LastIndexOf('/');
                int partition = int.Parse(record.Key.AsSpan(slash + 1), CultureInfo.InvariantCulture);
                broker.Layout.Progress.ReportCommit(
                    record.Key.AsSpan(0, slash),
                    partition,
                    record.Value.AsNumber
                );
            }
        }
    }

    private bool IsPending(ReadOffsets read) =>
        _transactionalOffsets
            .Values.SelectMany(pending => pending.Records)
            .Concat(_replicatingBatches.SelectMany(batch => batch.Records))
            .Any(record => read.Partitions.Any(partition => record.Key == KeyOf(read.Group, partition)));

    /// <summary>The offsets and producer epoch of an open transaction.</summary>
    private sealed record Pending(int Epoch, List<LogRecord> Records);

    /// <summary>Applies a commit and responds to it once it is replicated.</summary>
    private sealed class PendingCommit(
        GroupOffsets offsets,
        ClientChannel channel,
        CommitOffsets commit,
        RecordBatch batch
    ) : PendingAnswer
    {
        public override void Done(int slot, LogError error, long offset)
        {
            offsets._replicatingBatches.Remove(batch);
            if (error == LogError.None)
            {
                offsets.Apply(batch);
            }

            base.Done(slot, error, offset);
        }

        protected override void Send(GroupError error) =>
            channel.Respond(new OffsetsCommitted(error, commit.Number));
    }
}
