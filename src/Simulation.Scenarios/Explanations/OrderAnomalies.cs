using Simulation.Components.Stores;
using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Explanations;

/// <summary>Finds the anomalies in which a step did not see another execution's write.</summary>
internal sealed class OrderAnomalies(VersionHistory history)
{
    /// <summary>The number of recent reads of an execution, and of writes of each key, that can form a cycle.</summary>
    private const int CycleStepsMax = 16;

    private WriteEvidence Evidence => history.Evidence;

    /// <summary>Returns the anomalies that a step completes.</summary>
    public IEnumerable<StepAnomaly?> At(ScriptStep step)
    {
        if (step is { Seen: not null, Status: KvStatus.Done })
        {
            yield return FindMissedWrite(step) ?? FindExpiry(step) ?? FindFailedInvalidation(step);
            yield return step.Kind == StepKind.Read ? FindEarlyMessage(step) ?? FindReadSkew(step) : null;
        }

        if (step.IsUpdate && Evidence.TookEffect(step))
        {
            yield return FindRace(step);
            yield return IsOnCache(step) ? FindStaleFill(step) : FindWriteSkew(step);
        }
    }

    private StepAnomaly? FindMissedWrite(ScriptStep step) =>
        history.Observe(step).Missed is not { } write
        || (IsOnCache(step) && step is { Kind: StepKind.Read, Seen: ScriptStep.Absent })
            ? null
            : new(AnomalyPattern.MissedWrite, step, [write, step], () => DescribeMiss(write, step))
            {
                IsOftenHarmless = step.Kind == StepKind.Read && !Evidence.IsLost(write),
            };

    private ExplainedAnomaly DescribeMiss(ScriptStep write, ScriptStep step)
    {
        string whose = write.Request == step.Request ? "its own" : $"{write.Request}'s";
        string miss = $"{step.Request} did not see {whose} acknowledged write of {step.Key}.";
        if (Evidence.FindFailover(write, step.End) is var (primary, promoted))
        {
            return new(
                "Write lost in a failover",
                $"{miss} {primary} became primary at {Show(promoted)} without it."
            );
        }

        if (Evidence.FindReplicaWithout(write, step) is { } unaware)
        {
            return new("Stale replica", $"{miss} Replica {unaware} did not have it.")
            {
                LaggingStore = step.Key.Component,
            };
        }

        if (
            step.Kind == StepKind.Read
            && !Evidence.IsLost(write)
            && Evidence.FindLateReplica(write, step.Span.From) is var (replica, applied)
        )
        {
            return new("Stale read", $"{miss} It reached replica {replica} only at {Show(applied)}.")
            {
                LaggingStore = step.Key.Component,
            };
        }

        return Evidence.IsLost(write)
            ? new("Lost write", $"{miss} No replica kept it.")
            : new("Missed write", miss) { LaggingStore = step.Key.Component };
    }

    /// <summary>Finds a cache entry that was read after a call that should have replaced it had failed.</summary>
    private StepAnomaly? FindFailedInvalidation(ScriptStep read) =>
        read is { Kind: StepKind.Read, Seen: not ScriptStep.Absent }
        && IsOnCache(read)
        && history.Observe(read).Source is { } fill
        && history
            .WritesUntil(read.Key, read.Start)
            .LastOrDefault(one =>
                one.Status != KvStatus.Done
                && one.Start >= fill.End
                && one.End <= read.Start
                && one.Value != read.Seen
            )
            is { } failed
            ? new(AnomalyPattern.MissedWrite, read, [fill, failed, read], () =>
                new(
                    "Failed invalidation",
                    $"{failed.Owner.Function}() of {failed.Request} got no reply when it changed {read.Key}, "
                        + $"and {read.Request} still read the old entry."
                )
            )
            : null;

    private StepAnomaly? FindExpiry(ScriptStep step)
    {
        if (
            history.Observe(step) is not { HasExpired: true, Source: { } write }
            || (IsOnCache(step) && step.Kind == StepKind.Read)
        )
        {
            return null;
        }

        if (step.Kind == StepKind.Add && step.Ttl == SimDuration.Zero)
        {
            string loss = $"{step.Key} had expired, so {step.Request}'s add created it again without a ttl.";
            return new(AnomalyPattern.LostTtl, step, [write, step], () => new("Lost TTL", loss))
            {
                IsOftenHarmless = true,
            };
        }

        bool isStillRunning =
            write.Owner != step.Owner && history.ByExecution[write.Owner.Id].Last().End > step.End;
        string text =
            $"{write.Request} wrote {step.Key} with a ttl of {write.Ttl}, and "
            + (
                isStillRunning
                    ? $"was still running when {step.Request} found it gone."
                    : $"{step.Request} found it gone."
            );
        return new(AnomalyPattern.Expired, step, [write, step], () => new("Expired key", text))
        {
            IsOftenHarmless = !isStillRunning,
        };
    }

