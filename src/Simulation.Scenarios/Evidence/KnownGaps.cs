using Simulation.Checkers;
using Simulation.Components.Products;
using Simulation.Scenarios.Facts;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Products;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Yaml;

namespace Simulation.Scenarios.Evidence;

/// <summary>Reports the known gaps of the models that a simulated run met.</summary>
internal static class KnownGaps
{
    /// <summary>Adds a note for each gap, and makes the passes that it bears on unknown. Failures stay.</summary>
    public static RunResult Apply(ScenarioCell cell, RunFacts facts, RunResult result) =>
        result.IsRepeatable
            ? Find(cell, facts).Aggregate(result, (run, gap) => Apply(cell, gap, run))
            : result;

    /// <summary>Returns the metrics that the gaps put in doubt, for a run that is not checked.</summary>
    public static IEnumerable<MetricDoubt> DoubtsIn(ScenarioCell cell, RunFacts facts) =>
        Find(cell, facts).Select(gap => gap.Doubt);

    private static IEnumerable<MetGap> Find(ScenarioCell cell, RunFacts facts)
    {
        foreach (PlannedComponent component in cell.Components)
        {
            if ((cell.Written?["components"] as YamlMap)?[component.Name] is not YamlMap keys)
            {
                continue;
            }

            NamedProduct? product = NamedProduct.Of(keys, cell.Kinds);
            IEnumerable<ModelGap> listed = product?.Model is { } model
                ? model.Assumptions.Concat(model.LeftOut)
                : [];
            ComponentRun? run = null;
            foreach (
                GapCondition condition in listed.SelectMany(gap => gap.Conditions).Concat(component.Kind.Gaps)
            )
            {
                run ??= ComponentRuns.Of(cell, facts, component, product?.ValuesOf(keys));
                if (condition.MetAt(run) is { } time)
                {
                    yield return new(cell, component.Name, condition, time)
                    {
                        SparedWorkloads = condition.Spares is { } spares
                            ?
                            [
                                .. run
                                    .Workloads.Where(one => spares(run, one))
                                    .Select(one => one.Name)
                                    .OfType<string>(),
                            ]
                            : [],
                    };
                }
            }
        }
    }

    private static RunResult Apply(ScenarioCell cell, MetGap gap, RunResult run) =>
        run with
        {
            Notes = [.. run.Notes, gap.Note],
            MetricDoubts = [.. run.MetricDoubts, gap.Doubt],
            Expectations =
            [
                .. run.Expectations.Select(
                    (one, index) =>
                        one.Judgement == Judgement.Held
                        && gap.BearsOn(one, cell.Expectations.ElementAtOrDefault(index)?.Expectation)
                            ? one with
                            {
                                Judgement = Judgement.Unknown,
                                Because = gap.Because,
                                HeldOnlyInModel = true,
                            }
                            : one
                ),
            ],
            Models =
            [
                .. run.Models.Select(one =>
                    one.Judgement == Judgement.Held && gap.BearsOnModel(one.Workload, one.Model)
                        ? one with
                        {
                            Judgement = Judgement.Unknown,
                            Because = gap.Because,
                            IsWarning = one.IsWarning || !cell.Requires(one),
                        }
                        : one
                ),
            ],
            Workloads =
            [
                .. run.Workloads.Select(one =>
                    one.ObservedModels.Names.Any(name =>
                        ConsistencyModels.Find(name) is not null && gap.BearsOnModel(one.Name, name)
                    )
                        ? one with
                        {
                            ObservedModels = ObservedModels.Unknown,
                        }
                        : one
                ),
            ],
        };
}
