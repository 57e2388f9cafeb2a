using Simulation.Kernel.Time;

namespace Simulation.Kernel.Nodes;

/// <summary>Work on a <see cref="SharedProcessor"/>, which tells it when it will be complete.</summary>
internal interface ICoreJob
{
    /// <summary>Schedules the completion, in place of an earlier estimate.</summary>
    void Set(SimDuration after);

    /// <summary>Withdraws the estimate.</summary>
    void Cancel();

    /// <summary>Returns whether the work stops while a process is paused, and ends with it.</summary>
    bool BelongsTo(Process? process);
}
