using Simulation.Kernel.Time;
using Simulation.Messaging.LogTransactions;

namespace Simulation.Messaging.Tests.Producers;

public sealed class OngoingTransactionTests
{
    private static readonly OngoingTransaction Open = new(
        "t",
        7,
        3,
        TransactionPhase.Open,
        new SimTime(5),
        60.Seconds,
        [new PartitionName("log", 2)]
    );

    [Fact]
    public void Transaction_state_round_trips_through_its_log_record()
    {
        OngoingTransaction read = OngoingTransaction.From(Open.ToRecord());

        Assert.Equal(Open.Partitions, read.Partitions);
        Assert.Equal(Open, read with { Partitions = Open.Partitions });
    }

    /// <summary>A producer that missed the response retries with the previous epoch.</summary>
    [Theory]
    [InlineData(true, 3, true, true)]
    [InlineData(true, 3, false, false)]
    [InlineData(false, 3, true, false)]
    [InlineData(true, 4, true, false)]
    public void Retried_end_request_is_matched_by_epoch_and_outcome(
        bool isCommit,
        int epoch,
        bool asked,
        bool hasEnded
    )
    {
        OngoingTransaction decided = Open.WithDecision(isCommit);

        Assert.Equal(hasEnded, decided.HasEnded(7, epoch, asked));
        Assert.Equal(hasEnded, decided.Completed.HasEnded(7, epoch, asked));
    }
}
