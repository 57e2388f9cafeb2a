using Simulation.Kernel;
using Simulation.Kernel.Time;

namespace Simulation.Components;

/// <summary>Reports the power failures in which simlab keeps writes that the real product had not synced.</summary>
internal static class UnsyncedWrites
{
    /// <summary>
    /// The longest time that Linux leaves a write in the page cache by default: <c>dirty_expire_centisecs</c> plus
    /// <c>dirty_writeback_centisecs</c>.
    /// </summary>
    public static readonly SimDuration WritebackDelay = 35.Seconds;

    /// <summary>Reports that a classic queue held recently confirmed messages.</summary>
    public static void ReportClassicQueue(World world, string component) =>
        RunNotes
            .Of(world)
            .HiddenLosses.Add(
                (
                    component,
                    "RabbitMQ confirms a message in a classic queue before it syncs it, so the power failure can lose "
                        + "messages that simlab keeps.",
                    "Use a quorum queue or 'lose-unsynced: false'"
                )
            );
}
