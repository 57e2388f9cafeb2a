using Simulation.Experiments.Runs;
using Simulation.Language.Format;
using Simulation.Reports.Surveys;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Surveys;

/// <summary>Runs the faults of all targets until their results have settled. The targets share each batch.</summary>
/// <param name="checksHistories">Whether the first run of each fault checks the consistency models.</param>
internal sealed class FaultRuns(DerivedRuns runs, IReadOnlyList<SurveyRule> rules, bool checksHistories)
{
    private readonly Dictionary<Key, DerivedOutcome<FaultMeasurement>> _outcomes = [];

    /// <summary>Whether a stop kept some result from settling.</summary>
    public bool IsCutShort { get; private set; }

    /// <summary>Returns the faults to run, after the baseline. Faults with the same keys share their runs.</summary>
    public static SingleFault[] FaultsOf(SurveyTarget target) =>
        [SingleFault.None, .. target.Faults.DistinctBy(fault => fault.Keys, StringComparer.Ordinal)];

    /// <summary>Returns a fault's results as written and with each set of alternatives.</summary>
    public DerivedOutcome<FaultMeasurement>[] Of(SurveyPlan plan, SingleFault fault) =>
        [.. SetsOf(plan).Select(set => _outcomes[new(plan, fault.Keys, set)])];

    public void Run(IEnumerable<SurveyTarget> targets)
    {
        (SurveyTarget Target, Trial Trial)[] first =
        [
            .. from target in targets
            from fault in FaultsOf(target)
            from set in SetsOf(target.Plan)
            select (target, new Trial(target.Plan, fault, set, target.Plan.Schedule)),
        ];
        foreach (var ((_, trial), outcome) in first.Zip(Measure([.. first.Select(one => one.Trial)])))
        {
            _outcomes[trial.Key] = outcome;
        }

        SettlingTrial[] settling =
        [
            .. from one in first
            let seen = Relative(one.Trial.Plan, _outcomes[one.Trial.Key].Value)
            where seen is not null
            select new SettlingTrial(one.Target, one.Trial.Fault, one.Trial.Set, seen),
        ];
        var designs = settling.ToLookup(one => (one.Plan, one.Set));
        Array.ForEach(settling, one => one.Siblings = designs[(one.Plan, one.Set)]);
        Settle(settling);
        foreach (SettlingTrial one in settling)
        {
            _outcomes[new(one.Plan, one.Fault.Keys, one.Set)] = new(one.Result(), null);
        }
    }

    private static AlternativeEffect?[] SetsOf(SurveyPlan plan) =>
        [null, .. plan.AlternativeSets.Cast<AlternativeEffect?>()];

    private void Settle(SettlingTrial[] all)
    {
        while (true)
        {
            (SettlingTrial Owner, Trial Trial)[] open =
            [
                .. from one in all
                let times = one.Next()
                where times is not null
                select (one, new Trial(one.Plan, one.Fault, one.Set, times)),
            ];
            if (open is [])
            {
                return;
            }

            runs.Runner.ExpectMore(open.Length);
            foreach (var ((owner, trial), outcome) in open.Zip(Measure([.. open.Select(one => one.Trial)])))
            {
                IsCutShort |= outcome is { Value: null, Problem: null };
                owner.Record(trial.Times, Relative(trial.Plan, outcome.Value));
            }
        }
    }

    /// <summary>A repeated run is compared with the first baseline too.</summary>
    private FaultMeasurement? Relative(SurveyPlan plan, FaultMeasurement? seen) =>
        _outcomes[new(plan, SingleFault.None.Keys, null)].Value is { } baseline
            ? seen?.RelativeTo(baseline)
            : null;

    private IReadOnlyList<DerivedOutcome<FaultMeasurement>> Measure(Trial[] batch) =>
        runs.Run(Array.ConvertAll(batch, Derive), (index, result) =>
            FaultMeasurement.Of(result, batch[index].Plan.Cell, batch[index].Times, batch[index].Fault)
        );

    private DerivedRun Derive(Trial trial)
    {
        (SurveyPlan plan, SingleFault fault, AlternativeEffect? set, SurveySchedule times) = trial;
        ScenarioDocument scenario = plan.ScenarioFor(fault, set, times).Without(Assumptions.Key);
        return new(
            plan.Original,
            checksHistories && times == plan.Schedule ? scenario : scenario.Without("check"),
            $"{fault.Id} {plan.Original.Label}"
        )
        {
            Metrics = SurveyRuleReader.RequestsFor(rules, plan.Cell, times),
        };
    }

    private sealed record Key(SurveyPlan Plan, string FaultKeys, AlternativeEffect? Set);

    private sealed record Trial(
        SurveyPlan Plan,
        SingleFault Fault,
        AlternativeEffect? Set,
        SurveySchedule Times
    )
    {
        public Key Key => new(Plan, Fault.Keys, Set);
    }
}
