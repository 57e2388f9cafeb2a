using Simulation.Components;
using Simulation.Components.Workloads;
using Simulation.Kernel.Nodes;
using Simulation.Language.Names;

namespace Simulation.Scenarios.Loading;

/// <summary>Lists the events that a scenario's components and clients emit, such as <c>leader-elected</c>.</summary>
internal static class EmittedEvents
{
    /// <summary>Returns the events that can occur with the components' options, and their synonyms.</summary>
    public static IReadOnlyList<string> WithSynonyms(
        IReadOnlyList<PlannedComponent> components,
        IReadOnlyList<WorkloadOptions> workloads
    ) =>
        EventSynonyms.AddTo(
            components
                .SelectMany(component => component.Events)
                .Concat(
                    workloads.Any(one => one.Kind == LockWorkload.Name)
                        ? [LockWorkload.Acquired, LockWorkload.Lost]
                        : []
                )
        );

    /// <summary>Returns the names that a scenario may use. If a component is invalid, all kinds contribute.</summary>
    public static IReadOnlyList<string> Of(
        DeclaredNames names,
        IReadOnlyList<PlannedComponent> components,
        IReadOnlyList<WorkloadOptions> workloads,
        KindCatalog kinds
    )
    {
        IEnumerable<ComponentKind> emitters =
            components.Count == names.Components.Count
                ? components.Select(component => component.Kind)
                : kinds.Components;
        return
        [
            .. EventSynonyms
                .AddTo(emitters.SelectMany(kind => kind.Events))
                .Union(WithSynonyms(components, workloads), StringComparer.Ordinal),
        ];
    }
}
