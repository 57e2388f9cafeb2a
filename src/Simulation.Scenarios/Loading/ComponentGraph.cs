using System.Runtime.CompilerServices;
using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Workloads;

namespace Simulation.Scenarios.Loading;

/// <summary>Follows the dependencies of a component to find the components that store its data.</summary>
internal static class ComponentGraph
{
    private static readonly ConditionalWeakTable<
        IReadOnlyList<PlannedComponent>,
        ILookup<string, PlannedComponent>
    > Indexes = [];

    /// <summary>Each thread has its own, because parallel runs share their components.</summary>
    [ThreadStatic]
    private static ConditionalWeakTable<
        IReadOnlyList<PlannedComponent>,
        Dictionary<Callee, Callee>
    >? _shortcuts;

    /// <summary>Returns the names of the stores that the target reaches, nearest first.</summary>
    public static IReadOnlyList<string> StoresBehind(
        IReadOnlyList<PlannedComponent> components,
        string target
    ) => [.. ReachableFrom(components, target).Where(name => Find(components, name)?.Kind.HoldsData == true)];

    /// <summary>Returns the target and all components that it uses, directly or not, the nearest first.</summary>
    public static IReadOnlyList<string> ReachableFrom(
        IReadOnlyList<PlannedComponent> components,
        string target
    )
    {
        List<string> reached = [target];
        HashSet<string> seen = [target];
        for (int index = 0; index < reached.Count; index++)
        {
            IReadOnlyList<string> next = Find(components, reached[index])?.Callees ?? [];
            reached.AddRange(next.Where(seen.Add));
        }

        return reached;
    }

    /// <summary>Returns the components that are linked to the named ones by dependencies in either direction.</summary>
    public static HashSet<string> ConnectedTo(
        IReadOnlyList<PlannedComponent> components,
        IEnumerable<string> names
    )
    {
        HashSet<string> connected = [.. names];
        for (int before = 0; before < connected.Count; )
        {
            before = connected.Count;
            foreach (PlannedComponent component in components)
            {
                if (connected.Contains(component.Name) || component.Callees.Any(connected.Contains))
                {
                    connected.UnionWith([component.Name, .. component.Callees]);
                }
            }
        }

        return connected;
    }

    /// <summary>
    /// Returns the store that a client's keys refer to, or null if nothing stores writes. Each component sends
    /// writes to its last dependency, or to its endpoint's forwarding call, and only reads the others. The path ends
    /// at a key router, and at a broker even if it forwards some messages.
    /// </summary>
    public static string? PrimaryStoreOf(
        IReadOnlyList<PlannedComponent> components,
        string target,
        string? endpoint = null
    )
    {
        IReadOnlyList<string> path = EndOfRequestPath(components, target, endpoint);
        return AfterLastEndpoint(components, path) is not null && StoresBehind(components, path[^1]).Count > 0
            ? path[^1]
            : null;
    }

    /// <summary>
    /// Returns the component that receives a client's operation from the last endpoint on its path. That is the
    /// target if the path has no endpoint, and null if an endpoint answers the operation itself.
    /// </summary>
    public static string? ReceiverOf(
        IReadOnlyList<PlannedComponent> components,
        string target,
        string? endpoint
    )
    {
        // A store handles the operation itself, even if it passes its changes on to further endpoints.
        IReadOnlyList<string> path = EndOfRequestPath(components, target, endpoint);
        int beforeStore = path.TakeWhile(name =>
                Find(components, name)?.Kind is not { HoldsData: true, Part: not ComponentPart.Cache }
            )
            .Count();
        return AfterLastEndpoint(components, path.Take(beforeStore + 1));
    }

    /// <summary>
    /// Returns the request path without the leading endpoints that forward to another endpoint. It remembers where
    /// they lead, so that a chain of services is followed once and not once for each of its members.
    /// </summary>
    private static IReadOnlyList<string> EndOfRequestPath(
        IReadOnlyList<PlannedComponent> components,
        string target,
        string? endpoint
    )
    {
        Dictionary<Callee, Callee> shortcuts = (_shortcuts ??= []).GetOrCreateValue(components);
        HashSet<Callee> passed = [];
        Callee current = new(target, endpoint);
        while (
            !shortcuts.ContainsKey(current)
            && passed.Add(current)
            && Find(components, current.Name)?.EndpointFor(current.Endpoint)?.Forwarded is { } next
            && Find(components, next.Component) is { Endpoints.Count: > 0 }
        )
        {
            current = new(next.Component, next.Endpoint);
        }

        Callee last = shortcuts.GetValueOrDefault(current, current);
        foreach (Callee callee in passed)
        {
            shortcuts[callee] = last;
        }

        return RequestPathOf(components, last.Name, last.Endpoint);
    }

    private static string? AfterLastEndpoint(
        IReadOnlyList<PlannedComponent> components,
        IEnumerable<string> path
    ) =>
        path.Reverse()
            .TakeWhile(name => Find(components, name) is not { Endpoints.Count: > 0 })
            .LastOrDefault();

