using Simulation.Kernel.Metrics;

namespace Simulation.Messaging.Events;

/// <summary>Builds the report table for an event store.</summary>
internal static class EventReport
{
    /// <summary>Returns the table, or null if no event was appended.</summary>
    public static ComponentTable? Of(ComponentNumbers numbers)
    {
        long events = numbers.Of("events");
        long conflicts = numbers.Of("conflicts");
        if (events == 0)
        {
            return null;
        }

        return new ComponentTable(
            "Event stores",
            "An event store rebuilds state by replaying events. The solid part of the bar shows "
                + "appended events. The rest are conflicts, in which another command appended first."
        )
        {
            Bar = [new TablePiece("", events, events + conflicts, IsMost: true)],
            Cells =
            [
                new("events", new TableValue.Count(events)),
                new("conflicts", new TableValue.Count(conflicts)),
                new("commands out of retries", new TableValue.Count(numbers.Of("given-up"))),
                new("events replayed", new TableValue.Count(numbers.Of("replayed"))),
                new("snapshots", new TableValue.Count(numbers.Of("snapshots"))),
                new("stream load p99", new TableValue.Length(numbers.Length("load-time", "p99"))),
            ],
        };
    }
}
