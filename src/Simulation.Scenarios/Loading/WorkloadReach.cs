using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Scripts;
using Simulation.Components.Workloads;

namespace Simulation.Scenarios.Loading;

/// <summary>Follows calls from endpoint to endpoint to find what a workload's requests can reach.</summary>
internal static class WorkloadReach
{
    /// <summary>Returns each component that a request can reach, with the endpoint that serves it, if any.</summary>
    public static IReadOnlyList<(string Component, string? Endpoint)> Of(
        ScenarioCell cell,
        WorkloadOptions workload
    ) =>
        Of(
            cell.Components,
            workload switch
            {
                { Run: not null } => workload.ScriptCalls,
                { Guards: { } guarded } =>
                [
                    new(workload.Target, workload.Endpoint, []),
                    new(guarded, null, []),
                ],
                _ => [new(workload.Target, workload.Endpoint, [])],
            }
        );

    /// <summary>Returns each component that some calls can reach, with the endpoint that serves it, if any.</summary>
    public static IReadOnlyList<(string Component, string? Endpoint)> Of(
        IReadOnlyList<PlannedComponent> components,
        IReadOnlyList<EndpointCall> first
    )
    {
        HashSet<(string, string?)> seen = [];
        List<(string Component, string? Endpoint)> calls =
        [
            .. first.Select(call => (call.Component, call.Endpoint)).Where(seen.Add),
        ];
        List<(string, string?)> reached = [];
        for (int index = 0; index < calls.Count; index++)
        {
            (string name, string? requested) = calls[index];
            if (ComponentGraph.Find(components, name) is not { } component)
            {
                continue;
            }

            EndpointOutline? endpoint = component.EndpointFor(requested);
            reached.Add((name, endpoint?.Name));
            IEnumerable<EndpointCall> next = endpoint?.Calls ?? ComponentGraph.PassOn(component, requested);
            calls.AddRange(next.Select(call => (call.Component, call.Endpoint)).Where(seen.Add));
        }

        return reached;
    }

    /// <summary>Returns the script's functions that handle some reached endpoints.</summary>
    public static IEnumerable<string> HandlersIn(
        IReadOnlyList<PlannedComponent> components,
        IEnumerable<(string Component, string? Endpoint)> reached
    ) =>
        reached
            .Select(one =>
                ComponentGraph.Find(components, one.Component)?.EndpointFor(one.Endpoint)?.Function
            )
            .OfType<string>();

    /// <summary>
    /// Returns whether a store answers a workload's reads on every route, so that only its data decides their results.
    /// </summary>
    public static bool ReadsFromStores(ScenarioCell cell, WorkloadOptions workload)
    {
        List<(string Name, string? Endpoint)> path = [(workload.Target, workload.Endpoint)];
        for (int index = 0; index < path.Count; index++)
        {
            PlannedComponent? component = ComponentGraph.Find(cell.Components, path[index].Name);
            if (component?.Kind.Part == ComponentPart.Store)
            {
                continue;
            }

            EndpointCall[] next = component is null ? [] : [.. ForwardedBy(component, path[index].Endpoint)];
            if (next.Length == 0 || component!.Kind is { HoldsData: true, Part: not ComponentPart.Cache })
            {
                return false;
            }

            path = [.. path.Union(next.Select(call => (call.Component, call.Endpoint)))];
        }

        return true;
    }

    /// <summary>Returns whether a request can reach a component or one of its parts, such as a deployment.</summary>
    public static bool Includes(ScenarioCell cell, WorkloadOptions workload, string component) =>
        Of(cell, workload)
            .Any(one =>
                one.Component == component
                || ComponentGraph.RootOf(cell.Components, one.Component) == component
                || (
                    ComponentGraph.Find(cell.Components, one.Component)!.Options is ActorOptions
                    && ComponentGraph
                        .ReachableFrom(cell.Components, one.Component)
                        .Contains(component, StringComparer.Ordinal)
                )
            );

    /// <summary>Returns whether a component that a workload calls is a store or depends on one.</summary>
    public static bool HasStore(ScenarioCell cell, WorkloadOptions workload) =>
        workload.Callees.Any(callee => ComponentGraph.StoresBehind(cell.Components, callee).Count > 0);

    /// <summary>Estimates the fraction of a workload's keys that reach a store, which key routers can reduce.</summary>
    public static double FractionAt(ScenarioCell cell, WorkloadOptions workload, string store)
    {
        foreach ((string name, _) in Of(cell, workload))
        {
            if (name == store)
            {
                return 1;
            }

            if (
                ComponentGraph.Find(cell.Components, name) is { Options: IKeyRoutes routes } router
                && router.Uses.Contains(store)
            )
            {
                IReadOnlyList<string> stores = routes.StoresOf(workload.Keys.Space);
                return stores.Contains(store) ? 1.0 / stores.Count : 0;
            }
        }

        return 0;
    }

    /// <summary>Returns the route of the endpoint that a workload calls, or null if it has none.</summary>
    public static string? RouteOf(ScenarioCell cell, WorkloadOptions workload) =>
        workload.Run is null
            ? ComponentGraph.Find(cell.Components, workload.Target)?.EndpointFor(workload.Endpoint)?.Route
            : null;

    /// <summary>Returns whether a workload calls an endpoint of the user's application.</summary>
    public static bool RequestsPage(ScenarioCell cell, WorkloadOptions workload) =>
        ComponentGraph.Find(cell.Components, workload.Target)
            is { Kind.Programs: not null, Endpoints.Count: > 0 };

    /// <summary>Returns the calls of which one carries a client's operation further.</summary>
    public static IEnumerable<EndpointCall> ForwardedBy(PlannedComponent component, string? endpoint)
    {
        if (component.EndpointFor(endpoint) is { } own)
        {
            return own.Forwarded is { } call ? [call] : [];
        }

        IReadOnlyList<WriteFlow> flows = component.Kind.WriteFlows(component.Options, component.Name);
        IEnumerable<EndpointCall> calls = ComponentGraph.PassOn(component, endpoint);
        return flows.Count == 0
            ? calls.TakeLast(1)
            : calls.Where(one => flows.Any(flow => flow.From is null && flow.To == one.Component));
    }
}
