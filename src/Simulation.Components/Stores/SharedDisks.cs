using Simulation.Components.Products;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores;

/// <summary>Gives a disk the slowest value that the components on its node have written for an option.</summary>
internal sealed class SharedDisks
{
    private const string PartName = "shared disks";

    private readonly List<Setting> _written = [];

    /// <summary>
    /// Records an option, and returns whether it applies. The failures of a component that has written a faster value
    /// become unknown.
    /// </summary>
    /// <param name="device">The disk.</param>
    /// <param name="component">The component that has written the option.</param>
    /// <param name="key">The option's key.</param>
    /// <param name="seconds">The time of a sync, or of one byte.</param>
    public static bool Claim(DiskDevice device, string component, string key, double seconds)
    {
        if (device.World.Installed<SharedDisks>(PartName) is not { } disks)
        {
            device.World.Install(PartName, disks = new SharedDisks());
        }

        disks._written.Add(new(device, key, component, seconds));
        List<Setting> same = disks._written.FindAll(one => (one.Device, one.Key) == (device, key));
        Setting slowest = same.MaxBy(one => one.Seconds)!;
        foreach (Setting faster in same.Where(one => one.Seconds < slowest.Seconds))
        {
            GapCondition gap = GapCondition.Reported(
                $"'{faster.Component}' shares a node with '{slowest.Component}', "
                    + $"so its disk has the slower 'disk.{key}'.",
                "Write one value, or separate them with 'runs-on'",
                GapClaims.Outage
            );
            RunNotes.Of(device.World).Meet(faster.Component, gap, SimTime.Zero);
        }

        return seconds >= slowest.Seconds;
    }

    private sealed record Setting(DiskDevice Device, string Key, string Component, double Seconds);
}
