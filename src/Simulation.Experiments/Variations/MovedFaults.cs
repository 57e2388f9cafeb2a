using Simulation.Components.Placement;
using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Topologies;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;
using static Simulation.Scenarios.Yaml.ScenarioDocument;

namespace Simulation.Experiments.Variations;

/// <summary>Derives the scenarios in which the written faults follow a layout to its other places.</summary>
internal sealed class MovedFaults(PlacedDesign written, PlacedDesign layout)
{
    /// <summary>The keys of a fault whose values name places.</summary>
    private static readonly string[] PlaceKeys =
    [
        "nodes",
        "zones",
        "regions",
        "clouds",
        "region",
        "groups",
        "link",
        "links",
    ];

    private readonly PlannedFault[] _faults = [.. PlacedDesign.FaultsOf(layout.Run.Scenario!)];
    private readonly string[] _components = [.. layout.Run.Scenario!.Components.Select(one => one.Name)];

    /// <summary>Returns each scenario with the condition that describes it.</summary>
    public IEnumerable<(ScenarioDocument Scenario, string Condition)> All()
    {
        // Events and assumptions refer to the written places.
        ScenarioDocument scenario = Parse(layout.Run.Resolved).Without("reached", "stop", Assumptions.Key);
        ScenarioDocument closed = _faults.Aggregate(scenario, WithoutBridges);
        if (!ReferenceEquals(closed, scenario))
        {
            yield return (closed, "if the new nodes do not reach both sides of the partition");
        }

        foreach (
            var moved in AgainstNewLeaders(closed).Concat(_faults.SelectMany(one => Elsewhere(closed, one)))
        )
        {
            yield return moved;
        }
    }

    /// <summary>Returns the key, the level and the name of the one place that a fault hits, or null.</summary>
    private static (string Key, string Level, string Name)? PlaceOf(PlannedFault fault) =>
        fault.Options switch
        {
            ZoneOutageOptions outage => ("zone", "zone", outage.Zone),
            RegionOutageOptions outage => ("region", "region", outage.Region),
            CloudOutageOptions outage => ("cloud", "cloud", outage.Cloud),
            RegionIsolatedOptions isolated => ("region", "region", isolated.Region),
            NodeTarget { Zones: [var zone] } => ("zones", "zone", zone),
            NodeTarget { Regions: [var region] } => ("regions", "region", region),
            NodeTarget { Clouds: [var cloud] } => ("clouds", "cloud", cloud),
            _ => null,
        };

    private static string NameAt(string level, Place place) =>
        level switch
        {
            "zone" => place.Zone,
            "region" => place.Region,
            _ => place.Cloud,
        };

    /// <summary>Replaces names in a value or in nested lists.</summary>
    public static YamlNode Rename(YamlNode node, Dictionary<string, string> names) =>
        node switch
        {
            YamlList list => list with { Items = [.. list.Items.Select(one => Rename(one, names))] },
            YamlScalar name when names.TryGetValue(name.Text, out string? other) => name with
            {
                Text = other,
                IsPlain = false,
            },
            _ => node,
        };

    /// <summary>Repeats the fault of one zone, region or cloud in each other one that has a process.</summary>
    private IEnumerable<(ScenarioDocument, string)> Elsewhere(ScenarioDocument scenario, PlannedFault fault)
    {
        if (PlaceOf(fault) is not var (key, level, hit))
        {
            yield break;
        }

        // Several regions can have a zone of one name, so a fault may name both.
        IReadOnlyList<string> regions = level == "zone" ? ((NodeTarget)fault.Options).Regions : [];
        bool IsHit(Place place) =>
            (level == "zone" ? place.IsInZone(hit) : NameAt(level, place) == hit)
            && (regions is [] || regions.Contains(place.Region));
        bool isQualified = level == "zone" && hit.Contains('/', StringComparison.Ordinal);
        string NameOf(Place place) => isQualified ? $"{place.Region}/{place.Zone}" : NameAt(level, place);
        string Describe(Place place) => regions is [] ? NameOf(place) : $"{place.Region}/{place.Zone}";

        IEnumerable<Place> others = layout
            .UsedNodes.Select(node => node.Place)
            .Where(place => NameAt(level, place).Length > 0 && !IsHit(place))
            .DistinctBy(Describe, StringComparer.Ordinal);
        foreach (Place place in others)
        {
            // Clients that go down with their place would hide its outage.
            string name = Quote(NameOf(place));
            ScenarioDocument moved = scenario
                .With($"faults.{fault.Id}.{key}", key == level ? name : $"[{name}]")
                .With($"faults.{fault.Id}.clients", "spared");
            yield return (
                regions is [] ? moved : moved.With($"faults.{fault.Id}.regions", $"[{Quote(place.Region)}]"),
                $"if '{fault.Id}' hits {level} {Describe(place)} instead"
            );
        }
    }

    /// <summary>Repeats the faults against each leader that has left a place that they single out.</summary>
    private IEnumerable<(ScenarioDocument, string)> AgainstNewLeaders(ScenarioDocument scenario)
    {
        foreach (string component in _components)
        {
            var escapes =
                from target in _faults.SelectMany(TargetsOf)
                from old in written.LeadersOf(component)
                from now in layout.LeadersOf(component).Except(written.LeadersOf(component))
                where target.Any(old.IsIn) && !target.Any(now.IsIn)
                select (Old: old, Now: now);
            foreach ((NodeSite old, NodeSite now) in escapes.Take(1))
            {
                string place =
                    old.Place.Region == now.Place.Region ? $"on {now.Name}" : $"in {now.Place.Region}";
                string condition = $"follow the leader of {component} {place}";
                Dictionary<string, string> names = ExchangeOf(old, now);
                ScenarioDocument moved = WithFaultsRenamed(scenario, names);
                yield return (moved, $"if the faults {condition}");
                if (WithClientsRenamed(moved, names) is { } mirrored)
                {
                    yield return (mirrored, $"if the faults and the clients {condition}");
                }
            }
        }
    }

