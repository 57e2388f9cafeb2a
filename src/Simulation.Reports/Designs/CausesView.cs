using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>Explains the failed and slow requests of a design in a few lines for each fault.</summary>
internal static class CausesView
{
    private const int CausesShown = 2;
    private const int StepsShown = 2;
    private const int WorkloadsShown = 3;
    private const int TargetLengthMax = 40;

    /// <summary>The fraction of the requests from which a cause is named alone.</summary>
    private const double DominantShare = 0.9;

    /// <summary>The fraction of the requests below which a queue or the other regions are left out.</summary>
    private const double MinorShare = 0.25;

    /// <summary>Returns the chains of the design's shown run.</summary>
    public static IReadOnlyList<CauseChain> ChainsOf(Design design) => ChainsOf(design.Runs[0]);

    /// <summary>Returns the chains of a run, the most harmful first. A fault that harmed no request has none.</summary>
    public static IReadOnlyList<CauseChain> ChainsOf(RunResult run) =>
        [
            .. run
                .Causes.GroupBy(cause => cause.Fault, StringComparer.Ordinal)
                .Select(same => ChainOf(run, run.Faults.FirstOrDefault(one => one.Id == same.Key), [.. same]))
                .Where(chain =>
                    chain.Fault is not null || chain.Failed > 0 || chain.Slow * 100L > SuccessesOf(run)
                )
                .OrderByDescending(chain => (chain.Failed, chain.Slow)),
        ];

    /// <summary>Returns the worst chain among the requests that a failed limit on outages covers, or null.</summary>
    public static CauseChain? ChainBehind(RunResult run, ExpectationOutcome check)
    {
        bool IsCovered(CauseOutcome cause) =>
            (check.Claim.Workload ?? cause.Workload) == cause.Workload
            && (cause.Failed > 0 || check.Claim.Metric is not ("availability" or "error_rate"))
            && cause.First < check.WindowEnd
            && cause.Last > check.WindowStart;
        return
            check.Claim.LimitsOutages
            && ChainsOf(run with { Causes = [.. run.Causes.Where(IsCovered)] }) is [var worst, ..]
            ? worst
            : null;
    }

    /// <summary>Returns a line for each controller and action, with the reason that applied longest.</summary>
    public static IEnumerable<string> Inactions(IEnumerable<InactionOutcome> inactions) =>
        LongestOfEach(inactions).Select(one => $"{one.Action} {When(one.First, one.Last)}: {one.Reason}");

    private static IEnumerable<InactionOutcome> LongestOfEach(IEnumerable<InactionOutcome> inactions) =>
        from same in inactions.GroupBy(inaction => inaction.Action, StringComparer.Ordinal)
        select same.MaxBy(one => (one.Last - one.First, one.IsBlocked))!;

    /// <summary>Formats a time with at most one decimal, such as <c>45.3s</c>.</summary>
    public static string Time(SimTime time) => Figures.Number(Math.Round(time.TotalSeconds, 1)) + "s";