    /// <summary>Finds a write that came between what an update knew of its key and the update.</summary>
    private StepAnomaly? FindRace(ScriptStep update)
    {
        if (history.BasisOf(update) is not { } basis)
        {
            return null;
        }

        Observation seen = history.Observe(basis);
        ScriptStep[] others =
        [
            .. history
                .WritesUntil(update.Key, update.Start)
                .TakeWhile(one => one.Order != seen.Source?.Order)
                .Where(one => one.Order < update.Order && Evidence.TookEffect(one))
                // The branches of a Promise.all can race within one execution.
                .Where(one => one.Owner.Id != update.Owner.Id || one.End > basis.Start),
        ];
        foreach (ScriptStep other in seen.IsKnown ? others : [])
        {
            if (
                history.BasisOf(other) is { } theirs
                && history.Observe(theirs) with { Missed = seen.Missed } == seen
                && (basis.Kind == StepKind.Read || theirs.Kind != StepKind.Read)
            )
            {
                return Race([theirs, other, basis, update], () => DescribeRace(other, basis, update));
            }
        }

        return
            update.Kind == StepKind.Overwrite
            && Array.Find(others, one => one.Span.To <= update.End && history.Precedes(basis, one))
                is { } lost
            ? Race([basis, lost, update], () =>
                basis.Seen == ScriptStep.Absent && update.Value is not null && update.Value == lost.Value
                    ? new(
                        "Check-then-act race",
                        $"{update.Request} saw that {update.Key} was absent, and wrote it after {lost.Request} had."
                    )
                    : new(
                        "Lost update",
                        $"{update.Request} read {update.Key}, and then overwrote "
                            + $"a write by {lost.Request} that it had not seen."
                    )
            )
            : null;

        StepAnomaly Race(ScriptStep[] steps, Func<ExplainedAnomaly> describe) =>
            new(AnomalyPattern.SameVersion, basis, steps, describe)
            {
                IsOftenHarmless = IsOnCache(update) && basis.Seen == ScriptStep.Absent,
            };
    }

    private ExplainedAnomaly DescribeRace(ScriptStep other, ScriptStep basis, ScriptStep update) =>
        basis switch
        {
            _ when other.Status != KvStatus.Done
                    && Evidence.FindFailover(other, basis.End) is var (primary, promoted) => new(
                "Write lost in a failover",
                $"{other.Request}'s unacknowledged write of {update.Key} was undone. "
                    + $"{primary} became primary at {Show(promoted)} without it."
            ),
            { Kind: StepKind.ConditionalWrite } => new(
                "Two winners",
                $"{Both(other, update)} won a conditional write on the same version of {update.Key}."
            ),
            { Seen: ScriptStep.Absent } => new(
                "Check-then-act race",
                $"{Both(other, update)} saw that {update.Key} was absent, and both wrote it."
            ),
            _ => new(
                update.Kind == StepKind.Overwrite ? "Lost update" : "Check-then-act race",
                $"{Both(other, update)} read the same version of {update.Key}, and both wrote it."
            ),
        };

    /// <summary>Finds two executions that each wrote a key of which the other had read an older version.</summary>
    private StepAnomaly? FindWriteSkew(ScriptStep update) =>
        (
            from pair in OvertakenReads(update)
            from theirs in history.Before(pair.Write).Take(CycleStepsMax)
            where
                theirs.Kind == StepKind.Read
                && history.Precedes(theirs, update)
                && !IsOnCache(pair.Read)
                && !AlsoWrites(update, pair.Read.Key)
                && !AlsoWrites(theirs, update.Key)
            select new StepAnomaly(
                AnomalyPattern.Skew,
                pair.Read,
                [theirs, pair.Write, pair.Read, update],
                () =>
                    new(
                        "Write skew",
                        $"{Both(theirs, update)} read a key that the other then changed: "
                            + $"{update.Key} and {pair.Read.Key}."
                    )
            )
        ).FirstOrDefault();

