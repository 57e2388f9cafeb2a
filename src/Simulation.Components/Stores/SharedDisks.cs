using Simulation.Components.Products;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores;

/// <summary>Finds the components whose disk option another component on the same node replaces.</summary>
internal sealed class SharedDisks
{
    private const string PartName = "shared disks";

    private readonly List<(DiskDevice Device, string Key, string Component, string Value)> _written = [];

    /// <summary>Records a written option, and withholds the results that rest on an earlier, different value.</summary>
    public static void Record(DiskDevice device, string component, string key, string value)
    {
        if (device.World.Installed<SharedDisks>(PartName) is not { } disks)
        {
            device.World.Install(PartName, disks = new SharedDisks());
        }

        foreach (
            var earlier in disks._written.Where(one =>
                (one.Device, one.Key) == (device, key) && one.Value != value
            )
        )
        {
            GapCondition gap = GapCondition.Reported(
                $"'{earlier.Component}' and '{component}' share a node, and set 'disk.{key}' to {earlier.Value} and "
                    + $"{value}. Its one disk uses {value}.",
                "Write one value, or separate them with 'runs-on'",
                GapClaims.Service
            );
            RunNotes.Of(device.World).Meet(earlier.Component, gap, SimTime.Zero);
        }

        disks._written.Add((device, key, component, value));
    }
}
