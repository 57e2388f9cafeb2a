using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Platform.Clusters;

namespace Simulation.Platform.Faults;

/// <summary>The options of faults that target a whole cluster.</summary>
internal record ClusterFaultOptions : IComponentTarget
{
    [Option("The cluster to inject the fault into.", Names = NameKind.Component, Evident = Cluster.PartName)]
    public required string Component { get; init; }
}
