using Simulation.Kernel.Metrics;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>Builds the report table of a stream's records and checkpoints.</summary>
internal static class StreamTable
{
    /// <summary>Returns the table, or null if no records were read.</summary>
    public static ComponentTable? BuildTable(ComponentNumbers numbers)
    {
        long records = numbers.Of("records");
        if (records == 0)
        {
            return null;
        }

        long late = numbers.Of("late");
        long missing = numbers.Of("missing");
        long repeated = numbers.Of("repeated");
        return new ComponentTable(
            "Streams",
            "The filled part of the bar shows records that arrived before their window closed."
        )
        {
            Bar = [new TablePiece("", Math.Max(0, records - late), records, IsMost: true)],
            Cells =
            [
                new("records", new TableValue.Count(records)),
                new("dropped as late", new TableValue.Count(late)),
                new("missing in results", new TableValue.Count(missing), IsBad: missing > 0),
                new("duplicated", new TableValue.Count(repeated), IsBad: repeated > 0),
                new("p50 result delay", new TableValue.Length(numbers.Length("result-delay", "p50"))),
                new("maximum source lag", new TableValue.Length(numbers.Length("lag", "max"))),
                new("checkpoints", new TableValue.Count(numbers.Of("checkpoints"))),
                new("restarts", new TableValue.Count(numbers.Of("restarts"))),
                new("replayed", new TableValue.Count(numbers.Of("replayed"))),
            ],
        };
    }
}
