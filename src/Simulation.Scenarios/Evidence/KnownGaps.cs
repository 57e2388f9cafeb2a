using Simulation.Components.Products;
using Simulation.Kernel;
using Simulation.Kernel.Time;
using Simulation.Language.Products;
using Simulation.Language.Yaml;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Evidence;

/// <summary>Finds the conditions of the models that a simulated run met.</summary>
internal sealed class KnownGaps(ScenarioCell cell, RunFacts facts)
{
    /// <summary>One doubt for each gap.</summary>
    public IReadOnlyList<MetricDoubt> Doubts =>
        [
            .. from one in Met
            where one.Condition.Id is null
            select new MetGap(cell, one.Component, one.Condition, one.Run).DoubtFrom(one.Time),
        ];

    /// <summary>The true statements about the design.</summary>
    public IEnumerable<RunWarning> Warnings =>
        from one in Met
        where one.Condition is { Id: not null, Phrase: null }
        select new RunWarning(one.Condition.Id!, one.Condition.Reason, one.Condition.Remedy + ".");

    /// <summary>What the run assumed about the user's setup.</summary>
    public IEnumerable<AssumptionOutcome> Assumptions =>
        from one in Met
        let condition = one.Condition
        where condition.Phrase is not null
        select new AssumptionOutcome(
            condition.Id!,
            $"{condition.Reason} {condition.Remedy}.",
            null,
            null,
            null,
            "none",
            []
        )
        {
            Phrase = condition.Phrase,
        };

    private MetCondition[] Met =>
        field ??= facts.World == RunResult.SimulatedWorld ? [.. cell.Components.SelectMany(Find)] : [];

    private IEnumerable<MetCondition> Find(PlannedComponent component)
    {
        var keys = (cell.Written?["components"] as YamlMap)?[component.Name] as YamlMap;
        NamedProduct? product = keys is null ? null : NamedProduct.Of(keys, cell.Kinds);
        IEnumerable<ModelGap> listed = product?.Model is { } model
            ? model.Assumptions.Concat(model.LeftOut)
            : [];
        IEnumerable<GapCondition> conditions = listed
            .SelectMany(gap => gap.Conditions)
            .Concat(keys is null ? [] : component.Kind.Gaps)
            .Concat(facts.Gaps.Where(one => one.Component == component.Name).Select(one => one.Gap));
        ComponentRun? run = null;
        foreach (GapCondition condition in conditions)
        {
            run ??= ComponentRuns.Of(cell, facts, component, product?.ValuesOf(keys!));
            if (condition.MetAt(run) is { } time)
            {
                yield return new(component.Name, condition, run, time);
            }
        }
    }

    private sealed record MetCondition(
        string Component,
        GapCondition Condition,
        ComponentRun Run,
        SimTime Time
    );
}
