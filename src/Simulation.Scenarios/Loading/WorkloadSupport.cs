using System.Runtime.CompilerServices;
using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Workloads;

namespace Simulation.Scenarios.Loading;

/// <summary>Determines which operations each component supports, taking its dependencies into account.</summary>
/// <param name="components">The valid components.</param>
/// <param name="kinds">The catalogue of kinds.</param>
internal sealed class WorkloadSupport(IReadOnlyList<PlannedComponent> components, KindCatalog kinds)
{
    private readonly Dictionary<(string Component, KvFunction Function), bool> _supportCache = [];
    private readonly Dictionary<(string Component, KvFunction Function), bool> _everyKeyCache = [];

    /// <summary>Selects operations that count as unsupported by a component.</summary>
    public Func<PlannedComponent, KvFunction, bool> Excludes { get; init; } = (_, _) => false;

    /// <summary>Returns the requested operations that the target does not support.</summary>
    public IReadOnlyList<KvFunction> UnsupportedFunctions(
        PlannedComponent target,
        IEnumerable<KvFunction> requested
    ) => [.. requested.Where(function => !Supports(target, function))];

    /// <summary>
    /// Lists the workload kinds that the target supports, and the components that support this kind.
    /// </summary>
    public string SuggestAlternatives(PlannedComponent target, WorkloadKind kind)
    {
        string[] supported =
        [
            .. kinds
                .Workloads.Where(other => other.Language == target.Language && !other.AsksQueries)
                .Where(other => other != LockWorkload.Kind)
                .Where(other => UnsupportedFunctions(target, other.FunctionsOf(other.Mix)).Count == 0)
                .Select(other => other.Name),
        ];
        IReadOnlyList<KvFunction> requested = kind.FunctionsOf(kind.Mix);
        IEnumerable<string> others =
            from other in kinds.Components
            let options = other.DescribeSupport(requested)
            where options is not null
            select $"{other.Called} supports '{kind.Name}' {options}";
        string[] its = supported.Length == 0 ? [] : [$"it supports {string.Join(", ", supported)}"];
        string[] merged =
            target.Options is IKeyStoreOptions && requested.Contains(KvFunction.Increment)
                ? ["to count without a leader, use 'protocol: crdt' with 'crdt: {type: counter}'"]
                : [];
        return string.Join("; ", merged.Concat(its).Concat(others));
    }

    /// <summary>Returns the component that accepts only writes and ends a target's request path, or null.</summary>
    public PlannedComponent? FindWriteOnlyEnd(PlannedComponent target) =>
        ComponentGraph.Find(components, ComponentGraph.RequestPathOf(components, target.Name)[^1]) is { } last
        && last.Kind.AcceptedCalls(last.Options) == CallKinds.Writes
            ? last
            : null;

    /// <summary>Returns whether a component supports an operation. An unknown name is reported elsewhere.</summary>
    public bool Supports(string component, KvFunction function) =>
        ComponentGraph.Find(components, component) is not { } target || Supports(target, function);

    /// <summary>Returns whether a component supports an operation on every route that a key can take.</summary>
    public bool SupportsForEveryKey(string component, KvFunction function)
    {
        if (
            ComponentGraph.Find(components, component) is { } target
            && _everyKeyCache.TryAdd((component, function), true)
            && RuntimeHelpers.TryEnsureSufficientExecutionStack()
        )
        {
            _everyKeyCache[(component, function)] =
                Supports(target, function)
                && target.Kind.Supports(target.Options, function, SupportsForEveryKey)
                && (
                    ReceiverBehindFirstEndpoint(target) is not { } receiver
                    || SupportsForEveryKey(receiver, function)
                )
                && target
                    .Kind.WriteFlows(target.Options, component)
                    .Where(flow => flow is { From: null, IsOptional: true })
                    .All(flow => SupportsForEveryKey(flow.To!, function));
        }

        return _everyKeyCache.GetValueOrDefault((component, function), true);
    }

    /// <summary>Returns whether a component supports no operation at all.</summary>
    public bool SupportsNothing(string component) =>
        !Enum.GetValues<KvFunction>().Any(function => Supports(component, function));

    /// <summary>Returns a gateway route at or behind a target that refuses a requested read, or null.</summary>
    public (string Gateway, string Backend)? FindRouteWithoutReads(
        PlannedComponent target,
        IEnumerable<KvFunction> requested
    ) =>
        requested
            .Where(KvFunctions.IsRead)
            .Select(read => FindRefusingRoute(target, read))
            .FirstOrDefault(route => route is not null);

    private (string Gateway, string Backend)? FindRefusingRoute(PlannedComponent target, KvFunction function)
    {
        HashSet<string> seen = [];
        PlannedComponent? current = target;
        while (current is not null && seen.Add(current.Name) && !SupportsForEveryKey(current.Name, function))
        {
            foreach (WriteFlow flow in current.Kind.WriteFlows(current.Options, current.Name))
            {
                if (flow is { From: null, IsOptional: true, To: { } backend } && !Supports(backend, function))
                {
                    return (current.Name, backend);
                }
            }

            string? next = current.Uses.FirstOrDefault(used =>
                Supports(used, function) && !SupportsForEveryKey(used, function)
            );
            current = next is null ? null : ComponentGraph.Find(components, next);
        }

        return null;
    }

    /// <summary>Caches its results. A component in a cycle counts as serving, because the cycle is the error.</summary>
    private bool Supports(PlannedComponent target, KvFunction function)
    {
        if (
            !_supportCache.TryAdd((target.Name, function), true)
            || !RuntimeHelpers.TryEnsureSufficientExecutionStack()
        )
        {
            return _supportCache[(target.Name, function)];
        }

        CallKinds needed = KvFunctions.IsRead(function) ? CallKinds.Reads : CallKinds.Writes;
        return _supportCache[(target.Name, function)] =
            !Excludes(target, function)
            && target.Kind.AcceptedCalls(target.Options).HasFlag(needed)
            && target.Kind.Supports(target.Options, function, Supports)
            && (ReceiverBehindFirstEndpoint(target) is not { } receiver || Supports(receiver, function));
    }

    /// <summary>Returns the component to which a service forwards requests that name no endpoint, or null.</summary>
    private string? ReceiverBehindFirstEndpoint(PlannedComponent service) =>
        service.Endpoints.Count > 0 && ComponentGraph.PrimaryStoreOf(components, service.Name) is not null
            ? ComponentGraph.ReceiverOf(components, service.Name, endpoint: null)
            : null;
}
