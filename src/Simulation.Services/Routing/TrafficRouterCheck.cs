using System.Globalization;
using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Stores;
using Simulation.Kernel.Options;

namespace Simulation.Services.Routing;

/// <summary>Checks a traffic router's options against its target.</summary>
internal static class TrafficRouterCheck
{
    /// <summary>Warns about a target on which some of the router's options cannot work.</summary>
    public static ConnectionProblem? FindTargetProblem(TrafficRouterOptions options, CalledComponent target)
    {
        ConnectionProblem? problem =
            target.Options is TrafficRouterOptions inner
                ? new(
                    "target",
                    $"the choices of '{target.Name}' have no effect on the clients of another traffic router",
                    $"write 'target: {(inner.Target is [var only] ? only : $"[{string.Join(", ", inner.Target)}]")}'"
                )
            : options.Health.Depth != HealthCheckDepth.Shallow && !target.Serves(KvFunction.Read)
                ? new(
                    "health",
                    $"'{target.Name}' refuses reads, so every health check of this depth fails",
                    "write 'depth: shallow'"
                )
            : null;
        return problem is null ? null : problem with { IsWarning = true };
    }

    /// <summary>Reports the endpoints where the target can have no replica. It is an error if all are empty.</summary>
    public static IEnumerable<TextMistake> FindEmptyEndpoints(
        TrafficRouterOptions options,
        ScenarioOutline scenario
    )
    {
        IReadOnlyList<string>[] ofEach = [.. options.Target.Select(scenario.PlacesOf)];
        string[] places = ofEach.Any(one => one is [])
            ? []
            : [.. ofEach.SelectMany(one => one).Distinct(StringComparer.Ordinal)];
        NodeSite[] hosts = [.. scenario.Servers.Where(server => places.Any(server.IsIn))];
        if (
            hosts.Length == 0
            || options.Target.Any(name => scenario.Components[name] is TrafficRouterOptions)
        )
        {
            return [];
        }

        (int Index, string Place)[] empty =
        [
            .. options.Order.Index().Where(endpoint => !hosts.Any(host => host.IsIn(endpoint.Item))),
        ];
        return empty.Select(endpoint => new TextMistake(
            0,
            endpoint.Place.Length,
            (options.Target is [var only] ? $"'{only}' has no replica" : "no target has a replica")
                + $" in '{endpoint.Place}'",
            $"name locations where it runs: {string.Join(", ", places)}"
        )
        {
            Path = ["order", endpoint.Index.ToString(CultureInfo.InvariantCulture)],
            IsWarning = empty.Length < options.Order.Count,
        });
    }
}
