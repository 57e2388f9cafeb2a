using System.Globalization;
using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Checks the calls of endpoints against the components and endpoints that they call.</summary>
internal sealed class EndpointCheck(
    IReadOnlyList<PlannedComponent> components,
    YamlMap block,
    WorkloadSupport support,
    ProblemList problems
)
{
    /// <summary>The maximum mean number of calls that one request causes, at any depth.</summary>
    private const int CallsPerRequestMax = 100_000;

    /// <summary>Reports an endpoint name that a target, or a service behind it, does not have.</summary>
    public static void CheckName(
        IReadOnlyList<PlannedComponent> components,
        string target,
        YamlScalar endpoint,
        ProblemList problems
    )
    {
        PlannedComponent[] services = [.. ComponentGraph.ServicesWithEndpointsAt(components, target)];
        if (services.Length == 0 && ComponentGraph.Find(components, target) is not null)
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                endpoint.Span,
                $"'{target}' has no endpoints",
                "remove 'endpoint', or call a service with 'endpoints'"
            );
        }

        foreach (PlannedComponent service in services)
        {
            string[] known = [.. service.Endpoints.Select(one => one.Name)];
            if (!known.Contains(endpoint.Text, StringComparer.Ordinal))
            {
                problems.Error(
                    ProblemCode.UnknownName,
                    endpoint.Span,
                    $"'{service.Name}' has no endpoint '{endpoint.Text}'",
                    Suggestion.DidYouMean(endpoint.Text, known) ?? "use one of " + string.Join(", ", known)
                );
            }
        }
    }

    /// <summary>Reports all problems.</summary>
    public void Check()
    {
        int errorCount = problems.ErrorCount;
        PlannedComponent[] services = [.. components.Where(one => one.Endpoints.Count > 0)];
        foreach ((PlannedComponent service, EndpointCall call) in services.SelectMany(StepsOf))
        {
            if (NodeOf(service, call)["endpoint"] is YamlScalar name && call.Endpoint is not null)
            {
                CheckName(components, call.Component, name, problems);
            }
        }

        foreach (PlannedComponent caller in components)
        {
            if (
                caller.Options is IEndpointCaller { Callee: { } callee }
                && (block[caller.Name] as YamlMap)?["endpoint"] is YamlScalar { IsNull: false } name
            )
            {
                CheckName(components, callee, name, problems);
                CheckSameStore(callee, name);
            }
        }

        if (problems.ErrorCount > errorCount || !CheckCallGraph(services))
        {
            return;
        }

        foreach ((PlannedComponent service, EndpointCall call) in services.SelectMany(StepsOf))
        {
            CheckOperation(call, NodeOf(service, call));
            CheckStore(call, NodeOf(service, call));
            CheckLookup(call, NodeOf(service, call));
        }

        Array.ForEach(services, CheckSingleStore);
    }

    private static IEnumerable<(PlannedComponent, EndpointCall)> StepsOf(PlannedComponent service) =>
        service
            .Endpoints.SelectMany(endpoint => endpoint.Calls)
            .Where(call => !call.IsScripted)
            .Select(call => (service, call));

    /// <summary>Reports a cycle of endpoints or too many calls per request. Returns false if there is either.</summary>
    private bool CheckCallGraph(PlannedComponent[] services)
    {
        List<CallNode> nodes = FindCallNodes(services);
        var sorted = DependencyOrder.Of([
            .. nodes.Select(node =>
                (node.Name, (IReadOnlyList<string>)[.. node.Callees.Select(callee => callee.Name)])
            ),
        ]);
        if (sorted.Cycle.Count > 0)
        {
            ReportCycle([.. sorted.Cycle.Select(index => nodes[index])]);
            return false;
        }

        Dictionary<string, double> totals = new(StringComparer.Ordinal);
        foreach (CallNode node in sorted.Order.Select(index => nodes[index]))
        {
            double total = node.Callees.Sum(one => one.MeanCount * (1 + totals.GetValueOrDefault(one.Name)));
            totals[node.Name] = total;
            if (total > CallsPerRequestMax && node.Endpoint is { Calls: [var first, ..] })
            {
                problems.Error(
                    ProblemCode.OutOfRange,
                    NodeOf(node.Component, first).Span,
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"a request to {node.Name} causes {total:N0} calls on average, but the limit is "
                            + $"{CallsPerRequestMax:N0}"
                    ),
                    "lower 'repeat' here or in the endpoints that it calls"
                );
                return false;
            }
        }

        return true;
    }

    /// <summary>Returns all endpoints, and the components without endpoints through which they call others.</summary>
    private List<CallNode> FindCallNodes(PlannedComponent[] services)
    {
        List<CallNode> nodes = [];
        Dictionary<string, CallNode> nodesByName = new(StringComparer.Ordinal);
        foreach (PlannedComponent service in services)
        {
            foreach (EndpointOutline endpoint in service.Endpoints)
            {
                Add(service, endpoint.Name);
            }
        }

        for (int index = 0; index < nodes.Count; index++)
        {
            CallNode node = nodes[index];
            foreach (
                EndpointCall call in node.Endpoint?.Calls
                    ?? ComponentGraph.PassOn(node.Component, node.Requested)
            )
            {
                if (ComponentGraph.Find(components, call.Component) is { } callee)
                {
                    node.Callees.Add((Add(callee, call.Endpoint).Name, call.MeanCount));
                }
            }
        }

        return nodes;

        CallNode Add(PlannedComponent component, string? requested)
        {
            var node = new CallNode(component, requested, component.EndpointFor(requested));
            if (nodesByName.TryAdd(node.Name, node))
            {
                nodes.Add(node);
            }

            return node;
        }
    }

    /// <summary>Reports a cycle at its first endpoint. A cycle without one is a cycle of components.</summary>
    private void ReportCycle(CallNode[] cycle)
    {
        int first = Array.FindIndex(cycle, node => node.Endpoint is not null);
        if (first < 0)
        {
            return;
        }

        CallNode[] path = [.. cycle[first..], .. cycle[..first], cycle[first]];
        EndpointCall call = path[0]
            .Endpoint!.Calls.First(one =>
                one.Component == path[1].Component.Name
                && path[1].Component.EndpointFor(one.Endpoint) == path[1].Endpoint
            );
        problems.Error(
            ProblemCode.DoesNotFit,
            NodeOf(path[0].Component, call).Span,
            "endpoints call each other in a cycle: " + string.Join(" -> ", path.Select(node => node.Name)),
            "call another endpoint; services may call each other as long as their endpoints form no cycle"
        );
    }

    private void CheckOperation(EndpointCall call, YamlMap step)
    {
        string? receiver = ComponentGraph.ReceiverOf(components, call.Component, call.Endpoint);
        bool hasStore = ComponentGraph.PrimaryStoreOf(components, call.Component, call.Endpoint) is not null;
        if (call.IsForwarded && !hasStore && step.EntryOf("forward") is { } forward)
        {
            problems.Warning(
                ProblemCode.DoesNotFit,
                forward.Key.Span,
                $"'forward' has no effect because '{call.Component}' passes the operation to no store",
                "remove 'forward'"
            );
        }

        if (
            !(call.IsForwarded && hasStore)
            && !call.IsOwnWrite
            && receiver is not null
            && !support.Supports(receiver, KvFunction.Read)
            && !support.SupportsNothing(receiver)
        )
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                step.Span,
                $"this step only reads, but '{receiver}' does not accept reads of a register",
                $"make it a required step with 'forward: true'; to write to a database and to '{receiver}', "
                    + $"forward to a derived-store with 'sink: {receiver}'"
            );
        }
    }

    /// <summary>Reports the keys of a step that need another kind of component.</summary>
    private void CheckStore(EndpointCall call, YamlMap step)
    {
        if (ComponentGraph.Find(components, call.Component) is not { } called)
        {
            return;
        }

        bool isStore = called.Kind is { HoldsData: true, Part: not ComponentPart.Cache };
        (string Key, bool IsWrong, string Needed)[] keys =
        [
            (
                "write",
                call.IsOwnWrite && !(isStore && support.Supports(called.Name, KvFunction.Write)),
                "a store or broker that accepts writes"
            ),
            (
                "fail-fast",
                call.FailsFast && !(called.Kind.HoldsData && called.Language == ClientLanguage.Keys),
                "a key-value store or a cache"
            ),
        ];
        foreach ((string key, _, string needed) in keys.Where(one => one.IsWrong))
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                step.EntryOf(key)?.Key.Span ?? step.Span,
                $"'{key}' needs {needed}, and '{called.Name}' is not one",
                $"remove '{key}'"
            );
        }
    }

    /// <summary>A caller chooses its operation by the store behind the first endpoint.</summary>
    private void CheckSameStore(string service, YamlScalar endpoint)
    {
        if (
            ComponentGraph.PrimaryStoreOf(components, service, endpoint.Text)
            != ComponentGraph.PrimaryStoreOf(components, service)
        )
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                endpoint.Span,
                $"'{endpoint.Text}' does not forward to the same store as the first endpoint of '{service}'",
                "make it the first endpoint"
            );
        }
    }

    /// <summary>Checks a step with <c>on-miss</c> against the component that it calls.</summary>
    private void CheckLookup(EndpointCall call, YamlMap step)
    {
        if (call.CalledOnMiss.Count == 0 || ComponentGraph.Find(components, call.Component) is not { } called)
        {
            return;
        }

        (string Message, string Suggestion)? problem = (
            called.Options as ICacheOptions,
            call.HasHitRatio
        ) switch
        {
            (null, false) => (
                $"'{called.Name}' is not of kind cache, so it never misses",
                "add 'hit-ratio', or 'hit-ratio: 100%' to run the steps only if the call fails"
            ),
            (not null, true) => (
                $"'{called.Name}' is a cache, so its contents decide what is a hit",
                "remove 'hit-ratio'"
            ),
            ({ LoadingSetting: { } setting }, _) => (
                $"'{called.Name}' loads keys itself because of '{setting}'",
                $"remove 'on-miss' or '{setting}'"
            ),
            ({ Of: var store }, _) when !call.CalledOnMiss.Contains(store) => (
                $"no step of 'on-miss' calls '{store}', so nothing fills '{called.Name}'",
                $"add {{call: {store}}}"
            ),
            _ => null,
        };
        if (problem is var (message, suggestion))
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                step.EntryOf("on-miss")?.Key.Span ?? step.Span,
                message,
                suggestion
            );
        }
    }

    /// <summary>Reports endpoints of one service that forward to different stores. A service has one history.</summary>
    private void CheckSingleStore(PlannedComponent service)
    {
        (EndpointOutline Endpoint, string? Store)[] stores =
        [
            .. ComponentGraph
                .EndpointsWithStore(components, service)
                .Select(one =>
                    (one, Store: ComponentGraph.PrimaryStoreOf(components, service.Name, one.Name))
                )
                .DistinctBy(one => one.Store),
        ];
        if (stores is [var one, var other, ..])
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                NodeOf(service, other.Endpoint.Forwarded!).Span,
                $"the endpoints of '{service.Name}' can forward client operations to only one store, but "
                    + $"'{one.Endpoint.Name}' forwards to '{one.Store}' and '{other.Endpoint.Name}' to '{other.Store}'",
                "set 'forward: false' on this step, which then only reads"
            );
        }
    }

    private YamlMap NodeOf(PlannedComponent service, EndpointCall call) =>
        NodeOf(components, block, service, call);

    /// <summary>Returns the map of a step, or the nearest enclosing map that can be found.</summary>
    public static YamlMap NodeOf(
        IReadOnlyList<PlannedComponent> components,
        YamlMap block,
        PlannedComponent service,
        EndpointCall call
    )
    {
        YamlNode? node = block[service.Name] ?? FindPart(components, block, service);
        YamlMap nearest = node as YamlMap ?? block;
        foreach (string key in call.Path)
        {
            node = node is YamlList list
                ? list.Items[int.Parse(key, CultureInfo.InvariantCulture)]
                : (node as YamlMap)?[key];
            nearest = node as YamlMap ?? nearest;
        }

        return nearest;
    }

    /// <summary>Returns the map that holds the endpoints of a subcomponent, such as a deployment's service.</summary>
    private static YamlNode? FindPart(
        IReadOnlyList<PlannedComponent> components,
        YamlMap block,
        PlannedComponent part
    )
    {
        string parent = part.Parent!;
        string key = ComponentGraph.Find(components, parent)!.Kind.SubcomponentsKey!;
        var written =
            ((block[parent] as YamlMap)?[key] as YamlMap)?[part.Name[(parent.Length + 1)..]] as YamlMap;
        return written
            ?.Entries.Select(entry => entry.Value)
            .FirstOrDefault(value => (value as YamlMap)?["endpoints"] is not null);
    }

    /// <summary>An endpoint, or a component without endpoints that passes on the requested endpoint's name.</summary>
    private sealed record CallNode(PlannedComponent Component, string? Requested, EndpointOutline? Endpoint)
    {
        public string Name { get; } =
            (Endpoint?.Name ?? Requested) is { } name ? $"{Component.Name}/{name}" : Component.Name;

        public List<(string Name, double MeanCount)> Callees { get; } = [];
    }
}
