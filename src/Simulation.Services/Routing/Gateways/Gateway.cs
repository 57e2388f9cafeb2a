using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;

namespace Simulation.Services.Routing.Gateways;

/// <summary>
/// An API gateway that routes by key, validates tokens, limits rates, coalesces reads, sheds load and
/// aggregates responses.
/// </summary>
internal static class Gateway
{
    /// <summary>The catalogue entry.</summary>
    public static ComponentKind Kind { get; } = new GatewayDefinition();
}

/// <summary>Defines <c>kind: gateway</c>.</summary>
internal sealed class GatewayDefinition : ModelDefinition<GatewayOptions>
{
    public override string Name => "gateway";

    public override string Summary =>
        "An API gateway that routes requests to backends, with authentication, rate limits and "
        + "load shedding.";

    public override bool HoldsData => false;

    public override string? Part => ComponentPart.Front;

    internal override bool NeedsCaller => true;

    public override IReadOnlyList<ComponentMetric> Metrics => GatewayMeters.Metrics;

    public override IReadOnlyList<Headline> Headlines =>
        [
            Headline.Percentage("rate-limited requests", "limited", "requests").Leading().Charted(),
            Headline.Percentage("shed requests", "shed", "requests").Leading().Charted(),
            Headline.Percentage("coalesced reads", "coalesced", "requests"),
            Headline.Total("unauthorized requests", "unauthorized"),
            Headline.P99("p99 response time", "answer-time").Charted(),
        ];

    public override IReadOnlyList<Func<ComponentNumbers, ComponentTable?>> Tables => [GatewayReport.Of];

    public override IReadOnlyList<string> Dependencies(GatewayOptions options) => options.Uses;

    public override bool UsesClient(GatewayOptions options, string dependency) =>
        dependency != options.Auth?.KeysFrom && dependency != options.Limit?.Shared;

    public override int DefaultNodeCount(WrittenOptions written) => 1;

    public override ConnectionProblem? CheckConnection(GatewayOptions options, CalledComponent target)
    {
        if (!options.Backends.Contains(target.Name))
        {
            return null;
        }

        bool isRead = options.Routes.Any(route =>
            route.Together.Count > 0 && route.AllBackends.Contains(target.Name)
        );
        return target.FindUncallable("routes")
            ?? (
                isRead && !target.ServesReads
                    ? new(
                        "routes",
                        $"'{target.Name}' accepts only writes, but a route with 'together' only reads",
                        $"give '{target.Name}' its own route, without 'together'"
                    )
                    : null
            );
    }

    /// <summary>Returns whether any route supports the operation on all its backends.</summary>
    public override bool Supports(
        GatewayOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    )
    {
        bool isRead = KvFunctions.IsRead(function);
        return options.Routes.Any(route =>
            (isRead || route.Together.Count == 0)
            && route.AllBackends.All(part => dependencySupports(part, function))
        );
    }

    public override IReadOnlyList<WriteFlow> WriteFlows(GatewayOptions options, string name) =>
        options
            .Routes.Where(route => route.Together.Count == 0)
            .Select(route => route.To)
            .Distinct()
            .ToArray() switch
        {
            [string only] => [WriteFlow.Forward(only)],
            string[] backends => [.. backends.Select(WriteFlow.OneOf)],
        };

    internal override IEnumerable<SetupFact> Facts(GatewayOptions options)
    {
        yield return SetupFact.Instances("replica");
        if (options.Limit is { } limit)
        {
            yield return SetupFact.Text(
                FactTopic.Limit,
                "limit.rate",
                limit.Rate.ToString(),
                "rate limit of "
            );
        }
    }

    public override Component Deploy(ComponentDeployment deployment, GatewayOptions options)
    {
        World world = deployment.World;
        Component[] behind = [.. options.Backends.Select(deployment.Find)];
        Node[] nodes = world.Topology.ServersIn(options.RunsOn);
        ProcessRef[] replicas =
        [
            .. nodes.Select(
                (node, number) =>
                    world.Deploy(node, $"{deployment.Name}@{node.Name}", () =>
                        new GatewayReplica(number, deployment.Name, options, behind, deployment.Find)
                    )
            ),
        ];
        GatewayRoute[] writable = [.. options.Routes.Where(route => route.Together.Count == 0)];
        Component store = writable.Length == 0 ? behind[0] : deployment.Find(writable[0].To);
        return new Component(
            deployment.Name,
            $"routes to {string.Join(" ", options.Backends)}",
            replicas,
            store.Truth
        )
        {
            AnswersProbes = true,
            ServesHttp = true,
            BackendOf = key => options.Routes.FirstOrDefault(route => route.Matches(key))?.To,
            Endpoints = new Endpoints(replicas),
            Holders = store.Holders,
        };
    }
}