    /// <summary>Returns the components on the request path, from the target to the store.</summary>
    public static IReadOnlyList<string> RequestPathOf(
        IReadOnlyList<PlannedComponent> components,
        string target,
        string? endpoint = null
    )
    {
        List<string> passed = [target];
        HashSet<(string, string?)> seen = [(target, endpoint)];
        while (
            Find(components, passed[^1])
                is { Language: not ClientLanguage.Messages, Options: not IKeyRoutes } current
            && ForwardedBy(current, endpoint) is { } next
            && seen.Add((next.Component, next.Endpoint))
        )
        {
            passed.Add(next.Component);
            endpoint = next.Endpoint;
        }

        return passed;
    }

    /// <summary>
    /// Returns the stores that a write to the target can change. A store propagates changes to all its
    /// dependencies, and any other component only along the request path.
    /// </summary>
    public static IReadOnlyList<string> StoresWrittenBy(
        IReadOnlyList<PlannedComponent> components,
        string target,
        string? endpoint = null
    )
    {
        List<(string Name, string? Endpoint)> reached = [(target, endpoint)];
        HashSet<(string, string?)> seen = [reached[0]];
        for (int index = 0; index < reached.Count; index++)
        {
            IEnumerable<EndpointCall> changed = Find(components, reached[index].Name) switch
            {
                ({ Kind.HoldsData: true } or { Options: IKeyRoutes }) and var store => PassOn(
                    store,
                    endpoint: null
                ),
                { } passed when ForwardedBy(passed, reached[index].Endpoint) is { } next => [next],
                _ => [],
            };
            reached.AddRange(changed.Select(call => (call.Component, call.Endpoint)).Where(seen.Add));
        }

        return
        [
            .. reached
                .Select(one => one.Name)
                .Distinct()
                .Where(name => Find(components, name)?.Kind.HoldsData == true),
        ];
    }

    /// <summary>Returns whether a component is a key router.</summary>
    public static bool IsRouter(IReadOnlyList<PlannedComponent> components, string? name) =>
        name is not null && Find(components, name)?.Options is IKeyRoutes;

    /// <summary>Returns the endpoints of a service that forward client operations to a store.</summary>
    public static IEnumerable<EndpointOutline> EndpointsWithStore(
        IReadOnlyList<PlannedComponent> components,
        PlannedComponent service
    ) => service.Endpoints.Where(one => PrimaryStoreOf(components, service.Name, one.Name) is not null);

    /// <summary>Returns the components through which a service's endpoints reach a store.</summary>
    public static IReadOnlyList<string> DataSourcesOf(
        IReadOnlyList<PlannedComponent> components,
        PlannedComponent service
    ) => [.. EndpointsWithStore(components, service).Select(one => one.Forwarded!.Component).Distinct()];

    /// <summary>Returns the services that receive the endpoint name of a request to the target.</summary>
    public static IEnumerable<PlannedComponent> ServicesWithEndpointsAt(
        IReadOnlyList<PlannedComponent> components,
        string target
    )
    {
        List<string> reached = [target];
        HashSet<string> seen = [target];
        for (int index = 0; index < reached.Count; index++)
        {
            if (Find(components, reached[index]) is { Endpoints: [], Kind.HoldsData: false } front)
            {
                reached.AddRange(front.Uses.Where(seen.Add));
            }
        }

        return reached
            .Select(name => Find(components, name))
            .OfType<PlannedComponent>()
            .Where(one => one.Endpoints.Count > 0);
    }

    /// <summary>Returns the calls of a component without endpoints. Only a store drops the endpoint's name.</summary>
    public static IEnumerable<EndpointCall> PassOn(PlannedComponent component, string? endpoint) =>
        component.Uses.Select(name => new EndpointCall(name, component.Kind.HoldsData ? null : endpoint, []));

    /// <summary>Returns the call that carries a client's operation further, or null if there is none.</summary>
    private static EndpointCall? ForwardedBy(PlannedComponent component, string? endpoint) =>
        component.EndpointFor(endpoint) is { } own
            ? own.Forwarded
            : PassOn(component, endpoint)
                .LastOrDefault(call =>
                    (component.Options as IHasBackends)?.Backends.Contains(call.Component) != false
                );

    /// <summary>Returns the parent of a component, such as a deployment's cluster, or else its own name.</summary>
    public static string RootOf(IReadOnlyList<PlannedComponent> components, string name) =>
        Find(components, name)?.Parent ?? name;

    /// <summary>Returns the component with a name, or null.</summary>
    public static PlannedComponent? Find(IReadOnlyList<PlannedComponent> components, string name) =>
        Indexes
            .GetValue(components, static all => all.ToLookup(one => one.Name, StringComparer.Ordinal))[name]
            .FirstOrDefault();

    private sealed record Callee(string Name, string? Endpoint);
}
