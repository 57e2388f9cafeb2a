using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>Selects and words what the components did that explains a result.</summary>
internal static class MechanismView
{
    /// <summary>The maximum number of mechanisms below one result.</summary>
    private const int AttachedMax = 2;

    /// <summary>The factor by which a mechanism of wrong data may be rarer than the most frequent one.</summary>
    private const int RarityMax = 20;

    /// <summary>The ratio within which the counts and weights of two designs are taken to be the same.</summary>
    private const double SimilarRatio = 1.2;

    /// <summary>The fraction of an effect's length from which one mechanism is named without a second.</summary>
    private const double AloneFraction = 2.0 / 3;

    private const double RareFraction = 0.002;

    /// <summary>The ratio above which two weights set their designs apart.</summary>
    private const double DifferentRatio = 2;

    /// <summary>The number of occurrences above which the examples of two designs differ by chance.</summary>
    private const int FewMax = 10;

    /// <summary>Returns the mechanisms of wrong data, the most frequent first.</summary>
    public static MechanismOutcome[] Of(RunResult run, string component, string kind)
    {
        MechanismOutcome[] all =
        [
            .. Merge(run.Mechanisms.Where(one => one.ExplainsWrongData(component, kind)))
                .OrderByDescending(one => one.Count),
        ];
        return [.. all.Take(AttachedMax).Where(one => RarityMax * one.Count >= all[0].Count)];
    }

    /// <summary>Returns the mechanisms behind the requests of one cause, which occurred in a period.</summary>
    public static MechanismOutcome[] Of(RunResult run, CauseOutcome cause, SimTime first, SimTime last)
    {
        // A cluster explains the requests to its deployments, such as shop.web.
        string?[] components = [cause.Component, cause.Parent, cause.QueueOwner];
        bool IsAt(MechanismOutcome one) => components.Contains(one.Component, StringComparer.Ordinal);
        bool IsBehind(MechanismOutcome one) => one.Reach.Intersect(components, StringComparer.Ordinal).Any();
        bool ProducesError(MechanismOutcome one) =>
            one.Error is { } error
            && error == cause.Cause.Error
            && (cause.Cause.Verb == CauseVerb.FailedCalling ? IsBehind(one) : IsAt(one));
        bool Shows(MechanismOutcome one, Symptom symptom) =>
            symptom switch
            {
                Symptom.Failures => IsAt(one),
                Symptom.SingleFailures => IsAt(one) && RarityMax * one.Count >= cause.Failed,
                Symptom.LockWaits => IsAt(one)
                    && cause is { Cause.Verb: CauseVerb.WaitingForLock, Slowdown: null },
                Symptom.UsualFailures => IsAt(one) && cause.Fault is null,
                Symptom.OverloadBehind => IsBehind(one) && cause.QueueOwner is not null,
                Symptom.FailuresBehind => IsBehind(one)
                    && cause.Example.Any(wait => wait.Component == one.Component),
                _ => false,
            };

        bool HasEndedElsewhere(MechanismOutcome one) =>
            one.Last < cause.First && one.Shard is { } shard && (cause.Cause.Shard ?? shard) != shard;
        MechanismOutcome[] active =
        [
            .. run.Mechanisms.Where(one => one.First <= last && one.Last >= first && !HasEndedElsewhere(one)),
        ];

        // A mechanism that produces the requests' own error leaves nothing for others to explain.
        IEnumerable<MechanismOutcome> matching = active.Any(ProducesError)
            ? active.Where(ProducesError)
            : active.Where(one => Enum.GetValues<Symptom>().Any(flag => Shows(one, flag & one.Explains)));

        // Of what ended before a queue formed, the latest has most to do with it.
        SimTime formed = cause is { QueueOwner: not null, Condition.Start: var start } ? start : SimTime.Zero;
        matching = Merge(matching).OrderByDescending(one => one.Last < formed ? one.Last : formed);
        return
        [
            .. matching.Where(
                (one, index) =>
                    index < AttachedMax || one.Delay is not null || one.Explains.HasFlag(Symptom.LateRecovery)
            ),
        ];
    }

