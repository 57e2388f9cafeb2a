using Simulation.Applications.Kinds;
using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Workloads;

namespace Simulation.Cli.Lab;

/// <summary>Lists the component kinds that a workload kind can target.</summary>
internal static class WorkloadTargets
{
    /// <summary>Returns the lines of <c>explain</c> that name those kinds.</summary>
    public static string Format(KindCatalog kinds, WorkloadKind workload)
    {
        ComponentKind[] possible =
        [
            .. kinds.Components.Where(kind => CanServe(kind, workload, hasServingDependency: true)),
        ];
        ComponentKind[] direct =
        [
            .. possible.Where(kind => CanServe(kind, workload, hasServingDependency: false)),
        ];
        return Line("targets", direct) + Line("in front of a target", [.. possible.Except(direct)]);
    }

    private static string Line(string label, ComponentKind[] kinds) =>
        kinds.Length == 0 ? "" : $"  {label}: {string.Join(", ", kinds.Select(kind => kind.Name))}\n";

    /// <summary>Returns whether a kind supports the workload's default mix with at least some options.</summary>
    private static bool CanServe(ComponentKind kind, WorkloadKind workload, bool hasServingDependency)
    {
        if (!kind.PossibleApis.Contains(workload.Language) || kind.Programs?.Server is not null)
        {
            return false;
        }

        if (workload == LockWorkload.Kind)
        {
            return kind.OptionsType.IsAssignableTo(typeof(IFencingOptions));
        }

        // An extension need not expect options without their required values.
        bool isExtension = !kind.IsBuiltIn && kind.OptionsType.Assembly != typeof(ApplicationKinds).Assembly;
        if (workload.Language != ClientLanguage.Keys || isExtension)
        {
            return !kind.IsSingleKeyOnly
                || workload.AsksOneKey
                || workload.Takes.Contains("max-txn-length", StringComparer.Ordinal);
        }

        IReadOnlyList<KvFunction> functions = workload.OperationsOf(workload.Mix);
        object defaults = Activator.CreateInstance(kind.OptionsType)!;
        if (functions.Any(KvFunctions.IsOfManyKeys))
        {
            return kind.SupportsQueries(defaults);
        }

        return kind.DescribeSupport(functions) is not null
            || (
                kind.Part == ComponentPart.Front || defaults is IKeyRoutes
                    ? hasServingDependency
                    : defaults is not IServesOnlyApplications
                        && kind.AcceptedCalls(defaults) != CallKinds.None
                        && functions.All(function =>
                            kind.Supports(defaults, function, (_, _) => hasServingDependency)
                        )
            );
    }
}
