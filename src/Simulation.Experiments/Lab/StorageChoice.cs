using Simulation.Components;
using Simulation.Language.Format;
using Simulation.Reports.Files;

namespace Simulation.Experiments.Lab;

/// <summary>Decides which files a run stores. The command line overrides the scenario's <c>report.store</c>.</summary>
/// <param name="Store">The value of <c>--store</c>, or null.</param>
/// <param name="Events">The value of <c>--events</c>, or null.</param>
internal readonly record struct StorageChoice(ResultStorage? Store, EventsKept? Events)
{
    /// <summary>The compressed size at which a lean run stops writing its event log.</summary>
    private const long LeanEventBytesMax = 1_000_000;

    /// <summary>The same size if neither the command nor the scenario chooses the storage.</summary>
    private const long DefaultEventBytesMax = 4 << 20;

    /// <summary>Returns whether a run has code or servers that a repeat may not reproduce.</summary>
    public static bool MayNotRepeat(PlannedRun run) =>
        run.Scenario is not { HasPrograms: false, UserCode.Assemblies.IsEmpty: true }
        || run.Isolation == Isolation.Machine;

    /// <summary>Returns whether the run compresses its history, and omits it if it is too large.</summary>
    public bool IsLean(PlannedRun run) => StoreOf(run) == ResultStorage.Lean;

    /// <summary>Returns the size at which the run's event log is cut, or null if no such limit applies.</summary>
    public long? EventBytesMax(PlannedRun run) =>
        Events is not null ? null
        : IsLean(run) ? LeanEventBytesMax
        : StoreOf(run) is null && !MayNotRepeat(run) ? DefaultEventBytesMax
        : null;

    /// <summary>Returns the events that the run stores whatever their size.</summary>
    public EventsKept EventsOf(PlannedRun run) =>
        Events ?? (EventBytesMax(run) is null ? EventsKept.All : EventsKept.Scenes);

    private ResultStorage? StoreOf(PlannedRun run) => Store ?? run.Scenario?.Options.Report.Store;
}