    /// <summary>
    /// Returns the mechanisms that explain a design's metrics, each with the first row of the table that it concerns.
    /// Without such a row, a mechanism counts if another design lacks it, or if it followed the only design's fault.
    /// A component that did the same in every design explains no difference, and is left out.
    /// </summary>
    /// <param name="rows">The rows of the first table.</param>
    public static IEnumerable<(Design Design, MechanismOutcome Mechanism, int Row)> OfMetrics(
        Report report,
        IReadOnlyList<HeadlineRow> rows
    )
    {
        MechanismOutcome[][] all = [.. report.Designs.Select(design => OfMetrics(design.Runs[0]))];
        (Design Design, MechanismOutcome Mechanism, int Row)[] relevant =
        [
            .. from design in report.Designs.Index()
            from mechanism in all[design.Index]
            let row = rows.TakeWhile(one => !Concerns(one.Values[design.Index], mechanism)).Count()
            where
                row < rows.Count
                || (
                    all.Length == 1
                        ? design.Item.Runs[0].Faults.Any(fault => fault.Start <= mechanism.First)
                        : all.Any(other => other.All(one => one.Name != mechanism.Name))
                )
            select (design.Item, mechanism, row),
        ];
        bool Differs(MechanismOutcome mechanism) =>
            all.Length == 1 || relevant.Count(other => IsSimilar(mechanism, other.Mechanism)) < all.Length;
        return relevant
            .GroupBy(one => (one.Design, one.Mechanism.Component))
            .Where(own => own.Any(one => Differs(one.Mechanism)))
            .SelectMany(own => own);
    }

    /// <summary>Returns what each design did that another design did not, or did to a much different extent.</summary>
    public static IEnumerable<(Design Design, MechanismOutcome[] Mechanisms)> Differences(Report report)
    {
        MechanismOutcome[][] all = [.. report.Designs.Select(design => OfDifferences(design.Runs[0]))];
        ILookup<string, MechanismOutcome> byName = all.SelectMany(own => own)
            .ToLookup(one => one.Name, StringComparer.Ordinal);

        // What occurs with any seed of another design may be absent from its first run by chance.
        MechanismOutcome[][] possible =
        [
            .. report.Designs.Select(design => design.Runs.SelectMany(OfDifferences).ToArray()),
        ];

        // Designs often use differently named components for one job.
        static bool IsAlike(MechanismOutcome one, MechanismOutcome other) =>
            one.Name == other.Name
            && (
                one.Text == other.Text
                || Math.Max(one.Weight, other.Weight) <= DifferentRatio * Math.Min(one.Weight, other.Weight)
            );
        return from pair in report.Designs.Zip(all)
            let own = pair
                .Second.Where(one => possible.Any(others => !others.Any(other => IsAlike(one, other))))
                // A latency differs only from another latency.
                .Where(one =>
                    one is not { Count: 0, Weight: > 0 }
                    || byName[one.Name].Any(other => !IsAlike(one, other))
                )
                .OrderBy(one => IsRare(pair.First, one))
                // What fewer designs did says more about this one.
                .ThenBy(one => byName[one.Name].Count())
                .ThenByDescending(one => one.Count)
                .DistinctBy(one => one.Name, StringComparer.Ordinal)
                .Take(AttachedMax)
                .ToArray()
            where own.Length > 0
            select (pair.First, own is [_, var second] && IsRare(pair.First, second) ? own[..1] : own);
    }

    /// <summary>Returns the paths across regions on which even a typical request is too slow.</summary>
    public static IEnumerable<MechanismOutcome> TypicalPaths(RunResult run, CauseOutcome cause) =>
        OfDifferences(run)
            .Where(one =>
                cause.Condition is null
                && one.Count == 0
                && one.Component == cause.Component
                && one.Weight >= cause.SlowAfter.Nanoseconds
            );

    /// <summary>Returns the safeguards that were used, the rarest first.</summary>
    public static IEnumerable<MechanismOutcome> Safeguards(RunResult run) =>
        OfDifferences(run)
            .Where(one => one.Count > 0)
            .OrderBy(one => one.Count)
            .DistinctBy(one => one.Name, StringComparer.Ordinal);

    /// <summary>Returns whether a mechanism concerned so few requests that it may be incidental.</summary>
    public static bool IsRare(Design design, MechanismOutcome mechanism) =>
        mechanism.Count > 0 && mechanism.Count < RareFraction * CausesView.SuccessesOf(design.Runs[0]);

