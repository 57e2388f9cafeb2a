using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Products;
using Simulation.Language.Format;
using Simulation.Language.Names;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Products;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>
/// Generates a single-region topology with dedicated nodes for each component, if the scenario has no
/// <c>topology</c> and refers to no location.
/// </summary>
internal static class DefaultTopology
{
    public const string Region = "lab";

    /// <summary>The component and workload keys that always refer to locations.</summary>
    private static readonly string[] LocationKeys = [RunsOnKey, "order", "primary"];

    /// <summary>The key that lists a component's nodes. Not every kind has it.</summary>
    private const string RunsOnKey = "runs-on";

    /// <summary>Adds the topology, unless the scenario has one or refers to locations.</summary>
    public static YamlMap AddDefaults(YamlMap root, KindCatalog kinds)
    {
        if (
            root["topology"] is not null
            || root.EntryOf("components") is not { Value: YamlMap { Entries: [_, ..] } components } entry
            || components.Entries.Any(one => one.Value is not YamlMap map || RefersToLocations(map))
            || ((root["workload"] as YamlList)?.Items ?? []).OfType<YamlMap>().Any(RefersToLocations)
        )
        {
            return root;
        }

        var nodes = new List<YamlNode>();
        YamlMap placed = components with
        {
            Entries =
            [
                .. components.Entries.Select(one =>
                    one with
                    {
                        Value = OnOwnNodes((YamlMap)one.Value, kinds, count =>
                        {
                            YamlNode[] own =
                            [
                                .. Enumerable
                                    .Range(1, count)
                                    .Select(number => Scalar(one.Value, $"{one.Key.Text}-{number}")),
                            ];
                            nodes.AddRange(own);
                            return own;
                        }),
                    }
                ),
            ],
        };
        YamlMap region = Map(root, ("nodes", new YamlList(root.Span, nodes)));
        YamlMap topology = Map(root, ("regions", Map(root, (Region, region))));
        return root.With(entry.Key, placed).With(Scalar(root, "topology"), topology);
    }

    /// <summary>Returns whether a component has processes, and says nothing about where they run.</summary>
    public static bool NeedsNodes(YamlMap component, ComponentKind kind) =>
        !LocationKeys.Any(key => component[key] is not null)
        && OptionProperty.Of(kind.OptionsType).Any(option => option.Key == RunsOnKey)
        && kind.Sizing(Activator.CreateInstance(kind.OptionsType)!)?.NeedsServers != false;

    /// <summary>Places a component on its usual number of nodes.</summary>
    /// <param name="create">Creates a number of nodes, and returns their names.</param>
    public static YamlMap OnOwnNodes(YamlMap component, KindCatalog kinds, Func<int, YamlNode[]> create)
    {
        (int count, IReadOnlyList<KeyValuePair<string, string>> options) = DeploymentOf(component, kinds);
        return WithRunsOn(component, component.KindIn(kinds), create(count)).WithDefaults(options);
    }

    /// <summary>Enumerates the nodes of the written or generated topology. An invalid one has none.</summary>
    public static IEnumerable<NodeSite> NodesOf(YamlMap root, BindContext context)
    {
        BindContext silent = context with { Problems = new ProblemList() };
        YamlMap placed = new Totals(silent.Problems).Check(AddDefaults(root, context.Kinds));
        if (
            placed["topology"] is YamlMap written
            && OptionsBinder.Bind<TopologyOptions>(written, silent) is { } topology
            && !silent.Problems.HasErrors
        )
        {
            foreach (var node in TopologyBuilder.NodesOf(topology))
            {
                yield return new(node.Name, node.Place);
            }
        }
    }

    /// <summary>Sets <c>runs-on</c> to the nodes, or to the first one if the kind runs on a single node.</summary>
    private static YamlMap WithRunsOn(YamlMap component, ComponentKind? kind, YamlNode[] nodes)
    {
        Type? type = kind is null
            ? typeof(string[])
            : OptionProperty.Of(kind.OptionsType).FirstOrDefault(option => option.Key == RunsOnKey)?.Type;
        return type is null
            ? component
            : component.With(
                Scalar(component, RunsOnKey),
                type == typeof(string) && nodes is [var first, ..]
                    ? first
                    : new YamlList(component.Span, nodes)
            );
    }

    private static bool RefersToLocations(YamlMap map) =>
        LocationKeys.Any(key => map[key] is not null)
        || (
            map[DefaultLocations.ClientsKey] is YamlMap clients
            && clients.Keys.Any(region => region != Region)
        );

    /// <summary>Returns the number of nodes to create for a component, and its default options on them.</summary>
    private static (int Nodes, IReadOnlyList<KeyValuePair<string, string>> Options) DeploymentOf(
        YamlMap component,
        KindCatalog kinds
    )
    {
        WrittenOptions written = component.Options();
        int groupsApart = CountGroupsApart(component);
        int NodesFor(int replicas) => groupsApart * (written.Count("replication.factor") ?? replicas);
        if (NamedProduct.Of(component, kinds) is not { Entry.Key.Text: NamedProduct.Key } product)
        {
            ComponentKind? kind = component.KindIn(kinds);
            int wanted = kind?.DefaultNodeCount(written) ?? ComponentKind.CopiesUsual;
            return (Math.Max(wanted, NodesFor(ComponentKind.CopiesUsual)), kind?.DefaultsOnOwnNodes ?? []);
        }

        ProductExpansion expansion = product.ExpansionOf(component);
        int smallest = expansion.Nodes;
        int factor = new WrittenOptions(path =>
            expansion.Keys.FirstOrDefault(key => key.Path == path).Value
        ).Count("replication.factor")
            ?? smallest;
        int nodes = Math.Max(
            Math.Max(smallest, NodesFor(factor)),
            Math.Max(written.Count("replication.factor") ?? 1, written.Count("shards") ?? 1)
        );
        bool hasFactor = nodes > smallest || IsDedicated(written);
        return (
            nodes,
            hasFactor ? [new("replication.factor", $"{(groupsApart > 0 ? factor : smallest)}")] : []
        );
    }

    /// <summary>Returns the number of replica groups that get their own nodes, or 0 if they share nodes.</summary>
    private static int CountGroupsApart(YamlMap component)
    {
        WrittenOptions written = component.Options();
        int shards = written.Count("shards") ?? 1;
        if (IsDedicated(written))
        {
            return written.Text("decision-log") == "coordinator-group" ? shards + 1 : shards;
        }

        // Shards on the same nodes would share their CPUs, so more shards would add no capacity.
        bool hasCpu =
            component["cpu"] is YamlMap or YamlScalar { IsNull: false, Text: not ("off" or "none") };
        return hasCpu && shards > 1 ? shards : 0;
    }

    private static bool IsDedicated(WrittenOptions written) =>
        (written.Text("placement") ?? written.Text("placement.rule")) == "dedicated";

    private static YamlScalar Scalar(YamlNode source, string text) => new(source.Span, text, IsPlain: true);

    private static YamlMap Map(YamlNode source, params ReadOnlySpan<(string Key, YamlNode Value)> entries)
    {
        var all = new List<YamlEntry>();
        foreach ((string key, YamlNode value) in entries)
        {
            all.Add(new YamlEntry(Scalar(source, key), value));
        }

        return new YamlMap(source.Span, all);
    }
}
