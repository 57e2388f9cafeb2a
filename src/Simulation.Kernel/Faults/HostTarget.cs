using Simulation.Kernel.Options;

namespace Simulation.Kernel.Faults;

/// <summary>The options of a fault that hits only whole nodes, which a component can select.</summary>
internal abstract record HostTarget : NodeTarget
{
    [Option(
        "Selects the nodes that run this component, with all their other processes.",
        Names = NameKind.Component,
        Default = "any nodes"
    )]
    [AlsoWritten("component")]
    public string? Service { get; init; }

    private protected override string? Host => Service;
}
