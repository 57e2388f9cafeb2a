using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Events;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;

namespace Simulation.KnownAnswers.Measuring;

/// <summary>Shortcuts for reading a run and for scheduling actions in it.</summary>
internal static class LabRunExtensions
{
    /// <summary>
    /// Returns the producer and consumer operations with this function, in invocation order.
    /// </summary>
    public static IEnumerable<Operation> OperationsOf(this LabRun run, string function) =>
        run.Records[0]
            .Whole.Operations.Where(operation =>
                string.Equals(operation.Function, function, StringComparison.Ordinal)
            );

    /// <summary>Returns a component's gauge.</summary>
    public static LevelSeries FindLevelSeries(this LabRun run, string component, string metric) =>
        run
            .Series.OfType<LevelSeries>()
            .Single(series =>
                series.Identity.ToString().StartsWith($"{component}.{metric}", StringComparison.Ordinal)
            );

    /// <summary>Schedules an action.</summary>
    public static void At(this World world, SimTime time, Action action) =>
        world.Loop.At(time, new ScheduledAction(action));

    private sealed class ScheduledAction(Action action) : SimEvent
    {
        public override void Fire(object? message, object? sender, long tag) => action();
    }
}
