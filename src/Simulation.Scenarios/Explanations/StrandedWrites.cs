namespace Simulation.Scenarios.Explanations;

/// <summary>Finds a write that a read did not see because it went to another store, as in a migration.</summary>
internal sealed class StrandedWrites(StepLog log, WriteEvidence evidence)
{
    /// <summary>The number of latest steps that are examined.</summary>
    private const int StepsMax = 20_000;

    /// <summary>Returns the last write of a read's key in another store, or null if it was copied.</summary>
    public StepAnomaly? Find(ScriptStep read)
    {
        ScriptStep[] steps =
        [
            .. StepsBefore(read).Where(one => one.Key.Name == read.Key.Name).TakeLast(StepsMax),
        ];
        HashSet<string> writers =
        [
            .. steps.Where(one => one.IsUpdate && one.Key == read.Key).Select(one => one.Request),
        ];
        ScriptStep? write = Array.FindLast(steps, one =>
            one.IsUpdate && one.Key != read.Key && evidence.TookEffect(one) && !writers.Contains(one.Request)
        );
        if (
            write is null
            || (write.Kind != StepKind.Add && write.Value == read.Seen)
            || !HoldSameData(write, read)
        )
        {
            return null;
        }

        ScriptStep? copy = Array.FindLast(steps, one =>
            one.Kind == StepKind.Read && one.Key == write.Key && writers.Contains(one.Request)
        );
        if (copy is not null && (copy.Start >= write.Span.To || copy.Seen == write.Value))
        {
            return null;
        }

        string text =
            $"{write.Request} wrote {write.Key}{(copy is null ? "" : $" after {copy.Request} had read it")}, "
            + $"and no call copied that write to {read.Key.Component}, where {read.Request} read the key.";
        return new(AnomalyPattern.OtherStore, read, copy is null ? [write, read] : [copy, write, read], () =>
            new("Write to another store", text)
        );
    }

    private IEnumerable<ScriptStep> StepsBefore(ScriptStep read) =>
        log.Where(one => one.HasKey && one.End <= read.Start && !evidence.IsCache(one.Key.Component));

    /// <summary>
    /// Returns whether one call site writes to both stores, or an execution copied a value between them. Equal keys
    /// alone prove nothing, because unrelated stores often share ids.
    /// </summary>
    private bool HoldSameData(ScriptStep write, ScriptStep read)
    {
        HashSet<(long Execution, string Key, string? Value)> seen =
        [
            .. StepsBefore(read)
                .Where(one =>
                    one is { Kind: StepKind.Read, Seen: not null } && one.Key.Component == write.Key.Component
                )
                .TakeLast(StepsMax)
                .Select(one => (one.Owner.Id, one.Key.Name, one.Seen)),
        ];
        return StepsBefore(read)
            .Any(one =>
                one.IsUpdate
                && one.Key.Component == read.Key.Component
                && (one.Site == write.Site || seen.Contains((one.Owner.Id, one.Key.Name, one.Value)))
            );
    }
}
