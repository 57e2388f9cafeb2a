using Simulation.Kernel.Faults;
using Simulation.Kernel.Topologies;
using Simulation.Real.Faults;
using Simulation.Scenarios.Loading;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.Real.Targets;

/// <summary>The name, scenario and data folder of a real run.</summary>
/// <param name="Name">The prefix of every folder, schema, key and queue that the run creates.</param>
/// <param name="Folder">The parent folder for the data of started servers.</param>
internal sealed record RunContext(string Name, ScenarioCell Cell, string Folder)
{
    /// <summary>The folder that contains the scenario file.</summary>
    public string ScenarioFolder => Path.GetDirectoryName(Path.GetFullPath(Cell.File))!;

    public bool HasFaults => Cell.Faults.Count > 0;

    /// <summary>Whether a fault may kill a server.</summary>
    public bool MayKill =>
        Cell.Faults.Any(fault => RealFaults.NeedsOwnProcess(fault.Kind) && fault.Kind != Pause.Kind);

    /// <summary>Returns the number of standbys that a write of the simulated component waits for.</summary>
    public int SyncStandbysOf(string component, int standbys) =>
        (
            Cell.Components.First(one => one.Name == component).Options as IPrimaryBackupSettings
        )?.EffectivePrimaryBackup() switch
        {
            { Mode: ReplicationMode.Sync } => standbys,
            { Mode: ReplicationMode.SemiSync } options => Math.Min(options.SyncBackups, standbys),
            _ => 0,
        };

    /// <summary>Returns a component's consistency or isolation level.</summary>
    public string ConsistencyOf(string component) =>
        Cell.Components.First(one => one.Name == component).Promise;

    public Place PlaceOf(string node) =>
        TopologyBuilder.NodesOf(Cell.Options.Topology).First(one => one.Name == node).Place;
}
