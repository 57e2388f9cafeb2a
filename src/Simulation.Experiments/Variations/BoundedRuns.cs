using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Kernel;
using Simulation.Kernel.Events;
using Simulation.Reports;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Variations;

/// <summary>Executes runs that the user did not write, so that none of them can end or stall the search.</summary>
/// <param name="eventsMax">The budget of one run. Unlike a time limit, it gives the same result everywhere.</param>
internal sealed class BoundedRuns(BatchRunner runner, long eventsMax)
{
    public long EventsMax => eventsMax;

    /// <summary>Returns the measurement of each run, or why it has none.</summary>
    /// <param name="configure">Returns the options of a run, given those for a verdict without a report.</param>
    /// <param name="failuresMax">The number of certain failures that ends a run, or null to complete all runs.</param>
    /// <exception cref="OperationCanceledException">The command was stopped.</exception>
    public DerivedOutcome<T>[] Run<T>(
        IReadOnlyList<PlannedRun> runs,
        Func<int, RunResult, T> measure,
        Func<int, RunWishes, RunWishes>? configure = null,
        int? failuresMax = null
    )
        where T : class
    {
        DerivedOutcome<T>? Execute(int index, RunWishes given)
        {
            World? world = null;
            bool isCut = false;
            bool IsCut() => isCut |= world?.Loop.EventCount > eventsMax;
            List<CertainFailure> failures = [];
            RunWishes options = given with
            {
                RecordsCauses = false,
                OnWorldCreated = created => world = created,
                OnCertainFailure = failuresMax is null ? null : failures.Add,
                IsCancelled = () => IsCut() || failures.Count >= failuresMax || given.IsCancelled!(),
            };
            try
            {
                RunResult? result = runs[index].Run(configure?.Invoke(index, options) ?? options);
                return IsCut() ? new(null, $"cut off after {Figures.Count(eventsMax)} events")
                    : failures.Count >= failuresMax ? new(null, null) { EndedBy = failures[0] }
                    : result is null ? null
                    : new(measure(index, result), null);
            }
            catch (Exception failure)
                when (eventsMax < long.MaxValue
                    && failure is CommandFailure or SimulationFailure or InvariantViolation
                )
            {
                return new(null, $"the run ended with an error: {failure.Message.ReplaceLineEndings(" ")}");
            }
        }

        return [.. runner.Run(runs, Execute).Select(one => one ?? throw new OperationCanceledException())];
    }
}