    private static CauseChain ChainOf(RunResult run, FaultOutcome? fault, List<CauseOutcome> causes)
    {
        (SimTime first, SimTime last) = (causes.Min(one => one.First), causes.Max(one => one.Last));

        // A request that was in flight when the fault started was not harmed by it before.
        first = fault?.Start > first && fault.Start <= last ? fault.Start : first;
        InactionOutcome[] inactions = [.. LongestOfEach(InactionsBehind(run, causes, first, last)).Take(1)];
        string controllers = string.Join(
            "; ",
            Inactions(inactions).Concat(ScaleUps(run, causes, first, last).Take(1))
        );
        SimTime since = fault
            ?.Activations.Select(one => one.Start)
            .LastOrDefault(start => start <= first, first)
            ?? first;
        CauseOutcome[] delays = OtherDelays(causes);
        SimTime lastFailure = causes.Max(one => one.Failures?.Last) ?? since;
        MechanismOutcome[] mechanisms =
        [
            .. delays
                .Prepend(causes[0])
                .SelectMany(cause => MechanismView.Of(run, cause, since, last))
                // The steps of a failover do not explain the slow requests that follow it.
                .Concat(delays.SelectMany(cause => MechanismView.Of(run, cause, lastFailure, last)))
                .DistinctBy(one => one.Name, StringComparer.Ordinal),
        ];
        string[] states = [.. CauseMechanisms.Lines(run, causes, first, last)];
        string relation = fault is null ? "" : Relation(causes[0].Blame);
        string waits = "requests " + Waits(causes);
        string[] heading = Heading(run, fault, causes) is { } text
            ? [relation + text, waits]
            : [waits + BeforeFaults(run, causes)];
        string[] lines =
        [
            .. heading,
            .. delays.Select(one => $"{Figures.Count(one.Slow)} slow requests {Sentence(one.Description)}"),
            .. states,
            .. mechanisms.Select(MechanismView.Describe),
            $"{Victims(causes)}, {When(run, first, last)}",
            .. controllers.Length == 0 ? [] : (string[])[controllers],
        ];
        return new CauseChain(run, fault, causes, lines)
        {
            Mechanisms = mechanisms,
            MainMechanisms = MechanismView.Of(run, causes[0], since, last),
            Restarts = CauseMechanisms.DescribeRestarts(run, causes[0].Component, first, last),
            Inaction = inactions.FirstOrDefault(),
        };
    }

    /// <summary>Returns the main cause of slow requests, if they outnumber failures that have another cause.</summary>
    private static CauseOutcome[] OtherDelays(List<CauseOutcome> causes) =>
        [
            .. causes
                .GroupBy(one => one.Cause.WithoutShard())
                .Skip(1)
                .Select(same =>
                    same.MaxBy(one => one.Slow)! with
                    {
                        Slow = same.Sum(one => one.Slow),
                        Description = same.Key,
                    }
                )
                .Where(one =>
                    causes[0].Failed > 0
                    && one.Slow > causes.Sum(any => any.Failed)
                    && one.Slow > causes[0].Slow
                )
                .OrderByDescending(one => one.Slow)
                .Take(1),
        ];

    private static string Sentence(Cause cause) =>
        cause.Verb is CauseVerb.FailedAt or CauseVerb.FailedCalling ? $"{cause}" : $"were {cause}";

    /// <summary>Returns what the controllers did not do for some requests, within a period.</summary>
    private static IEnumerable<InactionOutcome> InactionsBehind(
        RunResult run,
        List<CauseOutcome> causes,
        SimTime first,
        SimTime last
    ) =>
        from inaction in run.Inactions
        where inaction.First <= last && inaction.Last >= first
        where causes.Exists(cause => Explains(inaction, cause))
        select inaction with
        {
            First = inaction.First > first ? inaction.First : first,
            Last = inaction.Last < last ? inaction.Last : last,
        };

    private static IEnumerable<string> ScaleUps(
        RunResult run,
        List<CauseOutcome> causes,
        SimTime first,
        SimTime last
    ) =>
        from step in run.ScaleUps
        where step.Time >= first && step.Time <= last
        where causes.Exists(cause => cause.QueueOwner == step.Component)
        group step by step.Component into same
        select Describe([.. same]);

    /// <summary>Returns the words before a fault. Only a repeat without it can show that it is the cause.</summary>
    private static string Relation(BlameVerdict? verdict) =>
        verdict switch
        {
            BlameVerdict.Needed => "caused by ",
            BlameVerdict.NotNeeded => "as many fail without ",
            _ => "during ",
        };

    /// <summary>An autoscaler that saw no need matters only to the requests that queued at its component.</summary>
    private static bool Explains(InactionOutcome inaction, CauseOutcome cause) =>
        cause.QueueOwner == inaction.Component
        || (inaction.IsBlocked && inaction.Component == cause.Component);

