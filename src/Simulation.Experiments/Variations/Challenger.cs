using Simulation.Cli.Lab;
using Simulation.Cli.Runs;
using Simulation.Kernel.Time;
using Simulation.Reports;
using Simulation.Reports.Designs;
using Simulation.Reports.Variations;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Yaml;

namespace Simulation.Cli.Variations;

/// <summary>Tries to break a passing change with other fault durations, a longer run and a survey.</summary>
internal sealed class Challenger(DesignRuns runs)
{
    private readonly SurveyTrial _survey = new(runs);

    /// <summary>Returns a change with its caveats and its price. The trials end at the first caveat.</summary>
    /// <param name="seeds">The change's passing runs, in the order of <see cref="DesignRuns.Written"/>.</param>
    public PassingChange Challenge(Candidate candidate, IReadOnlyList<RunSummary> seeds)
    {
        PlannedRun planned = runs.Plan(candidate);
        SimDuration raised = candidate.Edits.Max(one => one.RaisedDuration);
        HeadlineChanges headlines = new(runs.Written, seeds);
        List<Price> prices = [.. headlines.Prices()];
        List<string> caveats = [.. headlines.NewAnomalies()];
        if (
            (
                TryLongerFaults(candidate, planned, raised, seeds[0])
                ?? TryShorterFaults(candidate, planned, seeds[0])
                ?? TryLongerRun(planned, raised)
            ) is
            { } broken
        )
        {
            caveats.Add(broken);
        }

        if (caveats.Count == 0)
        {
            _survey.Compare(planned, caveats, prices);
        }

        // A scenario that limits staleness or names a model has stated which guarantee it needs.
        Price[] weakened = [.. WeakerGuarantees(planned.Scenario!)];
        if (
            seeds[0]
                .Checks.Any(one =>
                    one.Claim is { MeasuresStaleness: true } or { Metric: null, Workload: not null }
                )
        )
        {
            prices.InsertRange(0, weakened);
        }
        else
        {
            caveats.AddRange(
                weakened.Select(one => $"weakens the {one.Label} from {one.Before} to {one.After}")
            );
        }

        return new(candidate.Changes, caveats, prices, runs.CommandOf(candidate));
    }

    /// <summary>Returns whether a claim must hold however long a fault lasts, unlike one on availability.</summary>
    private static bool IsAboutData(Claim claim) =>
        claim is { Metric: null, Workload: not null } or { Forbidden: not null }
        || (claim.LimitsHarm && (claim.MeasuresLosses || claim.MeasuresStaleness))
        || claim
            is { Subjects: Subjects.None, Bounds: Bounds.Upper, Limit: 0 }
                or { Subjects: Subjects.None, Better: Better.Higher, Bounds: Bounds.Lower, Limit: 1 };

    private IEnumerable<Price> WeakerGuarantees(ScenarioCell changed) =>
        from now in changed.Components
        join old in runs.Original.Scenario!.Components on now.Name equals old.Name
        where
            ObservedConsistency.IsWeaker(new([now.Promise]), new([old.Promise]))
            && !ObservedConsistency.IsWeaker(new([old.Promise]), new([now.Promise]))
        select new Price(
            $"guarantee of {now.Name}",
            old.Promise,
            now.Promise.Length == 0 ? "none" : now.Promise
        );

    private string? TryLongerFaults(
        Candidate candidate,
        PlannedRun planned,
        SimDuration raised,
        RunSummary passed
    )
    {
        StretchedScenario stretched = new(planned);

        // Merely waiting longer than a fault can also be the reason why requests succeed.
        bool outlasts = stretched.FaultLengths.Any(length =>
            candidate.Edits.Any(one => one.Outlasts(length))
        );
        bool Applies(Claim claim) => IsAboutData(claim) || (outlasts && claim.LimitsHarm);
        if (stretched.FaultIds is not [var first, ..] ids || !HasClaim(passed, Applies))
        {
            return null;
        }

        SimDuration length = stretched.WithLongerFaults(raised).Length;
        return Try(
            planned,
            one => one.WithLongerFaults(raised).Scenario,
            ids.Count == 1
                ? $"if '{first}' lasts {length}"
                : "if the faults last at least five times as long",
            Applies
        );
    }

