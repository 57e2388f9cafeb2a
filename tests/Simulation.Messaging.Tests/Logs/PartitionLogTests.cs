using CsCheck;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.Tests.Logs;

public sealed class PartitionLogTests
{
    [Theory]
    [InlineData(0, 0, 3)]
    [InlineData(1, 0, 3)]
    [InlineData(2, 2, 8)]
    [InlineData(9, 4, 9)]
    public void Epoch_without_records_resolves_to_the_end_of_the_previous_epoch(
        int asked,
        int epoch,
        long end
    )
    {
        PartitionLog log = Batches.Log();
        log.AppendAsLeader(0, Batches.Of(3));
        log.AppendAsLeader(2, Batches.Of(2));
        log.AppendAsLeader(2, Batches.Of(3));
        log.AppendAsLeader(4, Batches.Of(1));

        Assert.Equal(new EpochEnd(epoch, end), log.EndOfEpoch(asked));
    }

    [Fact]
    public void Truncation_removes_whole_batches_and_their_epochs()
    {
        PartitionLog log = Batches.Log();
        log.AppendAsLeader(0, Batches.Of(3));
        log.AppendAsLeader(1, Batches.Of(3));

        log.TruncateTo(4);

        Assert.Equal(3, log.EndOffset);
        Assert.Equal(0, log.LastEpoch);
    }

    [Fact]
    public void Trim_keeps_the_last_batch_and_its_offsets()
    {
        PartitionLog log = Batches.Log();
        log.AppendAsLeader(0, Batches.Of(3));
        log.AppendAsLeader(1, Batches.Of(3));

        log.TrimWhile(_ => true);

        Assert.Equal((3, 6), (log.StartOffset, log.EndOffset));
    }

    [Fact]
    public void Read_returns_every_record_from_the_given_offset() =>
        Gen.Select(Gen.Int[1, 5].Array[1, 40], Gen.Int[0, 150], Gen.Int[1, 500])
            .Sample(
                (counts, at, sizeMax) =>
                {
                    PartitionLog log = Batches.Log();
                    Array.ForEach(counts, count => log.AppendAsLeader(0, Batches.Of(count)));
                    long offset = at % (log.EndOffset + 1);
                    var seen = new List<long>();
                    while (offset < log.EndOffset)
                    {
                        foreach (RecordBatch batch in log.Read(offset, log.EndOffset, sizeMax))
                        {
                            for (int place = 0; place < batch.Records.Length; place++)
                            {
                                if (batch.OffsetOf(place) >= offset)
                                {
                                    seen.Add(batch.OffsetOf(place));
                                }
                            }
                        }

                        offset = seen[^1] + 1;
                    }

                    long first = at % (log.EndOffset + 1);
                    return seen.SequenceEqual(
                        Enumerable.Range((int)first, (int)(log.EndOffset - first)).Select(one => (long)one)
                    );
                }
            );

    /// <summary>
    /// Followers that truncate at the epoch divergence point match the leader, for any history of leaders and
    /// partial replication.
    /// </summary>
    [Fact]
    public void Replicas_converge_with_leader_epoch_truncation() =>
        Gen.Select(Gen.Int[0, 2], Gen.Int[0, 3], Gen.Int[0, 3])
            .Array[1, 30]
            .Sample(steps =>
            {
                PartitionLog[] logs = [Batches.Log(), Batches.Log(), Batches.Log()];
                for (int epoch = 0; epoch < steps.Length; epoch++)
                {
                    (int leader, int appends, int fetches) = steps[epoch];
                    for (int append = 0; append < appends; append++)
                    {
                        logs[leader].AppendAsLeader(epoch, Batches.Of(1 + append));
                    }

                    for (int fetch = 0; fetch < fetches; fetch++)
                    {
                        Follow(logs[(leader + 1) % 3], logs[leader]);
                    }
                }

                foreach (PartitionLog log in logs)
                {
                    while (Follow(log, logs[0])) { }
                }

                return logs.All(log => log.Batches.SequenceEqual(logs[0].Batches));
            });

    /// <summary>
    /// Performs one fetch, which truncates the log or copies a batch. Returns false once caught up.
    /// </summary>
    private static bool Follow(PartitionLog log, PartitionLog leader)
    {
        if (ReferenceEquals(log, leader))
        {
            return false;
        }

        EpochEnd end = leader.EndOfEpoch(log.LastEpoch);
        if (log.LastEpoch >= 0 && (end.Epoch < log.LastEpoch || end.End < log.EndOffset))
        {
            EpochEnd own = log.EndOfEpoch(end.Epoch);
            log.TruncateTo(own.Epoch == end.Epoch ? Math.Min(own.End, end.End) : own.End);
            return true;
        }

        if (log.EndOffset >= leader.EndOffset)
        {
            return false;
        }

        log.Append(leader.Read(log.EndOffset, leader.EndOffset, 1)[0]);
        return true;
    }
}