    /// <summary>Returns each set of places that a fault singles out. An outage is repeated everywhere anyway.</summary>
    private IEnumerable<IReadOnlyList<string>> TargetsOf(PlannedFault fault) =>
        fault.Options switch
        {
            OutageTarget => [],
            RegionIsolatedOptions isolated =>
            [
                [isolated.Region],
            ],
            PartitionOptions { Groups: [_, ..] groups } => groups.Where(side =>
                groups.Any(other => other != side && SizeOf(other) >= SizeOf(side))
            ),
            NetworkTarget { Link: [_, ..] link } => [link],
            NetworkTarget { Links: [_, ..] links } => links,
            NodeTarget target => [target.Nodes, target.Zones, target.Regions, target.Clouds],
            _ => [],
        };

    private int SizeOf(IReadOnlyList<string> side) => written.UsedNodes.Count(node => side.Any(node.IsIn));

    /// <summary>Maps the names of two nodes to each other, and those of their zones, regions and clouds.</summary>
    private Dictionary<string, string> ExchangeOf(NodeSite old, NodeSite now)
    {
        (string Old, string Now)[] pairs =
        [
            (layout.Nodes.Any(one => one.Name == old.Name) ? old.Name : "", now.Name),
            (old.Place.Zone, now.Place.Zone),
            ($"{old.Place.Region}/{old.Place.Zone}", $"{now.Place.Region}/{now.Place.Zone}"),
            (old.Place.Region, now.Place.Region),
            (old.Place.Cloud, now.Place.Cloud),
        ];
        Dictionary<string, string> names = new(StringComparer.Ordinal);
        foreach ((string one, string other) in pairs.Where(pair => pair is ([_, ..], [_, ..])))
        {
            (names[one], names[other]) = (other, one);
        }

        return names;
    }

    /// <summary>
    /// Moves the clients too, because an isolated leader does harm only to those that still reach it. That changes
    /// their latencies, so only the expectations about data remain. Returns null if there are none or no client moves.
    /// </summary>
    private ScenarioDocument? WithClientsRenamed(ScenarioDocument scenario, Dictionary<string, string> names)
    {
        ScenarioCell cell = layout.Run.Scenario!;
        YamlNode[] expectations =
        [
            .. cell
                .Expectations.Where(one =>
                    one.File is null && DataClaims.IsAboutData(Claims.Of(one.Expectation))
                )
                .Select(one => StretchedScenario.EntryOf(one, one.During)),
        ];
        ScenarioDocument mirrored = scenario;
        foreach ((int index, WorkloadOptions workload) in cell.Workloads.Index())
        {
            KeyValuePair<string, int>[] clients =
            [
                .. workload.Clients.Select(one =>
                    KeyValuePair.Create(names.GetValueOrDefault(one.Key, one.Key), one.Value)
                ),
            ];
            if (clients.Except(workload.Clients).Any())
            {
                string groups = string.Join(", ", clients.Select(one => $"{Quote(one.Key)}: {one.Value}"));
                mirrored = mirrored.With($"workload.{index}.clients", $"{{{groups}}}");
            }
        }

        return expectations is [] || ReferenceEquals(mirrored, scenario)
            ? null
            : mirrored
                .Without("report", "slo", "liveness")
                .With("expect", new YamlList(scenario.Root.Span, expectations));
    }

    private ScenarioDocument WithFaultsRenamed(ScenarioDocument scenario, Dictionary<string, string> names)
    {
        IEnumerable<string> paths = _faults
            .Where(fault => fault.Options is not OutageTarget)
            .SelectMany(_ => PlaceKeys, (fault, key) => $"faults.{fault.Id}.{key}");
        return paths.Aggregate(scenario, (changed, path) =>
            changed.Find(path) is { } value ? changed.With(path, Rename(value, names)) : changed
        );
    }

    /// <summary>
    /// Puts new replicas on a side of a partition that divides all written replicas of their component. A node that is
    /// in no group would reach both sides.
    /// </summary>
    private ScenarioDocument WithoutBridges(ScenarioDocument scenario, PlannedFault fault)
    {
        if (fault.Options is not PartitionOptions { Groups: [_, ..] groups })
        {
            return scenario;
        }

        IReadOnlyList<string>? SideOf(NodeSite node) => groups.FirstOrDefault(side => side.Any(node.IsIn));

        // A node joins the rest of its region, unless the partition divides that or it is a new site.
        IReadOnlyList<string> NewSideOf(NodeSite node) =>
            written
                .UsedNodes.Where(one => one.Place.Region == node.Place.Region)
                .Select(SideOf)
                .OfType<IReadOnlyList<string>>()
                .Distinct()
                .ToArray()
                is [var only]
                ? only
                : groups.Reverse().MaxBy(SizeOf)!;

        NodeSite[] bridges =
        [
            .. _components
                .Where(component => written.ReplicasOf(component).All(node => SideOf(node) is not null))
                .SelectMany(layout.ReplicasOf)
                .Where(node => SideOf(node) is null)
                .Distinct(),
        ];
        IEnumerable<string> sides = groups.Select(side =>
            LayoutDraft.ListOf(
                side.Concat(bridges.Where(node => NewSideOf(node) == side).Select(node => node.Name))
            )
        );
        return bridges is []
            ? scenario
            : scenario.With($"faults.{fault.Id}.groups", $"[{string.Join(", ", sides)}]");
    }
}