    /// <summary>Exposes a change that passes only because a failover now comes before the fault ends.</summary>
    private string? TryShorterFaults(Candidate candidate, PlannedRun planned, RunSummary passed)
    {
        StretchedScenario stretched = new(planned);
        if (stretched.Ending.ToArray() is not [var first, ..] faults || !HasClaim(passed, IsAboutData))
        {
            return null;
        }

        SimDuration? lowered = candidate.Edits.Min(one => one.LoweredDuration);
        return Try(
            planned,
            one => one.WithShorterFaults(lowered).Scenario,
            faults.Length == 1
                ? $"if '{first.Id}' lasts only {stretched.WithShorterFaults(lowered).Length}"
                : "if the faults last at most a fifth as long",
            IsAboutData,
            needsVerdict: false
        );
    }

    private bool HasClaim(RunSummary passed, Func<Claim, bool> applies) =>
        passed.Checks.Any(one => applies(one.Claim)) || runs.Original.Scenario!.Expectations.Count == 0;

    /// <summary>Exposes a TTL or an interval that passes only because the run ends before it does.</summary>
    private string? TryLongerRun(PlannedRun planned, SimDuration raised)
    {
        ScenarioCell cell = planned.Scenario!;
        SimDuration lastStart = cell
            .Faults.Select(one => one.At - SimTime.Zero)
            .Append(cell.Options.Warmup)
            .Max();
        SimDuration duration = cell.Options.Duration + (raised * 2);
        return raised == SimDuration.Zero || lastStart + (raised * 2) <= cell.Options.Duration
            ? null
            : Try(
                planned,
                one => one.WithLongerRun(raised * 2),
                $"if the run lasts {duration}",
                claim => claim.LimitsHarm
            );
    }

    /// <summary>Runs a trial, and returns its caveat or null.</summary>
    /// <param name="needsVerdict">
    /// Whether a trial without a verdict is a caveat. It is not if the faults may be too short to hit anything.
    /// </param>
    private string? Try(
        PlannedRun changed,
        Func<StretchedScenario, ScenarioDocument> stretch,
        string condition,
        Func<Claim, bool> applies,
        bool needsVerdict = true
    )
    {
        (RunSummary? result, string? problem) = Run(stretch(new(changed)), condition);
        problem ??= result!.FindMissingFault(runs.Written[0]);
        if (result is null || problem is not null)
        {
            return needsVerdict ? $"the result is unknown {condition}: {problem}" : null;
        }

        // The change is not to blame for a check that the trial breaks in the design as written too.
        Lazy<RunSummary?> control = new(() =>
            Run(stretch(new(runs.Plan(Candidate.AsWritten))), condition).Value
        );
        return result
            .Checks.FirstOrDefault(one =>
                applies(one.Claim)
                && (
                    one.Result.Judgement == Judgement.Failed
                    || (needsVerdict && one.Result.Judgement != Judgement.Held)
                )
                && !(runs.Written[0].Passes(one.That) && control.Value?.Passes(one.That) == false)
            )
            ?.Result switch
        {
            null => null,
            { Judgement: Judgement.Failed } check => $"fails {condition}: {check}",
            var check => $"the result is unknown {condition}: {check}",
        };
    }

    private DerivedOutcome<RunSummary> Run(ScenarioDocument scenario, string label)
    {
        (PlannedRun? run, string? problem) = runs.Plan(scenario, label);
        if (run is null)
        {
            return new(null, problem);
        }

        double growth =
            run.Scenario!.Options.Duration.TotalSeconds
            / runs.Original.Scenario!.Options.Duration.TotalSeconds;
        return runs.Written[0].EventCount * growth > runs.Trials.EventsMax
            ? new(null, $"that needs over {Figures.Count(runs.Trials.EventsMax)} events")
            : runs.Trials.Run([run], (_, result) => new RunSummary(result))[0];
    }
}
