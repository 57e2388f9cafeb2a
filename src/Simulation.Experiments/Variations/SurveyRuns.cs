using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Experiments.Surveys;
using Simulation.Kernel.Time;
using Simulation.Language.Yaml;
using Simulation.Measurement.Expressions;
using Simulation.Reports.Variations;
using Simulation.Results.Running;
using Simulation.Scenarios.Evidence;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Variations;

/// <summary>The result of one row of a survey.</summary>
/// <param name="Checks">The verdicts on consistency models, script checks and limits on staleness.</param>
internal sealed record SurveyedFault(FaultMeasurement Measurement, IReadOnlyList<CheckResult> Checks)
{
    public bool AreAllLossesKnown =>
        Measurement.Workloads.All(one => one.AreAllLossesKnown)
        && Measurement.LostWork is not { IsComplete: false };

    public int LostCount =>
        Measurement.Workloads.Sum(one => one.LostWrites ?? 0) + (Measurement.LostWork?.Count ?? 0);

    public bool NeverRecovers => Measurement.Workloads.Any(one => one.Recovery is { IsComplete: false });

    public double ErrorRatio => Measurement.Workloads.Select(one => one.ErrorRatio).DefaultIfEmpty().Max();

    public bool Has(CheckResult check, Judgement judgement) =>
        Checks.Any(one => one.IsSameCheckAs(check) && one.Judgement == judgement);
}

/// <summary>Runs the rows of one design's survey on demand, each at most once for a seed.</summary>
internal sealed class SurveyRuns
{
    private static readonly SimDuration CutLength = 2.Seconds;

    private readonly (SingleFault Row, SingleFault Cut, SingleFault Lost)[] _sequences = [];
    private readonly DesignRuns _runs;
    private readonly SurveyPlan _plan;
    private readonly Dictionary<string, DerivedOutcome<SurveyedFault>> _outcomeByKeys = new(
        StringComparer.Ordinal
    );

    /// <summary>Finds the replicas, from which the faults follow.</summary>
    public SurveyRuns(DesignRuns runs, PlannedRun planned)
    {
        (_runs, _plan) = (runs, new SurveyPlan(planned, SurveySettings.Default));
        (PlannedRun? healthy, string? problem) = Load(SingleFault.None);
        (ReplicaCensus? census, Problem) = healthy is null
            ? new(null, problem)
            : runs.TakeCensus(SimTime.Zero + _plan.Schedule.Start, healthy)[0];
        SingleFault[] singles = census is null
            ? []
            : [SingleFault.None, .. SingleFault.AllOf(_plan.Cell, census, _plan.Settings.AddedTime)];

        // Replication is too fast for a loss alone to show that one place acknowledges writes by itself.
        _sequences =
        [
            .. from lost in singles
            where lost.IsPermanent
            from cut in singles
            where
                cut.Failure is { Mode: PlaceFailure.CutOff } failure
                && failure with { Mode = PlaceFailure.Lost } == lost.Failure
            select (
                new SingleFault(
                    $"{cut.Id}+lost",
                    $"{cut.Description} for {CutLength}, and then lost",
                    cut.Keys + lost.Keys
                ),
                cut,
                lost
            ),
        ];
        Faults = [.. singles, .. _sequences.Select(one => one.Row)];
    }

    /// <summary>Why the design cannot be surveyed, or null.</summary>
    public string? Problem { get; }

    /// <summary>The baseline, the single failures, and the loss of each place while it is cut off.</summary>
    public IReadOnlyList<SingleFault> Faults { get; }

    private IEnumerable<PlannedExpectation> StalenessLimits =>
        from one in _plan.Cell.Expectations
        where one is { After: null, During: null or During.WhileFault }
        where
            Claims.Of(one.Expectation)
                is { MeasuresStaleness: true, LimitsHarm: true }
                    and ({ IsDuration: true } or { Limit: < 1 })
        select one;

    /// <summary>Returns the result of a fault, with its recovery relative to the baseline.</summary>
    public DerivedOutcome<SurveyedFault> OutcomeOf(SingleFault fault)
    {
        Run([SingleFault.None, fault]);
        DerivedOutcome<SurveyedFault> outcome = _outcomeByKeys[fault.Keys];
        return (outcome.Value, _outcomeByKeys[SingleFault.None.Keys].Value) is ({ } row, { } healthy)
            ? new(row with { Measurement = row.Measurement.RelativeTo(healthy.Measurement) }, null)
            : outcome;
    }

    /// <summary>Runs the faults that have not run yet, in parallel.</summary>
    public void Run(IEnumerable<SingleFault> faults)
    {
        List<(SingleFault Fault, PlannedRun Run)> valid = [];
        foreach (SingleFault fault in faults.Where(one => !_outcomeByKeys.ContainsKey(one.Keys)))
        {
            (PlannedRun? run, string? problem) = Load(fault);
            _outcomeByKeys[fault.Keys] = new(null, problem);
            if (run is not null)
            {
                valid.Add((fault, run));
            }
        }

        foreach (
            (int index, DerivedOutcome<SurveyedFault> outcome) in _runs
                .Trials.Run(valid.ConvertAll(one => one.Run), (index, run) =>
                    Measure(run, valid[index].Fault)
                )
                .Index()
        )
        {
            _outcomeByKeys[valid[index].Fault.Keys] = outcome;
        }
    }

    private SurveyedFault Measure(RunResult run, SingleFault fault)
    {
        IEnumerable<ExpectationOutcome> checks = run
            .Expectations.Where(one =>
                one.Claim.MeasuresStaleness
                || (one.Claim.Limit is 1 && ScriptChecks.Includes(_plan.Cell, one.Claim))
            )
            .Concat(run.Models.Where(_plan.Cell.Requires).Select(one => one.Check));
        return new(
            FaultMeasurement.Of(run, _plan.Cell, _plan.Schedule, fault),
            [
                .. from check in checks
                where !check.IsWarning
                select CheckResult.Of(check) with
                {
                    Id = SourceOf(check),
                },
            ]
        );
    }

    /// <summary>Returns the limit on staleness behind a row's check, or null. The limits are listed first.</summary>
    private ExpectationId? SourceOf(ExpectationOutcome check) =>
        check.Id is { } id ? StalenessLimits.ElementAtOrDefault(id.Index)?.Id : null;

    private ScenarioDocument ScenarioOf(SingleFault fault)
    {
        SimDuration start = _plan.Schedule.Start;
        return Array.Find(_sequences, one => one.Row == fault) is (not null, var cut, var lost)
            ? _plan.ScenarioFor(
                [(cut, start, start + (CutLength * 2)), (lost, start + CutLength, null)],
                _plan.Schedule.RecoveryPeriodOf(fault).End
            )
            : _plan.ScenarioFor(fault, null);
    }

    /// <summary>Loads a row with the scenario's limits on staleness, which a survey otherwise leaves out.</summary>
    private DerivedOutcome<PlannedRun> Load(SingleFault fault)
    {
        ScenarioDocument scenario = ScenarioOf(fault).Without(Assumptions.Key);
        var kept = (YamlList)scenario.Find("expect")!;
        IEnumerable<YamlNode> limits = StalenessLimits.Select(one =>
            StretchedScenario.EntryOf(one, window: null)
        );
        return _runs.Plan(
            scenario.With("expect", kept with { Items = [.. limits, .. kept.Items] }),
            fault.Id
        );
    }
}
