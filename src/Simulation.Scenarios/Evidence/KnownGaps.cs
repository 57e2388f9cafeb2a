using Simulation.Components.Products;
using Simulation.Language.Products;
using Simulation.Language.Yaml;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Evidence;

/// <summary>Finds the known gaps of the models that a simulated run met.</summary>
internal static class KnownGaps
{
    /// <summary>Returns one doubt for each gap.</summary>
    public static IEnumerable<MetricDoubt> DoubtsIn(ScenarioCell cell, RunFacts facts)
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
                    yield return new MetGap(cell, component.Name, condition, run).DoubtFrom(time);
                }
            }
        }
    }
}
