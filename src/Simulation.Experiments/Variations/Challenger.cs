using Simulation.Experiments.Lab;
using Simulation.Kernel.Time;
using Simulation.Reports.Variations;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Variations;

/// <summary>Tries to break a passing change with other faults, a longer run, more load and a survey.</summary>
internal sealed class Challenger(DesignRuns runs)
{
    private readonly SurveyTrial _survey = new(runs);
    private readonly PlaceTrial _places = new(runs);

    /// <summary>Returns a change with its caveats and its price. The trials end at the first caveat.</summary>
    /// <param name="seeds">The change's passing runs, in the order of <see cref="DesignRuns.Written"/>.</param>
    public PassingChange Challenge(Candidate candidate, IReadOnlyList<RunSummary> seeds)
    {
        PlannedRun planned = runs.Plan(candidate);
        HeadlineChanges headlines = new(runs.Written, seeds);
        (Caveat[] weakened, Price[] accepted) = GuaranteeChanges.Compare(
            runs.Original.Scenario!,
            planned.Scenario!,
            candidate
        );
        Caveat? broken = (candidate.Layout is null ? null : _places.Try(planned))
            ?? TryLongerFaults(candidate, planned, seeds[0])
            ?? TryShorterFaults(candidate, planned, seeds[0])
            ?? TryLongerRun(candidate, planned)
            ?? TryMoreLoad(candidate, planned, seeds[0]);
        Caveat?[] caveats = [.. headlines.NewAnomalies().Select(Caveat.Refuted), broken, .. weakened];

        // The survey costs more than all other trials together.
        (Caveat? surveyed, Price[] surveyPrices) = Array.TrueForAll(caveats, one => one is null)
            ? _survey.Compare(planned)
            : (null, []);
        return new(
            candidate.Changes,
            [.. caveats.Append(surveyed).OfType<Caveat>()],
            [.. accepted, .. AddedCapacity(candidate), .. headlines.Prices(), .. surveyPrices],
            runs.CommandOf(candidate)
        )
        {
            IsLayout = candidate.Layout is not null,
            Description = candidate.Layout?.Description,
            AddsCapacity = candidate.AddsCapacity,
        };
    }

    private IEnumerable<Price> AddedCapacity(Candidate candidate)
    {
        if (candidate.Layout is { AddedNodes: > 0 and var added })
        {
            int nodes = TopologyBuilder.NodesOf(runs.Original.Scenario!.Options.Topology).Count();
            yield return new("nodes", $"{nodes}", $"{nodes + added}");
        }

        foreach (Edit edit in candidate.Edits.Where(one => one.RaisesCount))
        {
            yield return new(edit.Control.Label, edit.Control.InForce, edit.Value);
        }
    }

    /// <summary>Exposes a change that passes only because it now waits until the fault has ended.</summary>
    private Caveat? TryLongerFaults(Candidate candidate, PlannedRun planned, RunSummary passed)
    {
        SimDuration raised = candidate.Edits.Max(one => one.RaisedDuration);
        StretchedScenario stretched = new(planned);

        // Merely waiting longer than a fault can also be the reason why requests succeed.
        bool outlasts = stretched.FaultLengths.Any(length =>
            candidate.Edits.Any(one => one.Outlasts(length))
        );
        bool Applies(Claim claim) => DataClaims.IsAboutData(claim) || (outlasts && claim.LimitsHarm);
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
    private Caveat? TryShorterFaults(Candidate candidate, PlannedRun planned, RunSummary passed)
    {
        StretchedScenario stretched = new(planned);
        if (
            stretched.Ending.ToArray() is not [var first, ..] faults
            || !HasClaim(passed, DataClaims.IsAboutData)
        )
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
            DataClaims.IsAboutData,
            needsVerdict: false
        );
    }

    private bool HasClaim(RunSummary passed, Func<Claim, bool> applies) =>
        passed.Checks.Any(one => applies(one.Claim)) || runs.Original.Scenario!.Expectations.Count == 0;

    /// <summary>Exposes a TTL or an interval that passes only because the run ends before it does.</summary>
    private Caveat? TryLongerRun(Candidate candidate, PlannedRun planned)
    {
        SimDuration raised = candidate.Edits.Max(one => one.RaisedDuration);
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

    /// <summary>Exposes a capacity that just equals the load, whose queue grows too slowly for the run.</summary>
    private Caveat? TryMoreLoad(Candidate candidate, PlannedRun planned, RunSummary passed)
    {
        static bool Applies(Claim claim) => claim.LimitsHarm && !DataClaims.IsAboutData(claim);

        // A closed loop slows down instead of overloading the system.
        bool hasRate = planned.Scenario!.Workloads.Any(one => one.Rate is not null);
        if (!candidate.AddsCapacity || !hasRate || !passed.Checks.Any(one => Applies(one.Claim)))
        {
            return null;
        }

        Caveat? caveat = Try(
            planned,
            one => one.WithMoreLoad(),
            StretchedScenario.MoreLoadCondition,
            Applies
        );
        return caveat is { Kind: CaveatKind.Refuted } ? Caveat.NoMargin(caveat.Text) : caveat;
    }

    /// <summary>Runs a trial, and returns its caveat or null.</summary>
    /// <param name="needsVerdict">
    /// Whether a trial without a verdict is a caveat. It is not if the faults may be too short to hit anything.
    /// </param>
    private Caveat? Try(
        PlannedRun changed,
        Func<StretchedScenario, ScenarioDocument> stretch,
        string condition,
        Func<Claim, bool> applies,
        bool needsVerdict = true
    )
    {
        (RunSummary? result, string? problem) = runs.RunTrial(stretch(new(changed)), condition);
        problem ??= result!.FindMissingFault(runs.Written[0]);
        if (result is null || problem is not null)
        {
            return needsVerdict ? Caveat.Untested(condition, problem!) : null;
        }

        Lazy<RunSummary?> control = new(() =>
            runs.RunTrial(stretch(new(runs.Plan(Candidate.AsWritten))), condition).Value
        );
        bool IsBroken(ScoredCheck check) =>
            needsVerdict
                ? check.Result.Judgement != Judgement.Held
                : check.Result.Judgement == Judgement.Failed;

        // The change is not to blame for a check that the trial breaks in the design as written too.
        bool IsDueToTrial(ScoredCheck check) =>
            runs.Written[0].Passes(check.Result) && control.Value?.Passes(check.Result) == false;

        ScoredCheck? broken = result.Checks.FirstOrDefault(one =>
            applies(one.Claim) && IsBroken(one) && !IsDueToTrial(one)
        );
        return broken is null ? null : Caveat.Of(broken.Result, condition);
    }
}
