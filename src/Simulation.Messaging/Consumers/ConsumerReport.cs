using Simulation.Kernel.Metrics;

namespace Simulation.Messaging.Consumers;

/// <summary>Builds the report table for a consumer group.</summary>
internal static class ConsumerReport
{
    /// <summary>Returns the table, or null if no message was consumed.</summary>
    public static ComponentTable? Of(ComponentNumbers numbers)
    {
        long done = numbers.Of("done");
        long skipped = numbers.Of("skipped");
        long deadLetters = numbers.Of("dead-letters");
        long redeliveries = numbers.Of("redeliveries");
        long all = done + skipped + deadLetters;
        if (all == 0)
        {
            return null;
        }

        return new ComponentTable(
            "Consumers",
            "The solid part of the bar shows first deliveries. The rest are redeliveries."
        )
        {
            Bar = [new TablePiece("", Math.Max(0, all - redeliveries), all, IsMost: true)],
            Cells =
            [
                new("processed", new TableValue.Count(done)),
                new("redeliveries", new TableValue.Count(redeliveries)),
                new("skipped or dead-lettered", new TableValue.Count(skipped + deadLetters)),
                new("end-to-end p50", new TableValue.Length(numbers.Length("end-to-end", "p50"))),
                new("end-to-end p99", new TableValue.Length(numbers.Length("end-to-end", "p99"))),
                new("max lag", new TableValue.Count(numbers.Of("lag", "highest"))),
                new("rebalances", new TableValue.Count(numbers.Of("rebalances"))),
            ],
        };
    }
}
