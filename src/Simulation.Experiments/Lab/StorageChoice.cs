using Simulation.Language.Format;
using Simulation.Reports.Files;

namespace Simulation.Experiments.Lab;

/// <summary>Decides which files a run stores. The command line overrides the scenario's <c>report.store</c>.</summary>
/// <param name="Store">The value of <c>--store</c>, or null.</param>
/// <param name="Events">The value of <c>--events</c>, or null.</param>
internal readonly record struct StorageChoice(ResultStorage? Store, EventsKept? Events)
{
    /// <summary>Returns whether the run compresses its history, and omits it if it is too large.</summary>
    public bool IsLean(PlannedRun run) => (Store ?? run.Scenario?.Options.Report.Store) == ResultStorage.Lean;

    /// <summary>Returns the events that the run stores.</summary>
    public EventsKept EventsOf(PlannedRun run) =>
        Events ?? (IsLean(run) ? EventsKept.Scenes : EventsKept.All);
}
