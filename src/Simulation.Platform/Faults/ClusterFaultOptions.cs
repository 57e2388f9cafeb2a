using Simulation.Components.Clusters;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;

namespace Simulation.Components.Faults;

/// <summary>The options of faults that target a whole cluster.</summary>
public record ClusterFaultOptions : IComponentTarget
{
    [Option("The cluster to inject the fault into.", Names = NameKind.Component, Evident = Cluster.PartName)]
    public required string Component { get; init; }
}
