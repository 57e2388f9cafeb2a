namespace Simulation.Testing.Schedules;

/// <summary>How a model's outcome relates to a real server's.</summary>
internal enum Agreement
{
    /// <summary>Every step has the same result, and waits as long.</summary>
    SameSteps,

    /// <summary>The commits, their reads and the final state are the same.</summary>
    SameEffects,
    OtherDeadlockVictim,
    UnnecessarySerializationFailure,

    /// <summary>
    /// An insert met one of InnoDB's gap locks, or a lock on a deleted row became one when it was purged.
    /// </summary>
    GapLock,

    /// <summary>Two statements waited for one row, and the server chose another order.</summary>
    LockQueueOrder,

    /// <summary>
    /// PostgreSQL's snapshot shows a deleted row beside the one that the reader inserted with its key.
    /// </summary>
    TwoRowsWithOneKey,
    Unexplained,
}

/// <summary>Explains a difference by what happened at the first position at which two outcomes diverge.</summary>
internal sealed class ScheduleComparison(
    PlayedSchedule real,
    PlayedSchedule model,
    IReadOnlySet<LockWait> waits,
    bool isInnoDb
)
{
    private const string Deadlock = "error deadlock";

    public Agreement Classify()
    {
        int[] different =
        [
            .. Enumerable
                .Range(0, real.Steps.Count)
                .Where(index => real.Results[index].WithoutReason() != model.Results[index].WithoutReason()),
        ];
        if (real.Effects == model.Effects)
        {
            return different is [] ? Agreement.SameSteps : Agreement.SameEffects;
        }

        int position = different.Select(FirstEndOf).DefaultIfEmpty(real.Steps.Count).Min();
        int[] first = [.. different.Where(index => FirstEndOf(index) == position)];
        int[] victims = VictimsAt(real, position);
        int[] modelVictims = VictimsAt(model, position);

        // The server ends a deadlock before it can report the wait that closed the cycle.
        bool hasOwnDeadlock = victims.Length > modelVictims.Length;
        ScheduleStep[] blocked =
        [
            .. real.Steps.Where(
                (step, index) =>
                    WaitsAt(position).Any(wait => ReferenceEquals(wait.Step, step))
                        ? hasOwnDeadlock || first.Contains(index)
                        : hasOwnDeadlock && EndOf(real.Results[index]) == position
            ),
        ];
        bool isGap =
            blocked.Any(step =>
                (hasOwnDeadlock && step.Verb == "insert")
                || WaitsAt(position).Any(wait => wait.IsForGap && wait.Step == step)
            )
            || first.Any(index =>
                EndOf(real.Results[index]) != EndOf(model.Results[index]) && FollowsDelete(index, position)
            )
            || (victims is [] && modelVictims is [_, ..] && WasReleasedByPurge(position));
        bool isQueued = blocked.Any(step =>
            WaitsAt(position).Any(other => other.Step.Session != step.Session && Overlap(other.Step, step))
        );
        bool isDeadlocked =
            victims is [_, ..] || waits.Any(wait => wait.IsDuringDeadlock && wait.Position == position);
        return isDeadlocked && modelVictims is [_, ..] && !victims.SequenceEqual(modelVictims)
                ? Agreement.OtherDeadlockVictim
            : first.Any(index => real.Results[index].Text == "error read-conflict") && model.IsSerializable
                ? Agreement.UnnecessarySerializationFailure
            : isInnoDb && isGap ? Agreement.GapLock
            : isQueued || HasHiddenOrder(position) ? Agreement.LockQueueOrder
            : !isInnoDb && first.Any(index => FollowsReinsert(index, position)) ? Agreement.TwoRowsWithOneKey
            : Agreement.Unexplained;
    }

    public override string ToString() => $"{string.Join("; ", real.Steps)}\n  real  {real}\n  model {model}";

    private static int EndOf(StepResult result) => result.Text == "-" ? int.MaxValue : result.EndedAt;

    private static int[] VictimsAt(PlayedSchedule played, int position) =>
        [
            .. Enumerable
                .Range(0, played.Steps.Count)
                .Where(index => played.Results[index] == new StepResult(Deadlock, position)),
        ];

    private static bool Overlap(ScheduleStep one, ScheduleStep other) =>
        one.Key.Any(other.Covers) || other.Key.Any(one.Covers);

    private IEnumerable<ScheduleStep> DoneBy(int position) =>
        real.Steps.Where(
            (_, index) => real.Results[index] is { Text: "ok" } result && result.EndedAt <= position
        );

    /// <summary>Returns whether a transaction has committed the deletion of a step's row by a position.</summary>
    private bool FollowsDelete(int index, int position) =>
        DoneBy(position)
            .Any(step =>
                step.Verb == "delete"
                && Overlap(step, real.Steps[index])
                && DoneBy(position).Contains(new(step.Session, "commit"))
            );

    /// <summary>Returns whether a wait for a deleted row ended at a step that releases no lock.</summary>
    private bool WasReleasedByPurge(int position) =>
        real.Steps[position].Verb is not ("commit" or "abort")
        && Enumerable
            .Range(0, position)
            .Any(index => EndOf(real.Results[index]) == position && FollowsDelete(index, position));

    private bool FollowsReinsert(int index, int position) =>
        FollowsDelete(index, position)
        && real.Steps.Take(index)
            .Any(step =>
                step.Verb == "insert"
                && step.Session == real.Steps[index].Session
                && Overlap(step, real.Steps[index])
            );

    /// <summary>Returns the reported waits whose statements had not returned before a position.</summary>
    private IEnumerable<LockWait> WaitsAt(int position) =>
        waits.Where(wait => wait.Position <= position && EndOf(wait) >= position);

    /// <summary>Returns whether two waiters for a row returned at one position, which hides their order.</summary>
    private bool HasHiddenOrder(int position) =>
        waits.Any(one =>
            EndOf(one) <= position
            && waits.Any(other =>
                other.Step.Session != one.Step.Session
                && Overlap(other.Step, one.Step)
                && EndOf(other) == EndOf(one)
            )
        );

    private int EndOf(LockWait wait) =>
        real.Steps.Zip(real.Results).First(one => ReferenceEquals(one.First, wait.Step)).Second.EndedAt;

    private int FirstEndOf(int index) => Math.Min(EndOf(real.Results[index]), EndOf(model.Results[index]));
}
