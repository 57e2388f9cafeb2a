using Simulation.Components.Stores;
using Simulation.Kernel.Time;

namespace Simulation.Scenarios.Explanations;

/// <summary>Relates each step that saw a key to the write that it saw and to the writes that it did not see.</summary>
internal sealed class VersionHistory
{
    /// <summary>The number of nearby steps of a key or request that are compared with a step.</summary>
    private const int NeighboursMax = 256;

    private const string Preloaded = "\"preloaded\"";

    private readonly ILookup<string, ScriptStep> _byRequest;
    private readonly Dictionary<StepKey, List<Write>> _writesByKey;
    private readonly Dictionary<(int Attempt, StepKey Key), Write> _writesById = [];
    private readonly Dictionary<long, Observation> _observations = [];

    public VersionHistory(IEnumerable<ScriptStep> steps, WriteEvidence evidence)
    {
        Evidence = evidence;
        Steps = [.. steps.OrderBy(step => step.Order)];
        ByExecution = Steps.ToLookup(step => step.Owner.Id);
        _byRequest = Steps.ToLookup(step => step.Request, StringComparer.Ordinal);
        Write[] writes = [.. Steps.Where(step => step.IsUpdate).Select(ToWrite).OfType<Write>()];
        _writesByKey = writes
            .GroupBy(one => one.Step.Key)
            .ToDictionary(same => same.Key, same => same.ToList());
        foreach (Write write in writes)
        {
            foreach (int attempt in write.Step.Attempts)
            {
                _writesById[(attempt, write.Step.Key)] = write;
            }
        }
    }

    public WriteEvidence Evidence { get; }

    /// <summary>The steps, in the order in which they started.</summary>
    public IReadOnlyList<ScriptStep> Steps { get; }

    public ILookup<long, ScriptStep> ByExecution { get; }

    /// <summary>Returns what a step with a <see cref="ScriptStep.Seen"/> value saw.</summary>
    public Observation Observe(ScriptStep step) =>
        _observations.GetValueOrDefault(step.Order) ?? (_observations[step.Order] = Resolve(step));

    /// <summary>Returns the steps of the same execution that came shortly before a step, the latest first.</summary>
    public IEnumerable<ScriptStep> Before(ScriptStep step)
    {
        var own = (IList<ScriptStep>)ByExecution[step.Owner.Id];
        return Backwards(own, CountWhile(own, one => one.Order < step.Order));
    }

    /// <summary>Returns the steps of the same request that came shortly before or after a step, in order.</summary>
    public IEnumerable<ScriptStep> Around(ScriptStep step)
    {
        var own = (IList<ScriptStep>)_byRequest[step.Request];
        return own.Skip(CountWhile(own, one => one.Order < step.Order) - (NeighboursMax / 2))
            .Take(NeighboursMax);
    }

    /// <summary>Returns the possible writes of a key that had started by a time, the latest first.</summary>
    public IEnumerable<ScriptStep> WritesUntil(StepKey key, SimTime time) =>
        Until(key, time).Select(one => one.Step);

    /// <summary>Returns whether a read saw an older version of its key than that of a write.</summary>
    public bool Precedes(ScriptStep read, ScriptStep write) =>
        read.Key == write.Key
        && read.Seen is not null
        && (
            read.End < write.Start
            || (
                Observe(read) is { IsKnown: true, HasExpired: false, Source: var source }
                && source?.Order != write.Order
                && (source is null || ToWrite(source)?.AppliedBy <= write.Start)
            )
        );

    /// <summary>Returns the read on which an update is based, a conditional write itself, or null.</summary>
    public ScriptStep? BasisOf(ScriptStep update)
    {
        if (update is { Kind: StepKind.ConditionalWrite, Seen: not null })
        {
            return update;
        }

        ScriptStep[] earlier = [.. Before(update).Where(one => one.Key == update.Key).Reverse()];
        SimTime? latest = earlier.Where(one => one.End <= update.Start).Max(one => (SimTime?)one.End);

        // Parallel reads that return at the same instant lead to their writes in the same order.
        return earlier
            .Where(one => one is { Kind: StepKind.Read, Seen: not null } && one.End == latest)
            .ElementAtOrDefault(earlier.Count(one => one.IsUpdate && one.Start >= latest));
    }

    private Observation Resolve(ScriptStep step)
    {
        // A transaction sees its own writes, even if it rolls back later.
        if (
            step.Span.From < step.Start
            && Before(step).Any(one => one.IsUpdate && one.Key == step.Key && one.Start >= step.Span.From)
        )
        {
            return Observation.Unknown;
        }

        IEnumerable<Write> earlier = Until(step.Key, step.End).Where(one => one.Step.Order != step.Order);
        Write? latest = earlier.FirstOrDefault(one => one.WasAcknowledgedBefore(step));
        return
            step.ReadFrom is { } id
            && Evidence.AttemptOf(id) is { } attempt
            && _writesById.TryGetValue((attempt, step.Key), out Write? named)
            && Matches(step, named.Step.Value)
            ? new(IsKnown: true, named.Step) { Missed = named.MayFollow(latest) ? null : latest!.Step }
            : ResolveByValue(step, [.. earlier], latest);
    }

