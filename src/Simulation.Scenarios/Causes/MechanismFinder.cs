using Simulation.Components;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;
using Simulation.Results.Slo;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Causes;

/// <summary>Relates what the components recorded, hot keys and alerts to what they can explain.</summary>
internal static class MechanismFinder
{
    private const int SampleMax = 2_000;

    /// <summary>The fraction of the requests from which a key is hot.</summary>
    private const double HotShare = 0.1;

    /// <summary>The factor by which a hot key must exceed the mean of the keys.</summary>
    private const double HotFactor = 5;

    /// <summary>Returns the episodes of a log that started before a time.</summary>
    public static MechanismOutcome[] Of(MechanismLog log, ProcessGroups groups, SimTime end) =>
        [
            .. from episode in log.Finish()
            where episode.First < end
            group episode by episode.Subject into same
            let subject = groups.Find(same.Key)
            let component = subject?.Component ?? same.Key
            from episode in same
            orderby episode.First
            select new MechanismOutcome(
                component,
                episode.Name,
                $"{(component.Length == 0 ? "clients" : subject?.Place ?? component)}: {episode.Text}",
                episode.First,
                episode.Last
            )
            {
                Shard = subject?.Shard,
                Count = episode.Count,
                Weight = episode.Weight,
                Example = episode.Example,
                Delay = episode.Delay,
                Clause = episode.Text,
                Alert = episode.Explained.Alert,
                Explains = (Symptom)episode.Explained.Symptoms,
                Error = episode.Explained.Error is { } error ? FailureReason.Of(error) : null,
                WrongData = episode.Explained.WrongData ?? [],
                Reach = groups.ReachableFrom(component),
            },
        ];

    /// <summary>Returns the recorded mechanisms of a result, and those that follow from the whole run.</summary>
    public static MechanismOutcome[] Complete(
        RunResult run,
        RunFacts facts,
        IReadOnlyList<PlannedComponent> planned,
        IEnumerable<Component> components,
        SimTime end
    ) =>
        [
            .. run
                .Mechanisms.Concat(LeaderMechanisms.Of(run.Causes, facts, run.Mechanisms))
                .Where(one => one.Name != MechanismLog.LostRole)
                .Select(one => WithLostRole(one, run.Mechanisms)),
            .. HotKeys(run.Causes, facts.Records),
            .. MissingFallbacks(run.Causes, planned, components),
            .. UnrenewedLeases(run.WrongData, facts.Records),
            .. BurnRateAlerts(run.Slos, end),
        ];

    /// <summary>Adds to the delay of a failover that the former primary was running again before its end.</summary>
    private static MechanismOutcome WithLostRole(
        MechanismOutcome delay,
        IEnumerable<MechanismOutcome> recorded
    ) =>
        delay.Name is "leader-change" or "failure-detection"
        && recorded.FirstOrDefault(one =>
            one.Name == MechanismLog.LostRole
            && one.Component == delay.Component
            && (delay.Shard ?? one.Shard) == one.Shard
            && one.First <= delay.Last
            && one.First + (delay.Delay ?? SimDuration.Zero) >= delay.First
        )
            is { } restart
            ? delay with
            {
                Text = $"{delay.Text}; {restart.Clause}",
            }
            : delay;

    /// <summary>Returns how long a lock's holder had gone without a renewal when the lock was granted again.</summary>
    private static IEnumerable<MechanismOutcome> UnrenewedLeases(
        IEnumerable<WrongDataOutcome> wrongData,
        IEnumerable<WorkloadRecord> records
    ) =>
        from check in wrongData
        where check.Mechanism == "two-holders"
        let grants = check
            .Examples.Where(one => one is { Function: Functions.Acquire, Completed: not null })
            .OrderBy(one => one.CompletedOrder)
            .ToArray()
        where grants.Length == 2
        let granted = grants[1].Completed!.Value
        let renewed = records
            .First(one => one.History.Name == check.Workload)
            .Checked.Operations.Where(one =>
                one is { Function: Functions.Renew, Outcome: Outcome.Succeeded }
                && one.Key == grants[1].Key
                && one.Invoked < granted
            )
            .Append(grants[0])
            .Max(one => one.Invoked)
        select new MechanismOutcome(
            check.Component,
            "unrenewed-lease",
            $"{check.Component}: it granted the lock again {Phrases.Format(granted - renewed)} after "
                + "the holder had last taken or renewed its lease",
            granted,
            granted
        )
        {
            WrongData = [check.Mechanism],
        };

    /// <summary>Returns the failures at a cache that its callers could not reach at all.</summary>
    private static IEnumerable<MechanismOutcome> MissingFallbacks(
        IReadOnlyList<CauseOutcome> causes,
        IReadOnlyList<PlannedComponent> planned,
        IEnumerable<Component> components
    ) =>
        from cache in components
        where cache.CachedStore is not null
        from cause in causes
        where cause is { Failed: > 0, Condition: not null, QueueOwner: null } && cause.Component == cache.Name
        let attempts = cause.Example.Where(wait => wait.IsAttempt && wait.Component == cache.Name).ToArray()
        where attempts.DistinctBy(wait => wait.Depth).Count() == 1
        let text = WhyNoFallback(cache, cause.Example, attempts[^1], planned)
        where text is not null
        select new MechanismOutcome(
            cache.Name,
            "no-fallback",
            $"{cache.Name}: nothing fell back to {cache.CachedStore}, because {text}",
            cause.First,
            cause.Last
        )
        {
            Explains = Symptom.Failures,
        };

