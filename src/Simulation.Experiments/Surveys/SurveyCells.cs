using Simulation.Components.Workloads;
using Simulation.Language.Format;
using Simulation.Reports.Surveys;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Surveys;

/// <summary>Combines the runs of one fault into cells, and marks those that depend on assumptions.</summary>
internal sealed class SurveyCells(SurveyPlan plan)
{
    private AssumptionOptions[][] AssumptionsByWorkload =>
        field ??= [
            .. plan.Cell.Workloads.Select(workload =>
                plan.Cell.Options.Assumptions.Where(one => Assumptions.Affects(one, plan.Cell, workload.Name))
                    .ToArray()
            ),
        ];

    /// <summary>The components that each workload reaches, and the clusters that contain them.</summary>
    private HashSet<string>[] Reach =>
        field ??= [
            .. plan.Cell.Workloads.Select(workload =>
                WorkloadReach
                    .Of(plan.Cell, workload)
                    .SelectMany(one =>
                        new[] { one.Component, ComponentGraph.RootOf(plan.Cell.Components, one.Component) }
                    )
                    .ToHashSet(StringComparer.Ordinal)
            ),
        ];

    private readonly ILookup<string, AssumptionOptions> _missingDependencies = Assumptions
        .OfIncompleteApplications(plan.Cell)
        .ToLookup(one => one.Component, one => one.Assumption, StringComparer.Ordinal);

    /// <summary>Returns cells without numbers, for a row that has no usable run.</summary>
    public IReadOnlyList<SurveyCell> Unknown() =>
        [.. plan.Cell.Workloads.Select(workload => new SurveyCell(workload.Name, [], Certainty.Unknown))];

    /// <summary>Returns cells that show only whether each workload depends on the failed component.</summary>
    public IReadOnlyList<SurveyCell> OfSkeleton(SingleFault fault) =>
        Array.Exists(Reach, reached => reached.Contains(fault.Component!))
            ?
            [
                .. plan.Cell.Workloads.Zip(Reach, (workload, reached) =>
                    new SurveyCell(
                        workload.Name,
                        [],
                        reached.Contains(fault.Component!) ? Certainty.MayAffect : Certainty.NoKnownPath
                    )
                ),
            ]
            : Unknown();

    /// <summary>Returns the cells of a fault.</summary>
    /// <param name="runs">The run as written, followed by one for each of the plan's sets of alternatives.</param>
    public IReadOnlyList<SurveyCell> Of(
        SingleFault fault,
        IReadOnlyList<FaultMeasurement> runs,
        FaultMeasurement baseline
    ) =>
        [
            .. plan.Cell.Workloads.Select(
                (_, index) =>
                    CellOf(
                        fault,
                        index,
                        [.. runs.Select(run => run.Workloads[index])],
                        baseline.Workloads[index],
                        runs
                    )
            ),
        ];

    private SurveyCell CellOf(
        SingleFault fault,
        int index,
        WorkloadEffect[] effects,
        WorkloadEffect healthy,
        IReadOnlyList<FaultMeasurement> runs
    )
    {
        WorkloadOptions workload = plan.Cell.Workloads[index];
        ILookup<AssumptionMark, AssumptionOptions> marked = AssumptionsByWorkload[index]
            .Concat(_missingDependencies[fault.Component ?? ""])
            .ToLookup(one => one.Marks);
        bool isBrokenAnyway =
            fault != SingleFault.None
            && healthy.Failed == healthy.Requests
            && WorkloadReach.RequestsPage(plan.Cell, workload);
        if (
            marked.Contains(AssumptionMark.Unknown)
            || (!workload.IsJob() && (effects[0].Requests == 0 || isBrokenAnyway))
        )
        {
            return new SurveyCell(workload.Name, [], Certainty.Unknown)
            {
                Assumptions = IdsOf(marked[AssumptionMark.Unknown]),
            };
        }

        // A bound says nothing new once every request fails.
        AssumptionOptions[] pools =
        [
            .. marked[AssumptionMark.LowerBound]
                .Where(pool =>
                    fault.MakesCallersWait
                    && effects.Any(one => one.Failed < one.Requests)
                    && fault.Injected.Any(one => WaitsFor(pool, one))
                ),
            .. fault
                .Injected.SelectMany(FallbacksOf)
                .Where(_ => effects.Any(one => one.Failed < one.Requests)),
        ];
        Certainty certainty =
            marked.Contains(AssumptionMark.Suspect) ? Certainty.Suspect
            : pools.Length > 0 || runs[0].HiddenFor is not null ? Certainty.LowerBound
            : Certainty.Measured;
        return new SurveyCell(workload.Name, effects, certainty)
        {
            IsOfJob = workload.IsJob(),
            EndsWithFewerMembers = plan.FewerMembers.Alternatives.Length > 0,
            HasUnknownLosses =
                marked.Contains(AssumptionMark.UnknownLosses)
                || marked[AssumptionMark.Ephemeral].Any(one => IsStopped(one, runs)),
            Assumptions = IdsOf([
                .. marked[AssumptionMark.Suspect],
                .. pools,
                .. Deciding(fault, index, effects),
                .. DecidingMembers(index, effects),
            ]),
        };
    }

