using Simulation.Components.Products;
using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;

namespace Simulation.Components;

/// <summary>
/// Every kind that a scenario can name. The scenario loader and runner receive it as a value, so they do not depend
/// on the assemblies that define the components.
/// </summary>
public sealed record KindCatalog
{
    /// <summary>The component kinds, in display order.</summary>
    public required IReadOnlyList<ComponentKind> Components { get; init; }

    /// <summary>The workload kinds, in display order.</summary>
    public required IReadOnlyList<WorkloadKind> Workloads { get; init; }

    /// <summary>The fault kinds, in display order.</summary>
    public required IReadOnlyList<FaultKind> Faults { get; init; }

    /// <summary>The real products that the components model, with the names of their settings.</summary>
    public IEnumerable<Product> Products { get; init; } = [];

    /// <summary>The names of the consistency models that extensions define.</summary>
    public IReadOnlyList<string> BroughtModels { get; init; } = [];

    /// <summary>Every role that a process can have, starting with <c>client</c>.</summary>
    public IReadOnlyList<string> Roles =>
        [
            "client",
            LockWorkload.HolderRole,
            FaultTrigger.Role,
            .. Components
                .SelectMany(kind => kind.Roles)
                .Union([Kernel.Nodes.Roles.Standby, Kernel.Nodes.Roles.Secondary], StringComparer.Ordinal),
        ];

    /// <summary>The protocols of all components.</summary>
    public IEnumerable<ComponentProtocol> Protocols => Components.SelectMany(kind => kind.Protocols);

    /// <summary>The fault classes, in display order.</summary>
    public IReadOnlyList<string> FaultClasses =>
        [
            .. FaultClass
                .All.Except([FaultClass.Other])
                .Union(Faults.Select(kind => kind.Class).Except([FaultClass.Other]))
                .Append(FaultClass.Other),
        ];

    /// <summary>The values of <c>product:</c>, in display order.</summary>
    internal IEnumerable<ProductModel> Models => Components.SelectMany(kind => kind.Products);

    /// <summary>Returns the product that a value of <c>product:</c> names, or null.</summary>
    internal ProductModel? FindModel(string name) => Models.FirstOrDefault(model => model.Name == name);

    /// <summary>Returns the component kind with a name, or null.</summary>
    public ComponentKind? FindComponent(string name) => Components.FirstOrDefault(kind => kind.Name == name);

    /// <summary>Returns the workload kind with a name, or null.</summary>
    public WorkloadKind? FindWorkload(string name) => Workloads.FirstOrDefault(kind => kind.Name == name);

    /// <summary>Returns the fault kind with a name, or null.</summary>
    public FaultKind? FindFault(string name) => Faults.FirstOrDefault(kind => kind.Name == name);
}