    /// <summary>
    /// Returns one sentence on what accounts for the length of an effect. That is one delay or period, or two in the
    /// same place, or else the last mechanism without a duration. Null if all are too short.
    /// </summary>
    /// <param name="effect">The length, or null if a short mechanism can have a long effect.</param>
    public static string? Explain(IReadOnlyList<MechanismOutcome> mechanisms, SimDuration? effect)
    {
        // A delay was measured on the way to the recovery, whereas a period only went on meanwhile.
        MechanismOutcome[] timed =
        [
            .. mechanisms
                .Where(one => one.Extent is not null)
                .OrderBy(one => one.Delay is null)
                .ThenByDescending(one => one.Extent),
        ];
        if (effect is { } length && timed is [var first, .. var rest])
        {
            if (first.Extent!.Value.TotalSeconds >= AloneFraction * length.TotalSeconds)
            {
                return Sentences([first])[0];
            }

            if (
                Array.Find(rest, one =>
                    (one.Component, one.Shard) == (first.Component, first.Shard)
                    && one.Clause is not null
                    && MechanismOutcome.Suffices(first.Extent + one.Extent, length)
                ) is
                { } second
            )
            {
                return $"{first.Text}; {second.Clause}.";
            }
        }

        return Sentences(
                mechanisms.Where(one => effect is null || MechanismOutcome.Suffices(one.Extent, effect.Value))
            )
            .LastOrDefault();
    }

    /// <summary>Returns a sentence for each mechanism, without its times.</summary>
    public static string[] Sentences(IEnumerable<MechanismOutcome> mechanisms) =>
        [.. mechanisms.Select(one => (one.Weight > 0 ? Summarize(one) : one.Text) + ".")];

    /// <summary>Returns a mechanism's text with only the number of occurrences.</summary>
    public static string Summarize(MechanismOutcome mechanism) =>
        mechanism.Count <= 1 ? mechanism.Text
        : mechanism.Weight == 0 ? $"{mechanism.Text} ({Figures.Count(mechanism.Count)} times)"
        : $"{mechanism.Text} (the largest of {Figures.Count(mechanism.Count)} such cases)";

    /// <summary>Returns a mechanism's line, with the time of its example and the number of occurrences.</summary>
    public static string Describe(MechanismOutcome mechanism)
    {
        string example = CausesView.When(mechanism.Example.Start, mechanism.Example.End);
        string all = CausesView.When(mechanism.First, mechanism.Last);
        string count = Figures.Count(mechanism.Count);
        string when =
            mechanism.Count <= 1 ? example
            : mechanism.Weight == 0 ? $"{count} times {all}"
            : example == all ? $"the largest of {count} {all}"
            : $"{example}, the largest of {count} {all}";
        return mechanism is { Count: 0, Weight: 0 } ? mechanism.Text : $"{mechanism.Text} ({when})";
    }

    private static MechanismOutcome[] OfDifferences(RunResult run) =>
        [.. Merge(run.Mechanisms.Where(one => one.Explains.HasFlag(Symptom.Difference)))];

    /// <summary>Omits the episodes of the start-up, if the same occurred later.</summary>
    private static MechanismOutcome[] OfMetrics(RunResult run)
    {
        SimTime started = run
            .Faults.Select(fault => fault.Start)
            .Append(SimTime.Zero + (run.Duration / 10))
            .Min();
        return
        [
            .. Merge(
                run.Mechanisms.Where(one => one.Explains.HasFlag(Symptom.Metrics))
                    .GroupBy(one => (one.Component, one.Name))
                    .SelectMany(same =>
                        same.Last().Last >= started ? same.Where(one => one.Last >= started) : same
                    )
            ),
        ];
    }

    private static bool IsSimilar(MechanismOutcome one, MechanismOutcome other)
    {
        static bool IsClose(double left, double right) =>
            Math.Max(left, right) <= SimilarRatio * Math.Min(left, right);
        return (one.Component, one.Name) == (other.Component, other.Name)
            && IsClose(one.Count, other.Count)
            && IsClose(one.Weight, other.Weight)
            && (
                one.Count > FewMax
                || (one.Text == other.Text && IsClose(one.First.TotalSeconds, other.First.TotalSeconds))
            );
    }

    private static bool Concerns(HeadlineOutcome? metric, MechanismOutcome mechanism) =>
        metric is { Text: not null } or { Value: not (null or 0) }
        && (
            (mechanism.Alert is { } alert && metric.Alert == alert)
            || mechanism.Component == metric.Component
            || mechanism.Component == metric.Parent
        );

    /// <summary>Joins the episodes of each kind and component, and keeps the largest example.</summary>
    private static IEnumerable<MechanismOutcome> Merge(IEnumerable<MechanismOutcome> episodes) =>
        from episode in episodes
        group episode by (episode.Component, episode.Name) into same
        select same.MaxBy(one => one.Weight)! with
        {
            Count = same.Sum(one => one.Count),
            First = same.Min(one => one.First),
            Last = same.Max(one => one.Last),
        };
}
