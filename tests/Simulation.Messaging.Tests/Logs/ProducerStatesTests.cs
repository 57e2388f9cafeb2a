using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.Tests.Logs;

public sealed class ProducerStatesTests
{
    private readonly PartitionLog _log = Batches.Log();
    private readonly ProducerStates _states = new();

    [Theory]
    [InlineData(false, "Next")]
    [InlineData(true, "Gap")]
    public void Unknown_producer_may_start_at_any_sequence_unless_transactional(
        bool isTransactional,
        string expected
    ) =>
        Assert.Equal(
            expected,
            _states.CheckSequence(Batches.From(0, 40, 2, isTransactional), out _).ToString()
        );

    [Theory]
    [InlineData(0, "Next")]
    [InlineData(1, "Gap")]
    public void Unknown_producer_must_start_at_zero_if_the_log_is_complete(int first, string expected) =>
        Assert.Equal(
            expected,
            _states.CheckSequence(Batches.From(0, first, 2), out _, hasAll: true).ToString()
        );

    [Theory]
    [InlineData(0, 0, 3, "Repeated")]
    [InlineData(0, 3, 2, "Repeated")]
    [InlineData(0, 5, 1, "Next")]
    [InlineData(0, 6, 1, "Gap")]
    [InlineData(0, 3, 1, "Gap")]
    [InlineData(1, 0, 1, "Next")]
    [InlineData(1, 5, 1, "Gap")]
    public void Batch_is_classified_by_epoch_and_sequence_number(
        int epoch,
        int first,
        int count,
        string expected
    )
    {
        Append(Batches.From(0, 0, 3));
        Append(Batches.From(0, 3, 2));

        Assert.Equal(expected, _states.CheckSequence(Batches.From(epoch, first, count), out _).ToString());
    }

    [Fact]
    public void Duplicate_batch_returns_its_original_offset()
    {
        Append(Batches.Of(4));
        Append(Batches.From(0, 0, 3));

        _states.CheckSequence(Batches.From(0, 0, 3), out long offset);

        Assert.Equal(4, offset);
    }

    [Fact]
    public void Newer_producer_epoch_fences_the_older_one()
    {
        Append(Batches.From(1, 0, 1));

        Assert.Equal(SequenceCheck.Fenced, _states.CheckSequence(Batches.From(0, 1, 1), out _));
    }

    [Fact]
    public void Duplicate_marker_does_not_end_a_later_transaction()
    {
        Append(Batches.From(0, 0, 1, isTransactional: true));
        RecordBatch end = RecordBatch.MarkOf(7, 1, TransactionMarker.Committed);
        Append(end);
        Append(Batches.From(1, 0, 1, isTransactional: true));

        Assert.Equal(SequenceCheck.Repeated, _states.CheckSequence(end, out long offset));
        Assert.Equal(1, offset);
        Assert.Equal(2, _states.FirstUnstableOffset);
    }

    [Fact]
    public void Rebuild_marks_only_aborted_batches_as_aborted()
    {
        RecordBatch aborted = Append(Batches.From(0, 0, 1, isTransactional: true));
        Append(RecordBatch.MarkOf(7, 1, TransactionMarker.Aborted));
        RecordBatch committed = Append(Batches.From(1, 0, 1, isTransactional: true));
        Append(RecordBatch.MarkOf(7, 2, TransactionMarker.Committed));

        _states.Rebuild(_log);

        Assert.True(_states.IsAborted(aborted));
        Assert.False(_states.IsAborted(committed));
        Assert.Null(_states.FirstUnstableOffset);
    }

    private RecordBatch Append(RecordBatch batch)
    {
        RecordBatch appended = _log.AppendAsLeader(0, batch);
        _states.Record(appended);
        return appended;
    }
}
