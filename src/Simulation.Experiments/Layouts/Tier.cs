using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Experiments.Variations;
using Simulation.Kernel.Topologies;
using Simulation.Language.Format;
using Simulation.Language.Options;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Layouts;

/// <summary>The components of a design that share servers.</summary>
internal sealed class Tier
{
    /// <summary>A single server is lost with its place.</summary>
    public const int SurvivingSizeMin = 2;

    /// <summary>The regions, zones and clouds to which it is limited. Empty if it may run anywhere.</summary>
    private readonly string[] _limits;

    private Tier(PlannedComponent[] components, string[] namedNodes, string[] limits) =>
        (Components, NamedNodes, _limits) = (components, namedNodes, limits);

    public IReadOnlyList<PlannedComponent> Components { get; }

    /// <summary>The nodes that its components' <c>runs-on</c> lists name.</summary>
    public IReadOnlyList<string> NamedNodes { get; }

    /// <summary>Whether it has every node of the topology, so that no <c>runs-on</c> is needed.</summary>
    public bool IsWhole { get; private init; }

    public string Name => string.Join(" + ", Components.Select(one => one.Name));

    /// <inheritdoc cref="ComponentSizing.IsScalable"/>
    public bool IsScalable => Components.All(one => SizingOf(one).IsScalable);

    /// <inheritdoc cref="ComponentSizing.IsFixed"/>
    public bool IsFixed => Components.All(one => SizingOf(one).IsFixed);

    /// <summary>The fewest servers of a scalable tier.</summary>
    public int Minimum =>
        Math.Max(IsFixed ? 1 : SurvivingSizeMin, Components.Max(one => SizingOf(one).Minimum));

    /// <summary>Returns one tier with all components, as in a file without <c>runs-on</c>.</summary>
    public static Tier WholeOf(ScenarioCell cell)
    {
        PlannedComponent[] placed = [.. AllOf(cell).SelectMany(one => one.Components)];
        return new(placed is [] ? [.. cell.Components] : placed, [], []) { IsWhole = true };
    }

    /// <summary>Returns the tiers of a design. Those with data come first, so that the first zone leads.</summary>
    public static Tier[] AllOf(ScenarioCell cell)
    {
        LayoutDraft written = new(cell);
        HashSet<string> nodes = [.. written.Nodes.Select(one => one.Name)];
        List<Tier> tiers = [];
        IEnumerable<string> inFileOrder = (cell.Stages!.Translated["components"] as YamlMap)?.Keys ?? [];
        foreach (
            PlannedComponent component in inFileOrder.SelectMany(name =>
                cell.Components.Where(one => one.Name == name)
            )
        )
        {
            IReadOnlyList<string> places = written.PlacesOf(component.Name);
            string[] named = [.. places.Where(nodes.Contains)];
            if (named is [] && !SizingOf(component).NeedsServers)
            {
                continue;
            }

            List<Tier> joined = tiers.FindAll(one =>
                one.NamedNodes.Intersect(named, StringComparer.Ordinal).Any()
            );
            tiers.RemoveAll(joined.Contains);
            tiers.Add(
                new(
                    [.. joined.SelectMany(one => one.Components), component],
                    [.. joined.SelectMany(one => one.NamedNodes).Union(named, StringComparer.Ordinal)],
                    named is [] ? [.. places] : []
                )
            );
        }

        return [.. tiers.OrderBy(one => one.IsScalable)];
    }

    public static ComponentSizing SizingOf(PlannedComponent component) =>
        RunsOnTypeOf(component) switch
        {
            null => ComponentSizing.WithoutServers,
            _ when HasOneNode(component) => new(IsScalable: true) { IsFixed = true },
            _ => component.Kind.Sizing(component.Options) ?? new(IsScalable: !component.Kind.HoldsData),
        };

    /// <summary>Returns whether a component's <c>runs-on</c> takes one node instead of a list.</summary>
    public static bool HasOneNode(PlannedComponent component) => RunsOnTypeOf(component) == typeof(string);

    public bool Includes(string? component) => Components.Any(one => one.Name == component);

    public bool Allows(Place place) => _limits is [] || Array.Exists(_limits, name => place.IsIn(name));

    /// <summary>Returns the zones of a region that it may use. A region without zones is one.</summary>
    public Place[] PlacesIn(string name, RegionOptions region) =>
        [
            .. Enumerable
                .Range(0, Math.Max(1, region.Zones.Count))
                .Select(index => TopologyBuilder.PlaceOf(name, region, index))
                .Where(Allows),
        ];

    /// <summary>Returns its servers in a layout of its design.</summary>
    public NodeSite[] NodesIn(ScenarioCell layout)
    {
        LayoutDraft draft = new(layout);
        return
        [
            .. draft.Nodes.Where(node => IsWhole || Components.Any(one => draft.MayRunOn(one.Name, node))),
        ];
    }

    private static Type? RunsOnTypeOf(PlannedComponent component) =>
        OptionProperty.Of(component.Kind.OptionsType).FirstOrDefault(option => option.Key == "runs-on")?.Type;
}
