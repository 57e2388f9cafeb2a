using Simulation.Components.Workloads;
using Simulation.Messaging;

namespace Simulation.Catalogue.Workloads;

/// <summary>The catalogue of built-in workload kinds.</summary>
internal static class WorkloadCatalog
{
    /// <summary>All built-in workload kinds, in listing order.</summary>
    public static IReadOnlyList<WorkloadKind> All { get; } =
    [.. KeyWorkloads.All, .. TransactionWorkloads.All, .. MessageWorkloads.All];
}
