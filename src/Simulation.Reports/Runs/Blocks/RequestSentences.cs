using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Explains in one or two sentences why requests failed or were slow. The table has the counts.</summary>
internal static class RequestSentences
{
    /// <summary>The fraction of the requests from which a cause, region or workload represents all of them.</summary>
    private const double DominantFraction = 0.8;

    /// <summary>The fraction of the largest cause below which another one does not extend the period.</summary>
    private const double StrayFraction = 0.1;

    private const int StallFactor = 10;

    /// <summary>The time by which failures may outlast their condition without a remark.</summary>
    private static readonly SimDuration LateRecovery = 6.Seconds;

    /// <summary>Returns a sentence on the slow or failed requests of a chain, then one on their background.</summary>
    public static string[] Of(CauseChain chain, bool isSlow)
    {
        double CountOf(IEnumerable<CauseOutcome> same) => same.Sum(one => isSlow ? one.Slow : one.Failed);
        CauseOutcome[] causes =
        [
            .. from cause in chain.Causes
            where CountOf([cause]) > 0
            orderby CountOf([cause]) descending
            // Slow requests can outlast the failures by far.
            select !isSlow && cause.Failures is var (since, until)
                ? cause with
                {
                    First = since,
                    Last = until,
                }
                : cause,
        ];
        IGrouping<string, CauseOutcome>[] reasons =
        [
            .. causes.GroupBy(one => Because(one, causes), StringComparer.Ordinal).OrderByDescending(CountOf),
        ];
        IGrouping<string, CauseOutcome> main = reasons[0];
        bool hasRival =
            reasons is [_, var second, ..]
            && second.First().Component != main.First().Component
            && 3 * CountOf(second) > CountOf(causes);
        reasons = reasons[..(2 * CountOf(main) > CountOf(causes) && !hasRival ? 1 : 2)];
        string? workload = Dominant(causes.Select(one => (one.Workload, isSlow ? one.Slow : one.Failed)));
        string? region = Dominant(
            causes.SelectMany(one => one.Regions, (_, one) => (one.Region, isSlow ? one.Slow : one.Failed))
        );
        (SimTime start, SimTime end) = PeriodOf(
            chain.Fault,
            Array.FindAll(causes, one => CountOf([one]) >= StrayFraction * CountOf([causes[0]]))
        );
        string requests =
            (
                !(isSlow ? chain.HasManySlow : chain.HasManyFailed) ? "a few "
                : 2 * CountOf(causes) < CountSent(chain.Run, workload, region, start, end) ? "some "
                : ""
            )
            + (AreCalls(chain.Run, causes) ? "calls" : "requests")
            + (workload is null || chain.Run.Workloads.Count == 1 ? "" : $" of {workload}")
            + (region is null ? "" : $" in region {region}");
        string result = isSlow
            ? DescribeDelay(main.First().SlowAfter, causes.Max(one => one.Slowest))
            : "failed";
        string first = Prose.Sentence(
            $"{CausesView.When(chain.Run, start, end)}{FaultOf(chain)}, {requests} {result}"
                + Extent(reasons.Sum(CountOf) / CountOf(causes))
                + " because "
                + JoinReasons([.. reasons.Select(same => same.Key)])
        );
        return
        [
            first,
            .. Background(main.First(), isSlow ? chain.Mechanisms : chain.MainMechanisms, chain, end - start),
        ];
    }

    /// <summary>Describes the requests that exceeded the limit of a failed expectation.</summary>
    /// <param name="chain">The worst chain in the expectation's scope, whose failures a latency leaves out.</param>
    public static string[] Of(DelayOutcome delay, RunResult run, CauseChain? chain = null)
    {
        CauseOutcome cause = delay.Cause;

        // A sample has only a suspect, which the count of all requests must confirm.
        bool isBlamed = cause.Fault is not null && run.Causes.Any(one => one.Fault == cause.Fault);
        cause = isBlamed ? cause : cause with { Slowdown = null };
        string first =
            (AreCalls(run, [cause]) ? "Calls" : "Requests")
            + $" took over {Figures.Length(cause.SlowAfter)}{Extent(delay.Fraction)} because "
            + Because(cause, [cause])
            + (isBlamed ? $", during fault '{cause.Fault}'." : ".");
        MechanismOutcome[] mechanisms =
        [
            .. MechanismView.Of(run, cause, cause.First, cause.Last),
            .. MechanismView.TypicalPaths(run, cause).Take(1),
        ];
        return chain is { Failed: > 0 }
            ? [first, Of(chain, isSlow: false)[0]]
            : [first, .. Background(cause, mechanisms, chain: null, effect: null)];
    }