    private static string Describe(ScaleUpOutcome[] steps) =>
        $"{steps[0].Component} scaled from {steps[0].From} "
        + (
            steps.Length > StepsShown
                ? $"to {steps[^1].To} replicas in {steps.Length} steps, {When(steps[0].Time, steps[^1].Time)}"
                : $"to {steps[0].To} replicas at {Time(steps[0].Time)}"
                    + string.Concat(steps.Skip(1).Select(step => $" and to {step.To} at {Time(step.Time)}"))
        );

    /// <summary>Returns the number of successful requests.</summary>
    public static long SuccessesOf(RunResult run) =>
        run.Workloads.Sum(workload => (long)workload.Windows[0].Succeeded);

    /// <summary>Returns the fault and the state that it led to, or null if neither is known.</summary>
    private static string? Heading(RunResult run, FaultOutcome? fault, List<CauseOutcome> causes)
    {
        // Short queues are everywhere, so an overload must account for many of the requests.
        int total = causes.Sum(cause => cause.Failed + cause.Slow);
        List<CauseOutcome[]> conditions =
        [
            .. from cause in causes
            where cause.Condition is not null
            group cause by cause.Condition!.Text into same
            let count = same.Sum(one => one.Failed + one.Slow)
            where count >= MinorShare * total || (fault is not null && same.First().QueueOwner is null)
            where fault is not null || causes[0].Failed == 0 || same.Any(one => one.Failed > 0)
            orderby same.Sum(one => one.Failed) descending, count descending
            select same.ToArray(),
        ];
        if (conditions is not [var main, ..])
        {
            return fault is null ? null : Describe(run, fault, hasEnd: true);
        }

        SimTime start = main.Min(cause => cause.Condition!.Start);
        string? rise = main.Select(cause => cause.Condition!.Trigger).FirstOrDefault(one => one is not null);
        string? origin = fault is not null
            ? Describe(run, fault, hasEnd: false) + (rise is null ? "" : ", when " + rise)
            : rise ?? Origin(run, start);
        CauseOutcome[]? root = main[0].QueueOwner is null
            ? null
            : conditions.Find(same => same[0].QueueOwner is null && same[0].Condition!.Start < start);
        return (origin is null ? "" : origin + ": ")
            + (root is null ? "" : Describe(run, root) + ", so ")
            + Describe(run, main);
    }

    private static string BeforeFaults(RunResult run, List<CauseOutcome> causes) =>
        run.Faults.Min(one => (SimTime?)one.Start) switch
        {
            { } start when causes.Max(cause => cause.Last) < start => ", before any fault",
            { } start when causes[0].First < start => ", also before any fault",
            _ => "",
        };

    private static string? Origin(RunResult run, SimTime time) =>
        run.Faults.Count == 0 ? "without any fault"
        : time < run.Faults.Min(fault => fault.Start) ? "since before any fault"
        : null;

    /// <summary>Returns the condition that some causes share, with its times.</summary>
    private static string Describe(RunResult run, CauseOutcome[] same)
    {
        ConditionOutcome[] periods = [.. same.Select(cause => cause.Condition!)];
        SimTime end = periods.Max(period => period.End ?? SimTime.MaxValue);
        string times = periods.Any(period => period.IsIntermittent) ? "at times " : "";
        SimTime start = periods.Min(one => one.Start);

        // A replica that was replaced stays down, but no longer matters.
        bool isOvertaken = end == SimTime.MaxValue && same.Max(one => one.Last) < SimTime.Zero + run.Duration;
        return $"{periods[0].Text} {times}{(isOvertaken ? "from " + Time(start) : When(run, start, end))}";
    }

    private static string Name(RunResult run, FaultOutcome fault)
    {
        string target = FaultText.KindAndTarget(run, fault);
        string what = target.Length > TargetLengthMax ? FaultText.KindOf(fault) : target;
        what += fault.SetOffBy is { Length: <= TargetLengthMax } trigger ? $", on {trigger}" : "";
        return fault.Id.StartsWith(fault.Kind, StringComparison.Ordinal) ? what : $"{fault.Id} ({what})";
    }