    /// <summary>Identifies a version by its value, if no other current version has that value.</summary>
    /// <param name="latest">The latest write that had been acknowledged before the step, or null.</param>
    private Observation ResolveByValue(ScriptStep step, Write[] earlier, Write? latest)
    {
        bool isAbsent = Matches(step, ScriptStep.Absent);
        bool mayBeInitial = isAbsent || step.Seen == Preloaded;

        // An add keeps the expiry of its key.
        Write? replacement = Array.Find(earlier, one =>
            one.Step.Kind != StepKind.Add && one.WasAcknowledgedBefore(step)
        );
        bool isComplete = earlier.Length < NeighboursMax - 1;
        if (mayBeInitial && replacement is null && !isComplete)
        {
            return Observation.Unknown;
        }

        Observation[] candidates =
        [
            .. from write in earlier
            where write.MayFollow(latest) && Matches(step, write.Step.Value)
            select new Observation(IsKnown: write.Step.Value is not null, write.Step),
            .. from write in isAbsent ? earlier : []
            where
                write.MayFollow(replacement)
                && write.Step.Ttl > SimDuration.Zero
                && write.Step.Start + write.Step.Ttl <= step.End
            select new Observation(IsKnown: true, write.Step) { HasExpired = true },
            .. mayBeInitial && latest is null ? [new(IsKnown: true, Source: null)] : (Observation[])[],
        ];
        if (candidates.Length > 0)
        {
            return candidates is [var only] ? only : Observation.Unknown;
        }

        // A value that the script never wrote comes from another writer, whose order is unknown.
        bool wasWritten = earlier.Any(one => one.Step.Value == step.Seen);
        return new(
            IsKnown: !wasWritten && mayBeInitial && !Evidence.IsCache(step.Key.Component),
            Source: null
        )
        {
            Missed =
                wasWritten || mayBeInitial || (latest is not null && Evidence.IsLost(latest.Step))
                    ? latest?.Step
                    : null,
        };
    }

    private static bool Matches(ScriptStep step, string? value) =>
        value is null
        || value == step.Seen
        || (step is { Kind: StepKind.Add, Seen: "0" } && value == ScriptStep.Absent);

    private Write? ToWrite(ScriptStep step) =>
        Evidence.TookEffect(step) ? new(step, Evidence.TimesApplied(step).Append(step.Span.To).Max())
        // A cache has no ground truth that could rule the write out.
        : step.Status == KvStatus.Unknown && Evidence.IsCache(step.Key.Component)
            ? new(step, SimTime.MaxValue)
        : null;

    private IEnumerable<Write> Until(StepKey key, SimTime time)
    {
        List<Write> writes = _writesByKey.GetValueOrDefault(key) ?? [];
        return Backwards(writes, CountWhile(writes, one => one.Step.Start <= time));
    }

    private static IEnumerable<T> Backwards<T>(IList<T> items, int end) =>
        Enumerable.Range(1, Math.Min(end, NeighboursMax)).Select(back => items[end - back]);

    /// <summary>Returns the length of the prefix that meets a condition, by binary search.</summary>
    private static int CountWhile<T>(IList<T> items, Func<T, bool> isInPrefix)
    {
        (int low, int high) = (0, items.Count);
        while (low < high)
        {
            int middle = (low + high) / 2;
            (low, high) = isInPrefix(items[middle]) ? (middle + 1, high) : (low, middle);
        }

        return low;
    }

    /// <summary>An update that may have taken effect, with the latest time at which it can have.</summary>
    private sealed record Write(ScriptStep Step, SimTime AppliedBy)
    {
        public bool WasAcknowledgedBefore(ScriptStep step) =>
            Step.Status == KvStatus.Done && AppliedBy <= step.Span.From;

        public bool MayFollow(Write? other) =>
            other is null || ReferenceEquals(other, this) || AppliedBy > other.Step.Start;
    }
}

/// <summary>The version of a key that a step saw.</summary>
/// <param name="IsKnown">Whether the evidence leaves only one version.</param>
/// <param name="Source">The write of that version, or null for the initial state.</param>
internal sealed record Observation(bool IsKnown, ScriptStep? Source)
{
    public static Observation Unknown { get; } = new(IsKnown: false, Source: null);

    /// <summary>Whether the step found the key absent after the time to live of <see cref="Source"/>.</summary>
    public bool HasExpired { get; init; }

    /// <summary>A newer write that had been acknowledged before the step started, or null.</summary>
    public ScriptStep? Missed { get; init; }
}
