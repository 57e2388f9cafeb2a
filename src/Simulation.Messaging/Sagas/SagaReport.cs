using Simulation.Kernel.Metrics;

namespace Simulation.Messaging.Sagas;

/// <summary>Builds the report table for a saga component.</summary>
internal static class SagaReport
{
    /// <summary>Returns the table, or null if no saga has ended.</summary>
    public static ComponentTable? Of(ComponentNumbers numbers)
    {
        long done = numbers.Of("committed");
        long undone = numbers.Of("undone");
        if (done + undone == 0)
        {
            return null;
        }

        return new ComponentTable(
            "Sagas",
            "The steps of a saga commit one by one. If one is rejected, the earlier steps are "
                + "compensated. The solid part of the bar shows completed sagas. The rest were compensated."
        )
        {
            Bar = [new TablePiece("", done, done + undone, IsMost: true)],
            Cells =
            [
                new("completed", new TableValue.Count(done)),
                new("compensated", new TableValue.Count(undone)),
                new("max in progress", new TableValue.Count(numbers.Of("open", "highest"))),
                new("step retries", new TableValue.Count(numbers.Of("repeats"))),
                new("duplicates ignored", new TableValue.Count(numbers.Of("keys-hit"))),
                new("resent from an outbox", new TableValue.Count(numbers.Of("leftovers"))),
                new("partial state p50", new TableValue.Length(numbers.Length("half-time", "p50"))),
                new("partial state p99", new TableValue.Length(numbers.Length("half-time", "p99"))),
            ],
        };
    }
}
