using Simulation.Kernel.Faults;

namespace Simulation.Language.Swarms;

/// <summary>What faults can act on, given the options of the components. Versions 1 and 2 ignore this.</summary>
internal interface ISwarmTargets
{
    /// <summary>The nodes that may store data, all of which has enough copies on other nodes.</summary>
    IReadOnlyList<string> RedundantNodes { get; }

    /// <summary>The roles that each component can have.</summary>
    IEnumerable<IEnumerable<string>> RolesByComponent { get; }

    /// <summary>Whether a component may use a simulated disk.</summary>
    bool HasDisks { get; }

    /// <summary>Whether a component other than a real server may use a simulated disk.</summary>
    bool HasSimulatedRecords { get; }

    /// <summary>Whether a component or a workload can emit an event.</summary>
    bool HasEvents { get; }

    /// <summary>Whether a component is an application or a real server.</summary>
    bool HasPrograms { get; }

    /// <summary>Returns the names of the components that support a fault kind.</summary>
    IEnumerable<string> Supporting(FaultKind kind);
}
