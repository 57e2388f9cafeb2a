using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Reports.Surveys;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Surveys;

/// <summary>The faults that a survey tries in one matrix cell.</summary>
/// <param name="Plan">The plan of the runs.</param>
/// <param name="Census">The replicas, or null for a skeleton or if the survey was stopped.</param>
/// <param name="Faults">The selected faults.</param>
internal sealed record SurveyTarget(
    SurveyPlan Plan,
    ReplicaCensus? Census,
    IReadOnlyList<SingleFault> Faults
);

/// <summary>Runs every single failure of a scenario and collects the results.</summary>
internal sealed class Surveyor(ILaboratory laboratory, ScenarioSource source, DerivedRuns runs)
{
    /// <summary>The usual number of runs of a plan. The true number is known only after its census.</summary>
    private const int TypicalRuns = 20;

    /// <summary>Whether each cell has several seeds, so that labels need the seed.</summary>
    public bool ShowsSeeds { get; init; }

    /// <summary>Whether the faults are only listed, so that no runs follow the census.</summary>
    public bool ListsOnly { get; init; }

    /// <summary>Whether the consistency models are checked, on which no outage or lost write depends.</summary>
    public bool ChecksHistories { get; init; } = true;

    /// <summary>Lists the selected faults of each plan.</summary>
    public IReadOnlyList<SurveyTarget> FindTargets(IReadOnlyList<SurveyPlan> plans, FaultFilter filter)
    {
        runs.Runner.ExpectMore(ListsOnly ? 0 : plans.Count * TypicalRuns);
        SurveyTarget[] targets = [.. plans.Select(TargetOf)];
        SingleFault[] all = [.. targets.SelectMany(target => target.Faults)];
        if (!runs.IsStopped)
        {
            filter.Check(all, targets.Any(target => target.Plan.IsSkeleton));
        }

        return
        [
            .. targets.Select(target =>
                target with
                {
                    Faults = [.. target.Faults.Where(fault => filter.Includes(fault, all))],
                }
            ),
        ];
    }

    /// <summary>Runs the baseline and the faults of each target.</summary>
    public SurveyReport Run(
        string scenario,
        IReadOnlyList<SurveyTarget> targets,
        IReadOnlyList<SurveyRule> rules
    )
    {
        runs.Runner.ExpectMore(targets.Sum(RunCountOf));
        FaultRuns results = new(runs, rules, ChecksHistories);
        results.Run(targets.Where(target => !target.Plan.IsSkeleton));
        SurveyVariant[] variants = [.. targets.Select(target => Survey(target, results, rules))];
        bool isComplete =
            !results.IsCutShort
            && variants.All(variant => variant.Rows.All(row => row.Status != RowStatus.NotRun));
        return new SurveyReport(scenario, variants, rules, isComplete ? null : runs.StopReason)
        {
            Assumptions =
            [
                .. targets
                    .SelectMany(target => Assumptions.OutcomesOf(target.Plan.Cell))
                    .DistinctBy(one => (one with { Workloads = [] }, string.Join('\n', one.Workloads))),
            ],
        };
    }

    /// <summary>Returns the number of runs that a target needs.</summary>
    public static int RunCountOf(SurveyTarget target) =>
        target.Plan.IsSkeleton
            ? 0
            : FaultRuns.FaultsOf(target).Length * (target.Plan.AlternativeSets.Count + 1)
                + (DependencyUse.NeedsIdleRun(target.Plan.Cell) ? 1 : 0);

    /// <summary>Lists all faults of a plan.</summary>
    public SurveyTarget TargetOf(SurveyPlan plan)
    {
        if (plan.IsSkeleton)
        {
            return new(
                plan,
                null,
                FaultAliases.Add(
                    plan.Cell,
                    [.. plan.Cell.Components.Select(component => SingleFault.Down(component.Name))]
                )
            );
        }

        ReplicaCensus? census = runs.IsStopped
            ? null
            : plan.TakeCensus(laboratory, source, runs.Runner, isAll: ListsOnly);
        return new(
            plan,
            census,
            census is null ? [] : SingleFault.AllOf(plan.Cell, census, plan.Settings.AddedTime)
        );
    }

    private SurveyVariant Survey(SurveyTarget target, FaultRuns results, IReadOnlyList<SurveyRule> rules)
    {
        SurveyPlan plan = target.Plan;
        SurveyRows rows = RowsOf(plan, rules);
        SurveyVariant variant = new(
            plan.Original.Cell,
            plan.Original.Seed,
            plan.Schedule.Start,
            plan.Schedule.Window,
            ColumnsOf(plan.Cell),
            []
        )
        {
            ShowsSeed = ShowsSeeds,
        };
        if (plan.IsSkeleton)
        {
            IReadOnlyList<SurveyRow> paths = rows.OfSkeleton(target.Faults);
            return variant with
            {
                Rows = paths,
                IsSkeleton = true,
                Notes = [.. SurveyNotes.SkeletonLegendOf(paths)],
            };
        }

        FaultMeasurement? idle = DependencyUse.NeedsIdleRun(plan.Cell) ? RunIdle(plan, variant.Label) : null;
        SingleFault[] faults = [SingleFault.None, .. target.Faults];
        FaultMeasurement? baseline = results.Of(plan, SingleFault.None)[0].Value;
        IReadOnlyList<SurveyRow> ranked = rows.Of(
            faults,
            [.. faults.Select(fault => results.Of(plan, fault))],
            idle
        );
        return variant with
        {
            Rows = ranked,
            Notes = target.Census is { } census
                ?
                [
                    .. SurveyNotes.LegendOf(ranked),
                    .. SurveyNotes.CaveatsOf(plan, census, baseline),
                    .. SurveyNotes.DifferencesIn(
                        faults.Select(fault => (fault, results.Of(plan, fault)[0].Value))
                    ),
                ]
                : [],
        };
    }

    private SurveyRows RowsOf(SurveyPlan plan, IReadOnlyList<SurveyRule> rules)
    {
        string[] arguments = RepeatCommand.ArgumentsFor(
            laboratory,
            source,
            plan.Original.Cell,
            plan.Original.Seed
        );
        return new(plan, rules, (fault, times) =>
            RepeatCommand.Of(
                source,
                [
                    "--fault",
                    times.Start == plan.Settings.Start ? fault.Id : fault.PinnedId,
                    .. arguments,
                    .. times.Arguments(),
                ]
            )
        );
    }

    private FaultMeasurement? RunIdle(SurveyPlan plan, string label) =>
        runs.Run(
            [
                new DerivedRun(
                    plan.Original,
                    DependencyUse.IdleScenario(plan).Without(Assumptions.Key),
                    $"idle {label}".TrimEnd()
                ),
            ],
            (_, result) => FaultMeasurement.Of(result, plan.Cell, plan.Schedule, SingleFault.None)
        )[0].Value;

    /// <summary>Heads each column with the route of its endpoint, unless several workloads share the route.</summary>
    private static SurveyColumn[] ColumnsOf(ScenarioCell cell)
    {
        SurveyColumn[] columns =
        [
            .. cell.Workloads.Select(one => new SurveyColumn(
                one.Name,
                WorkloadReach.RouteOf(cell, one) ?? one.Name
            )),
        ];
        return
        [
            .. columns.Select(column =>
                columns.Count(other => other.Heading == column.Heading) > 1
                    ? column with
                    {
                        Heading = column.Name,
                    }
                    : column
            ),
        ];
    }
}