    private static string Describe(RunResult run, FaultOutcome fault, bool hasEnd)
    {
        string name = Name(run, fault);
        return fault.Activations.Count > 1
            ? $"{name} {fault.Activations.Count} times from {Time(fault.Start)}"
            : $"{name} {When(fault.Start, hasEnd ? fault.End ?? fault.Start : fault.Start)}";
    }

    /// <summary>Lists the main causes of the failures, or of the slow requests if none failed.</summary>
    private static string Waits(List<CauseOutcome> causes)
    {
        bool hasFailures = causes.Exists(cause => cause.Failed > 0);
        int CountOf(IEnumerable<CauseOutcome> same) => same.Sum(one => hasFailures ? one.Failed : one.Slow);
        List<(Cause Cause, int Count)> rows =
        [
            .. from cause in causes
            group cause by cause.Cause.WithoutShard() into family
            let main = family.GroupBy(one => one.Cause).MaxBy(CountOf)
            let shown = main.First().Description
            orderby CountOf(family) descending
            select (
                CountOf(main) >= DominantShare * CountOf(family) ? shown : shown.WithoutShard(),
                CountOf(family)
            ),
        ];
        double total = CountOf(causes);
        string waits =
            rows[0].Count >= DominantShare * total
                ? Sentence(rows[0].Cause)
                : string.Join(
                    " or ",
                    rows.Take(CausesShown)
                        .Select(row => $"{Sentence(row.Cause)} [{Percent(row.Count / total)}]")
                );

        // Retries matter if they add to an overload.
        return
            causes[0] is { QueueOwner: not null, Retries: >= 0.5 and var retries }
            && CauseMechanisms.OverloadOf(causes) is null
            ? $"{waits}, and clients sent each {Figures.Number(Math.Round(retries + 1, 1))} times"
            : waits;
    }

    private static string Percent(double fraction) => Figures.Number(Math.Round(100 * fraction)) + "%";

    /// <summary>Names the region of the clients that sent most of the requests, if there is one.</summary>
    private static string Region(IEnumerable<CauseOutcome> causes, bool hasFailures)
    {
        (string Region, int Count)[] counts =
        [
            .. causes
                .SelectMany(cause => cause.Regions)
                .GroupBy(one => one.Region, StringComparer.Ordinal)
                .Select(same => (same.Key, Count: same.Sum(one => hasFailures ? one.Failed : one.Slow)))
                .OrderByDescending(one => one.Count),
        ];
        double total = counts.Sum(one => one.Count);
        if (total == 0 || counts[0].Count < (1 - MinorShare) * total)
        {
            return "";
        }

        string share = counts[0].Count < total ? Percent(Math.Min(0.99, counts[0].Count / total)) : "all";
        return $" ({share} in {counts[0].Region})";
    }

    private static string Victims(List<CauseOutcome> causes)
    {
        List<string> workloads =
        [
            .. from same in causes.GroupBy(cause => cause.Workload, StringComparer.Ordinal)
            let failed = same.Sum(cause => cause.Failed)
            let slow = same.Sum(cause => cause.Slow)
            let late = $"{Figures.Count(slow)} took over {Figures.Length(same.First().SlowAfter)}"
            orderby failed descending, slow descending
            let region = Region(same, failed > 0)
            select $"workload {same.Key}: "
                + (
                    failed == 0 ? late + region
                    : slow == 0 ? $"{Figures.Count(failed)} failed{region}"
                    : $"{Figures.Count(failed)} failed{region} and {late}"
                ),
        ];
        int others = workloads.Count - WorkloadsShown;
        return string.Join("; ", workloads.Take(WorkloadsShown))
            + (others > 0 ? $"; {Figures.Some(others, "other workload")}" : "");
    }

    /// <summary>Formats a period that may last to the end of a run.</summary>
    public static string When(RunResult run, SimTime start, SimTime end) =>
        end < SimTime.Zero + run.Duration ? When(start, end) : $"from {Time(start)} to the end";

    /// <summary>Formats a period, or an instant if its ends look the same.</summary>
    public static string When(SimTime start, SimTime end) =>
        Time(start) == Time(end) ? $"at {Time(start)}" : $"from {Time(start)} to {Time(end)}";
}
