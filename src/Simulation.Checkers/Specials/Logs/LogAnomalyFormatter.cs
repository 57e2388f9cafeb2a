namespace Simulation.Checkers.Specials.Logs;

/// <summary>Formats the names and explanations of log anomalies.</summary>
internal static class LogAnomalyFormatter
{
    /// <summary>Returns the name under which an anomaly is reported.</summary>
    public static string NameOf(LogAnomalyKind fault) =>
        fault switch
        {
            LogAnomalyKind.ReadersDisagree or LogAnomalyKind.AcknowledgedElsewhere => "inconsistent-offsets",
            LogAnomalyKind.Phantom or LogAnomalyKind.PhantomEffect => "phantom",
            LogAnomalyKind.AbortedRead or LogAnomalyKind.AbortedEffect => "aborted-read",
            LogAnomalyKind.PrecommittedRead => "precommitted-read",
            LogAnomalyKind.ReadCycle => "G1c",
            LogAnomalyKind.Lost => "lost",
            LogAnomalyKind.Duplicate => "duplicate",
            LogAnomalyKind.SentInAnotherOrder or LogAnomalyKind.PolledBackwards => "reordered",
            LogAnomalyKind.Skipped => "skipped",
            LogAnomalyKind.Twice => "twice",
            LogAnomalyKind.LostAfterCommit => "lost-after-commit",
        };

    /// <summary>Describes a number of anomalies of one kind.</summary>
    public static string FormatHeadline(LogAnomalyKind fault, int count) =>
        (fault, count) switch
        {
            (LogAnomalyKind.ReadersDisagree, 1) => "consumers polled different records at the same offset",
            (LogAnomalyKind.ReadersDisagree, _) => $"consumers polled conflicting records at {count} offsets",
            (LogAnomalyKind.AcknowledgedElsewhere, 1) => "an acknowledged offset holds a different record",
            (LogAnomalyKind.AcknowledgedElsewhere, _) =>
                $"{count} acknowledged offsets hold different records",
            (LogAnomalyKind.Phantom, 1) => "a polled record was never sent to its partition",
            (LogAnomalyKind.Phantom, _) => $"{count} polled records were never sent to their partitions",
            (LogAnomalyKind.AbortedRead, 1) => "a record was polled although its send failed",
            (LogAnomalyKind.AbortedRead, _) => $"{count} records were polled although their sends failed",
            (LogAnomalyKind.PrecommittedRead, 1) => "a transaction polled its own record before it committed",
            (LogAnomalyKind.PrecommittedRead, _) =>
                $"transactions polled {count} records that they had written but not yet committed",
            (LogAnomalyKind.ReadCycle, _) =>
                "the transactions have no commit order in which every record is committed before it is polled",
            (LogAnomalyKind.Lost, 1) =>
                "a successfully sent record was never polled, although a later one was",
            (LogAnomalyKind.Lost, _) =>
                $"{count} successfully sent records were never polled, although later ones were",
            (LogAnomalyKind.Duplicate, 1) => "a record appears in the log twice",
            (LogAnomalyKind.Duplicate, _) => $"{count} records appear in the log twice",
            (LogAnomalyKind.SentInAnotherOrder, 1) =>
                "a record is stored after one that its producer sent later",
            (LogAnomalyKind.SentInAnotherOrder, _) =>
                $"{count} records are stored after ones that their producers sent later",
            (LogAnomalyKind.PolledBackwards, 1) => "a consumer polled the same or an earlier offset again",
            (LogAnomalyKind.PolledBackwards, _) =>
                $"consumers polled the same or an earlier offset again {count} times",
            (LogAnomalyKind.Skipped, 1) => "a consumer skipped a record",
            (LogAnomalyKind.Skipped, _) => $"consumers skipped records {count} times",
            (LogAnomalyKind.PhantomEffect, 1) => "a processed record was never sent",
            (LogAnomalyKind.PhantomEffect, _) => $"{count} processed records were never sent",
            (LogAnomalyKind.AbortedEffect, 1) => "a record was processed although its send failed",
            (LogAnomalyKind.AbortedEffect, _) =>
                $"{count} records were processed although their sends failed",
            (LogAnomalyKind.Twice, 1) => "a record was processed twice",
            (LogAnomalyKind.Twice, _) => $"{count} records were processed twice",
            (LogAnomalyKind.LostAfterCommit, 1) =>
                "an acknowledged record was never processed, although its group committed past it",
            (LogAnomalyKind.LostAfterCommit, _) =>
                $"{count} acknowledged records were never processed, although a group committed past them",
        };

    /// <summary>
    /// Describes the offsets of the first occurrence, if its operations do not already show them.
    /// </summary>
    public static string DescribeLocation(LogAnomalyKind fault, in LogLocation location) =>
        fault switch
        {
            LogAnomalyKind.ReadersDisagree or LogAnomalyKind.AcknowledgedElsewhere =>
                $", at offset {location.First}",
            LogAnomalyKind.Duplicate => $", at offset {location.First} and again at {location.Second}",
            LogAnomalyKind.SentInAnotherOrder => $", at offsets {location.First} and {location.Second}",
            LogAnomalyKind.PolledBackwards => $", offset {location.Second} after {location.First}",
            LogAnomalyKind.Skipped =>
                $", missing offset {location.Third} between {location.First} and {location.Second}",
            LogAnomalyKind.Lost or LogAnomalyKind.LostAfterCommit when location.Second != LogRecord.None =>
                $" (polling began at offset {location.Second}; a consumer that starts at the latest "
                    + "offset never receives earlier records)",
            _ => "",
        };
}
