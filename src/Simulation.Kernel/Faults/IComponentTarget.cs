namespace Simulation.Kernel.Faults;

/// <summary>The options of a fault that acts on a component.</summary>
internal interface IComponentTarget
{
    string Component { get; }
}

/// <summary>The options of a fault that acts on a workload.</summary>
internal interface IWorkloadTarget
{
    string Workload { get; }
}