    /// <summary>Returns why the caller of a cache did not use the store, or null if it may have.</summary>
    /// <param name="waits">The waterfall of a failed request.</param>
    /// <param name="lookup">Its last attempt at the cache.</param>
    private static string? WhyNoFallback(
        Component cache,
        IReadOnlyList<WaitOutcome> waits,
        WaitOutcome lookup,
        IReadOnlyList<PlannedComponent> planned
    )
    {
        string? caller = waits
            .TakeWhile(wait => wait != lookup)
            .LastOrDefault(wait => wait.Depth < lookup.Depth)
            ?.Component;
        EndpointCall[] calls =
        [
            .. from component in planned
            where component.Name == caller
            from endpoint in component.Endpoints
            from call in endpoint.Calls
            where call.Component == cache.Name
            select call,
        ];
        WaitOutcome request = waits[0];
        return !calls.Any(call => call.IsScripted || call.CalledOnMiss.Count > 0)
                ? "that logic runs on the cache's nodes; a step with 'on-miss' or a script runs it in the caller"
            : lookup.End >= request.End && calls.All(call => call.CalledOnMiss.Count > 0)
                ? $"{caller} was still waiting for the lookup when the client gave up after "
                    + $"{Phrases.Format(request.End - request.Start)}; 'on-miss' needs a shorter timeout for that call"
            : null;
    }

    /// <summary>Returns the hot keys of each workload whose requests queued at a shard.</summary>
    private static IEnumerable<MechanismOutcome> HotKeys(
        IReadOnlyList<CauseOutcome> causes,
        IEnumerable<WorkloadRecord> records
    ) =>
        from cause in causes
            .Where(one => one.QueueOwner is not null && one.Cause.Shard is not null)
            .DistinctBy(one => (one.Workload, one.QueueOwner))
        from record in records
        where record.History.Name == cause.Workload
        let text = DescribeHotKeys(record.History.Operations, cause)
        where text is not null
        select new MechanismOutcome(
            cause.QueueOwner!,
            "key-skew",
            $"{cause.QueueOwner}: {text}",
            cause.First,
            cause.Last
        )
        {
            Explains = Symptom.OverloadBehind,
        };

    /// <summary>Returns why each burn rate alert fired when it did, or did not fire.</summary>
    private static IEnumerable<MechanismOutcome> BurnRateAlerts(IEnumerable<SloOutcome> slos, SimTime end) =>
        from slo in slos
        from alert in slo.Alerts
        where alert.Over.Count > 0
        let rule = $"{alert.Burn} the rate that {slo.Objective} allows, over both "
            + string.Join(" and ", alert.Over)
        from fired in alert.Spans.Select(span => (SimTime?)span.Fired).DefaultIfEmpty()
        select new MechanismOutcome(
            slo.Name,
            $"alert-{alert.Name}",
            $"{slo.Name}: alert {alert.Name} "
                + (
                    fired is null
                        ? $"did not fire, because bad requests never reached {rule} at the same time"
                        : $"fired when bad requests reached {rule}"
                ),
            fired ?? SimTime.Zero,
            fired ?? end
        )
        {
            Alert = alert.Name,
            Explains = Symptom.Metrics,
        };

    private static string? DescribeHotKeys(IReadOnlyList<Operation> operations, CauseOutcome cause)
    {
        int step = Math.Max(1, operations.Count / SampleMax);
        ILookup<string, int> harmsByKey = Enumerable
            .Range(0, operations.Count / step)
            .Select(index => operations[index * step])
            .Where(one => one.Key is not null && one.Invoked >= cause.First && one.Invoked <= cause.Last)
            .ToLookup(
                one => one.Key!,
                one =>
                    one.Outcome != Outcome.Succeeded || one.Completed - one.Invoked > cause.SlowAfter ? 1 : 0,
                StringComparer.Ordinal
            );
        double total = harmsByKey.Sum(key => key.Count());
        double least = total * Math.Max(HotShare, HotFactor / Math.Max(1, harmsByKey.Count));
        double harmed = harmsByKey.Sum(key => key.Sum()) / total;

        // A key whose requests fared much better than the others is not on an overloaded shard.
        IGrouping<string, int>[] hot =
        [
            .. harmsByKey.Where(key => key.Count() >= least && 2 * key.Average() >= harmed),
        ];
        double count = hot.Sum(key => key.Count());
        SimTime end = operations is [.., var last] && last.Invoked < cause.Last ? last.Invoked : cause.Last;
        double rate = count * step / (end - cause.First).TotalSeconds;
        string got = $"got {Math.Round(100 * count / total)}% of the requests";
        return hot switch
        {
            [] => null,
            [var only] when rate > cause.Overload?.Capacity =>
                $"the hot key {only.Key} {got}, and a key cannot be split over shards",
            [var only] => $"the hot key {only.Key} {got}, which put about {Math.Round(rate)}/s on one shard",
            _ =>
                $"the hot keys {string.Join(", ", hot.Select(one => one.Key).Order(StringComparer.Ordinal))} {got}",
        };
    }
}
