using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>An entry of <c>save-points:</c>. A replica saves a snapshot when both conditions are met.</summary>
internal sealed record SavePointOptions
{
    [Option("The time that must have passed since the last snapshot or restart.", Min = "0s")]
    public SimDuration After { get; init; }

    [Option("The number of writes that the last snapshot must lack.", Min = "0")]
    public int Writes { get; init; } = 1;
}
