using Simulation.Components;
using Simulation.Kernel.Determinism;
using Simulation.Kernel.Options;
using Simulation.Language.Names;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Loader;

/// <summary>
/// Finds the nodes that components add to the topology, such as those of a planned shard or a Kubernetes cluster, so
/// that a fault can name them. They come from a deployment of the cell, so validation and the run have the same list.
/// </summary>
internal static class DeployedNodes
{
    private static readonly string[] PlaceKeys = ["nodes", "groups", "link", "links"];

    /// <summary>Returns the names of the deployed servers, or none if the faults name only declared places.</summary>
    /// <param name="bindAssuming">Binds the cell as if some nodes existed. Returns null if it is invalid.</param>
    public static IReadOnlyList<string> Of(
        YamlMap root,
        KindCatalog kinds,
        Func<IReadOnlyList<string>, ScenarioCell?> bindAssuming
    )
    {
        DeclaredNames declared = new(root, kinds);
        string[] undeclared =
        [
            .. from fault in (root["faults"] as YamlList)?.Items.OfType<YamlMap>() ?? []
            from key in PlaceKeys
            from name in NamesIn(fault[key])
            where !declared.Of(NameKind.Place).Contains(name)
            select name,
        ];

        // A component names its nodes after itself. Validation must start no program.
        bool IsOfComponent(string name) =>
            declared.Components.Any(component => name.StartsWith(component, StringComparison.Ordinal));
        return
            undeclared.Any(IsOfComponent)
            && bindAssuming(undeclared) is { } cell
            && cell.Components.All(component => component.Kind.Programs is null)
            ? ScratchThread.Run(() => Deploy(cell))
            : [];
    }

    private static string[] Deploy(ScenarioCell cell)
    {
        using LiveRun live = new(cell, new RunOptions());
        return [.. live.World.Topology.Nodes.Where(node => !node.IsClient).Select(node => node.Name)];
    }

    private static IEnumerable<string> NamesIn(YamlNode? node) =>
        node switch
        {
            YamlScalar name => [name.Text],
            YamlList list => list.Items.SelectMany(NamesIn),
            _ => [],
        };
}
