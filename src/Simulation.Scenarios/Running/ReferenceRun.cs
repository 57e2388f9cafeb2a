using System.Collections.ObjectModel;
using Simulation.Components;
using Simulation.Kernel;
using Simulation.Kernel.Events;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Running;

/// <summary>A fault-free run of the same cell, with which the final states of components are compared.</summary>
internal static class ReferenceRun
{
    /// <summary>Returns each component's final state. Runs only if an expectation needs the differences.</summary>
    public static IReadOnlyDictionary<string, EndState> Of(ScenarioCell cell, RunOptions options)
    {
        if (
            !cell.Measured.Any(one =>
                one.Expectation is Expectation.Compare compare && IsCompared(compare.Metric.Metric)
            )
        )
        {
            return ReadOnlyDictionary<string, EndState>.Empty;
        }

        var referenceOptions = new RunOptions
        {
            IsCancelled = options.IsCancelled,
            Until = LastInstantOf(cell),
        };
        using var live = new LiveRun(cell with { Faults = [], Stops = [] }, referenceOptions);
        live.Run(referenceOptions);
        return live
            .Components.Where(one => one.EndState is not null)
            .ToDictionary(one => one.Name, one => one.EndState!());
    }

    /// <summary>
    /// Schedules the comparison for the run's last instant. A run that stops early records no differences.
    /// </summary>
    public static void Compare(
        ScenarioCell cell,
        LiveRun live,
        IReadOnlyDictionary<string, EndState> references
    )
    {
        foreach (Component component in live.Components)
        {
            if (references.TryGetValue(component.Name, out EndState? reference))
            {
                live.World.Loop.After(
                    LastInstantOf(cell) - live.World.Loop.Now,
                    new ComparisonDue(live.World, component, reference)
                );
            }
        }
    }

    private static bool IsCompared(string metric) =>
        metric.AsSpan(metric.LastIndexOf('.') + 1) is EndState.Differences or EndState.Differing;

    private static SimTime LastInstantOf(ScenarioCell cell) => new(cell.End.Nanoseconds - 1);

    private sealed class ComparisonDue(World world, Component component, EndState reference) : SimEvent
    {
        public override void Fire(object? message, object? sender, long tag)
        {
            string[] differences = [.. component.EndState!().DifferencesFrom(reference)];
            world.Metrics.Levels(component.Name, EndState.Differences).Set(differences.Length);
            foreach (string difference in differences)
            {
                world.Metrics.Counts(component.Name, EndState.Differing, (EndState.Label, difference)).Add();
            }
        }
    }
}
