using Simulation.Catalogue.Faults;
using Simulation.Catalogue.Products;
using Simulation.Catalogue.Workloads;
using Simulation.Components;

namespace Simulation.Catalogue;

/// <summary>The combined catalogue of built-in kinds, which the scenario reader uses.</summary>
internal static class LabCatalog
{
    /// <summary>All built-in component, workload and fault kinds.</summary>
    public static KindCatalog Kinds { get; } =
        new()
        {
            Components = ComponentCatalog.All,
            Workloads = WorkloadCatalog.All,
            Faults = FaultCatalog.All,
            Products = ProductCatalog.All(),
        };
}