    /// <summary>The threshold for a slow request says little about one that took many times as long.</summary>
    private static string DescribeDelay(SimDuration threshold, SimDuration slowest) =>
        slowest > threshold * StallFactor
            ? $"took up to {Figures.Length(slowest)}"
            : $"took over {Figures.Length(threshold)}";

    /// <summary>A reason with a comma needs another, or the next would read as part of its last clause.</summary>
    private static string JoinReasons(string[] reasons) =>
        string.Join(reasons[0].Contains(',', StringComparison.Ordinal) ? ", or because " : " or ", reasons);

    private static string? Dominant(IEnumerable<(string Name, int Count)> counts)
    {
        ILookup<string, int> byName = counts.ToLookup(
            one => one.Name,
            one => one.Count,
            StringComparer.Ordinal
        );
        double total = byName.Sum(same => same.Sum());
        return byName.FirstOrDefault(same => same.Sum() > DominantFraction * total)?.Key;
    }

    /// <summary>Returns whether some causes count a script's calls, of which a request may have several.</summary>
    private static bool AreCalls(RunResult run, CauseOutcome[] causes) =>
        run.Workloads.Any(one =>
            one.Requests.Runs is not null && causes.Any(cause => cause.Workload == one.Name)
        );

    private static string Extent(double fraction) =>
        fraction >= DominantFraction ? ""
        : fraction > 0.5 ? ", mostly"
        : ", partly";

    /// <summary>Counts the requests of a period. A null workload or region means all.</summary>
    private static long CountSent(
        RunResult run,
        string? workload,
        string? region,
        SimTime start,
        SimTime end
    ) =>
        run
            .Workloads.Where(one => workload is null || one.Name == workload)
            .SelectMany(one => one.Seconds)
            .Where(one => one.Second + 1 > start.TotalSeconds && one.Second < end.TotalSeconds)
            .SelectMany(one => one.Regions)
            .Sum(one => region is null || one.Region == region ? one.Invoked : 0L);

    /// <summary>A request that was in flight when the fault started was not harmed by it before.</summary>
    private static (SimTime Start, SimTime End) PeriodOf(FaultOutcome? fault, CauseOutcome[] causes)
    {
        (SimTime first, SimTime last) = (causes.Min(one => one.First), causes.Max(one => one.Last));
        return (fault?.Start > first && fault.Start <= last ? fault.Start : first, last);
    }

    /// <summary>Names a chain's fault in parentheses, unless it is the run's only one.</summary>
    private static string FaultOf(CauseChain chain) =>
        chain switch
        {
            { Fault: null } => "",
            { Causes: [{ Blame: BlameVerdict.NotNeeded }, ..] } =>
                $" (with or without fault '{chain.Fault.Id}')",
            { Run.Faults: [_] } => "",
            _ => $" (fault '{chain.Fault.Id}')",
        };

    /// <summary>Returns the state behind a cause as a clause, or else what the requests met.</summary>
    /// <param name="all">The causes of the sentence. Those that differ only in their error share a clause.</param>
    private static string Because(CauseOutcome outcome, CauseOutcome[] all)
    {
        Cause cause = outcome.Description;

        // Requests meet one outage in several ways, of which the most frequent describes it.
        ConditionOutcome? state = outcome.Condition is { IsReplicaOutage: true }
            ? Array
                .Find(all, one =>
                    one.Condition is { IsReplicaOutage: true }
                    && (one.Cause.Group, one.Cause.Shard) == (cause.Group, cause.Shard)
                )!
                .Condition
            : outcome.Condition;
        string place =
            cause.Shard is null || IsSpread(outcome, all) ? cause.Group : $"{cause.Group} {cause.Shard}";
        IEnumerable<string> errors = all.Select(one => one.Description)
            .Where(one =>
                (one.Verb, one.Group, one.Shard, one.State)
                == (cause.Verb, cause.Group, cause.Shard, cause.State)
            )
            .Select(one => one.Error?.Label)
            .OfType<string>()
            .Distinct(StringComparer.Ordinal);
        string detail = (outcome.PoolState ?? cause.State ?? string.Join(" or ", errors))
            is { Length: > 0 } known
            ? $" ({known})"
            : "";
        return cause.Verb switch
        {
            CauseVerb.QueuedAt => $"they waited in a queue at {place}{detail}",
            CauseVerb.RejectedBy => $"{place} rejected them{detail}",
            CauseVerb.FailedAt when outcome.DependencyState is { } dependency =>
                $"{place} returned an error{detail} while {dependency}",
            _ when CauseMechanisms.Summarize(outcome.Overload) is { } load => load,
            _ when outcome.Slowdown is { } slowdown => slowdown
                + (HoldsLocks(all, slowdown) ? ", which also kept locks from being released" : ""),
            _ when outcome.Condition is { LacksMajority: true } cut =>
                $"{cut.Text}, which left it without a majority",
            _ when state is { } condition => condition.Text.TrimEnd(',')
                + (
                    condition.End is { } end && outcome.Last - end > LateRecovery
                        ? $" until {CausesView.Time(end)}, and the effect lasted longer"
                        : ""
                ),
            CauseVerb.FailedAt => $"{place} returned an error{detail}",
            CauseVerb.FailedCalling => $"calls to {place} ended with an error{detail}",
            CauseVerb.LostWithClient => "their clients crashed",
            CauseVerb.Other => "of many different causes",
            _ when cause.Resource is { } resource => $"they waited for {resource} at {place}",
            _ => $"they waited for a reply from {place}",
        };
    }

