using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Options for <c>min-replicas:</c>.</summary>
internal sealed record MinReplicasOptions
{
    [Option("The number of backups that must be in contact.", Min = "1")]
    [Decision("1")]
    public int Count { get; init; } = 1;

    [Option("How long a backup may be silent and still count.", Min = "1ms")]
    [Decision]
    public SimDuration MaxLag { get; init; } = 10.Seconds;
}