    /// <summary>Finds a consumer that read a key before the publisher of its message had committed it.</summary>
    private StepAnomaly? FindEarlyMessage(ScriptStep read) =>
        (
            from publish in read.Owner.Message is null ? [] : history.Around(read)
            where publish.Kind == StepKind.Publish && publish.Attempts.Contains(read.Owner.Message!.Value)
            from write in history.Around(publish)
            where
                write.IsUpdate
                && write.Owner.Id == publish.Owner.Id
                && write.Span.To > read.Start
                && history.Precedes(read, write)
                && Evidence.TookEffect(write)
            let commit = history
                .Around(write)
                .Where(one =>
                    one.Kind == StepKind.Transaction && one.Owner == write.Owner && one.End == write.Span.To
                )
            select new StepAnomaly(AnomalyPattern.EarlyMessage, read, [write, publish, read, .. commit], () =>
                new(
                    "Message before commit",
                    $"{read.Owner.Function}() got the message of {read.Request} and read {read.Key} "
                        + $"before {write.Owner.Function}() had committed its write."
                )
            )
        ).FirstOrDefault();

    /// <summary>Finds an execution that saw one of another's writes, but not the other.</summary>
    private StepAnomaly? FindReadSkew(ScriptStep read) =>
        (
            from earlier in RecentReads(read)
            from pair in new[] { (New: read, Old: earlier), (New: earlier, Old: read) }
            let seen = history.Observe(pair.New) is { IsKnown: true, HasExpired: false } known
                ? known.Source
                : null
            where seen is not null && seen.Owner != read.Owner && !IsOnCache(read) && !IsOnCache(earlier)
            from unseen in history.Around(seen)
            where
                unseen.Owner.Id == seen.Owner.Id
                && unseen.IsUpdate
                && history.Precedes(pair.Old, unseen)
                && Evidence.TookEffect(unseen)
            select new StepAnomaly(AnomalyPattern.Skew, read, [seen, unseen, earlier, read], () =>
                new(
                    "Read skew",
                    $"{read.Request} saw {seen.Request}'s write of {seen.Key}, but not its write of {unseen.Key}."
                )
            )
            {
                IsOftenHarmless = true,
            }
        ).FirstOrDefault();

    /// <summary>Finds a cache entry that was computed from an old version after that version's invalidation.</summary>
    private StepAnomaly? FindStaleFill(ScriptStep fill) =>
        (
            from invalidation in OthersWrites(fill, fill.Start)
                .Take(fill.Value == ScriptStep.Absent ? 0 : CycleStepsMax)
            from read in RecentReads(fill).Where(one => !IsOnCache(one))
            from write in history.Around(invalidation)
            where
                write.IsUpdate
                && invalidation.Value != fill.Value
                && (write.Order < invalidation.Order || write.Owner == invalidation.Owner)
                && history.Precedes(read, write)
                && Evidence.TookEffect(write)
            let action = invalidation.Value == ScriptStep.Absent ? "deleted" : "updated"
            select new StepAnomaly(AnomalyPattern.StaleFill, fill, [write, invalidation, read, fill], () =>
                new(
                    "Stale cache fill",
                    $"{fill.Request} read an old version of {read.Key}, and filled {fill.Key.Component} "
                        + $"at {Show(fill.End)}, after {invalidation.Owner.Function}() had last {action} "
                        + $"the entry at {Show(invalidation.End)}."
                )
            )
        ).FirstOrDefault();

    /// <summary>Returns the reads of other keys before an update, each with a write that it did not see.</summary>
    private IEnumerable<(ScriptStep Read, ScriptStep Write)> OvertakenReads(ScriptStep update) =>
        from read in RecentReads(update)
        from write in OthersWrites(read, update.Start).Take(CycleStepsMax)
        where history.Precedes(read, write)
        select (read, write);

    /// <summary>Returns an execution's latest read of each other key before a step.</summary>
    private IEnumerable<ScriptStep> RecentReads(ScriptStep step) =>
        history
            .Before(step)
            .Take(CycleStepsMax)
            .Where(one => one is { Kind: StepKind.Read, Seen: not null } && one.Key != step.Key)
            .DistinctBy(one => one.Key);

    private IEnumerable<ScriptStep> OthersWrites(ScriptStep step, SimTime until) =>
        history
            .WritesUntil(step.Key, until)
            .Where(one => one.Owner.Id != step.Owner.Id && Evidence.TookEffect(one));

    private bool AlsoWrites(ScriptStep step, StepKey key) =>
        history.Around(step).Any(one => one.Owner.Id == step.Owner.Id && one.IsUpdate && one.Key == key);

    private bool IsOnCache(ScriptStep step) => Evidence.IsCache(step.Key.Component);

    private static SimTime Show(SimTime time) => WriteAudit.Rounded(time);

    private static string Both(ScriptStep first, ScriptStep second) =>
        first.Request == second.Request
            ? $"two calls of {first.Request} both"
            : $"{first.Request} and {second.Request} both";
}