    private bool IsStopped(AssumptionOptions store, IEnumerable<FaultMeasurement> runs) =>
        runs.SelectMany(run => run.StoppedComponents)
            .Contains(Assumptions.ComponentOf(store, plan.Cell), StringComparer.Ordinal);

    /// <summary>Returns the unknown fallbacks that a fault can start. Their load may hurt any workload.</summary>
    private IEnumerable<AssumptionOptions> FallbacksOf(SingleFault fault) =>
        plan.Cell.Options.Assumptions.Where(one =>
            one.Marks == AssumptionMark.Fallback
            && fault != SingleFault.None
            && (fault.Component is null || fault.Component == Assumptions.ComponentOf(one, plan.Cell))
        );

    /// <summary>Returns whether the workers of an assumed pool can be occupied by the failed component.</summary>
    private bool WaitsFor(AssumptionOptions pool, SingleFault fault) =>
        fault.Component is null
        || Assumptions.ComponentOf(pool, plan.Cell) is not { } owner
        || ComponentGraph
            .ReachableFrom(plan.Cell.Components, owner)
            .Contains(fault.Component, StringComparer.Ordinal);

    /// <summary>Returns the assumptions whose alternatives changed the results of a workload.</summary>
    private IEnumerable<AssumptionOptions> Deciding(SingleFault fault, int index, WorkloadEffect[] effects)
    {
        AlternativeEffect[] differing =
        [
            .. plan.BoundingSets.Where((_, set) => Differ(effects[0], effects[set + 1])),
        ];
        AssumptionOptions[] applied =
        [
            .. differing.SelectMany(plan.AlternativesIn).Where(one => CanMatter(one, fault)),
        ];

        // A workload also depends on the assumptions of other workloads with which it shares a pool.
        AssumptionOptions[] own = [.. applied.Intersect(AssumptionsByWorkload[index])];
        AssumptionOptions[] candidates = own.Length > 0 ? own : applied;

        // If the two-sided alternatives were also in a set that changed nothing, the others made the difference.
        AssumptionOptions[] oneSided =
        [
            .. candidates.Where(one => one.AlternativeIs != AlternativeEffect.Either),
        ];
        return differing.Length < plan.BoundingSets.Count && !fault.MakesCallersWait && oneSided.Length > 0
            ? oneSided
            : candidates;
    }

    /// <summary>Returns the assumed members if the run with fewer of them differs from all others.</summary>
    private AssumptionOptions[] DecidingMembers(int index, WorkloadEffect[] effects)
    {
        AssumptionOptions[] all = plan.FewerMembers.Alternatives;
        if (all.Length == 0 || !effects[..^1].All(other => Differ(other, effects[^1])))
        {
            return [];
        }

        return all.Intersect(AssumptionsByWorkload[index]).ToArray() is [_, ..] own ? own : all;
    }

    /// <summary>A location matters only if a place fails, and a failover only if its store may fail.</summary>
    private bool CanMatter(AssumptionOptions assumption, SingleFault fault) =>
        fault.Place is not null
        || (
            assumption.Alternative is not null
            && (
                assumption.Path!.Split('.') is not [.., "election-timeout" or "by-hand" or "flush"]
                || fault.Injected.Any(one => one.Component == Assumptions.ComponentOf(assumption, plan.Cell))
            )
        );

    private static bool Differ(WorkloadEffect one, WorkloadEffect other) =>
        SurveyCell.ErrorsDiffer(one, other)
        || SurveyCell.LatenciesDiffer(one, other)
        || one.LostWrites != other.LostWrites
        || one.Outage?.State != other.Outage?.State
        || one.AreAllLossesKnown != other.AreAllLossesKnown
        || SurveyCell.RecoveriesDiffer(one.Recovery, other.Recovery)
        || one.Violated.Count != other.Violated.Count;

    private static string[] IdsOf(IEnumerable<AssumptionOptions> assumptions) =>
        [
            .. assumptions
                .Select(one => one.Id)
                .Distinct(StringComparer.Ordinal)
                .OrderBy(id => id[0])
                .ThenBy(id => id.Length)
                .ThenBy(id => id, StringComparer.Ordinal),
        ];
}