    /// <summary>Returns whether requests queued at several shards, so that naming one would mislead.</summary>
    private static bool IsSpread(CauseOutcome cause, CauseOutcome[] all)
    {
        CauseOutcome[] family = Array.FindAll(all, one =>
            one.Cause.WithoutShard() == cause.Cause.WithoutShard()
        );
        return cause.QueueOwner is not null
            && (
                family.Any(one => one.Overload?.Shared is not null)
                || Dominant(family.Select(one => (one.Cause.Shard ?? "", one.Failed + one.Slow))) is null
            );
    }

    private static bool HoldsLocks(CauseOutcome[] all, string slowdown) =>
        all.Any(one => one.Slowdown == slowdown && one.Cause.Verb == CauseVerb.WaitingForLock);

    /// <summary>Returns whether a controller's delay is too short for an effect that a mechanism explains.</summary>
    private static bool IsOutlasted(
        InactionOutcome inaction,
        IReadOnlyList<MechanismOutcome> mechanisms,
        SimDuration? effect
    ) =>
        effect is { } length
        && !MechanismOutcome.Suffices(inaction.Last - inaction.First, length)
        && mechanisms.Any(one => one.Extent is { } extent && MechanismOutcome.Suffices(extent, length));

    /// <summary>Returns at most one sentence on what brought a cause about. Measured states come first.</summary>
    /// <param name="effect">The time for which the requests suffered, or null if only a sample is known.</param>
    private static IEnumerable<string> Background(
        CauseOutcome cause,
        IReadOnlyList<MechanismOutcome> mechanisms,
        CauseChain? chain,
        SimDuration? effect
    )
    {
        string? load = (cause.QueueOwner ?? cause.DependencyState) is null
            ? null
            : CauseMechanisms.Summarize(cause.Overload);
        string?[] sentences =
        [
            cause.Overload?.StickyWorkload is { } workload
                ? Prose.Sentence(
                    $"{load ?? "the load was uneven"}, because each client of {workload} stays with one replica "
                        + "('roam: 100%' spreads it)"
                )
                : null,
            load is null ? null
            : cause.Overload!.IsRetryStorm
            && mechanisms.FirstOrDefault(one => one.Name == "mesh-retry") is { } retries
                ? Prose.Sentence($"{load}; the retries are those of the mesh at {retries.Component}")
            : Prose.Sentence(load),
            chain?.Restarts is { } restarts ? Prose.Sentence(restarts) : null,
            chain?.Inaction is { IsBlocked: true } inaction && !IsOutlasted(inaction, mechanisms, effect)
                ? $"{inaction.Action} {CausesView.When(inaction.First, inaction.Last)}, because {inaction.Reason}."
                : null,
            cause is { QueueOwner: not null, Slowdown: { } slowdown } ? Prose.Sentence(slowdown) : null,
            // A queue outlasts what started it.
            MechanismView.Explain(mechanisms, cause.QueueOwner is null ? effect : null),
        ];

        // The other sentence says why the site failed, and the health check why its clients stayed.
        return (sentences.OfType<string>().FirstOrDefault(), cause.HealthCheck) switch
        {
            (null, null) => [],
            (null, var check) => [$"{check}."],
            (var first, null) => [first],
            var (first, check) => [$"{first.TrimEnd('.')}; {check}."],
        };
    }
}
