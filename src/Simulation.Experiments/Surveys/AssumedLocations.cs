using System.Globalization;
using Simulation.Language.Format;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Surveys;

/// <summary>Applies the assumptions about locations, whose alternatives depend on the place that fails.</summary>
internal sealed class AssumedLocations(ScenarioCell cell)
{
    private const string RunsOn = ".runs-on";
    private const string Replicas = ".replicas";
    private const string Primary = ".primary-backup.primary";

    /// <summary>The keys of a store that name some of its nodes.</summary>
    private static readonly string[] MemberKeys =
    [
        ".arbiterOnly",
        ".hidden",
        ".votes",
        ".priority",
        ".primary-backup.witnesses",
    ];

    /// <summary>The topology without the regions that only represent an unknown location.</summary>
    public TopologyOptions KnownTopology =>
        cell.Options.Topology with
        {
            Regions =
            [
                .. cell.Options.Topology.Regions.Where(region =>
                    !EndingIn($"topology.regions.{region.Key}").Any()
                ),
            ],
        };

    /// <summary>Returns the assumptions that the most or least favourable case changes.</summary>
    public IEnumerable<AssumptionOptions> In(AlternativeEffect set) =>
        EndingIn(set == AlternativeEffect.Worse ? RunsOn : Replicas).Concat(EndingIn(Primary));

    /// <summary>Moves components and primaries into the failed place, or in the better case avoids it.</summary>
    public ScenarioDocument Apply(ScenarioDocument scenario, string place, AlternativeEffect set)
    {
        string inside = ScenarioDocument.Quote(place);
        HashSet<string> failed = [.. NodesIn(place)];
        foreach (string path in In(set).Select(one => one.Path!))
        {
            if (path.EndsWith(RunsOn, StringComparison.Ordinal))
            {
                scenario = MovedInto(scenario, path[..^RunsOn.Length], place);
                continue;
            }

            if (path.EndsWith(Replicas, StringComparison.Ordinal))
            {
                scenario = WithSurvivorsOnly(scenario, path[..^Replicas.Length], failed);
                continue;
            }

            IEnumerable<string> hosts = scenario.Find(path[..^Primary.Length] + RunsOn)
                is YamlList { Items.Count: > 0 } places
                ? places.Items.OfType<YamlScalar>().SelectMany(one => NodesIn(one.Text))
                : TopologyBuilder.NodesOf(cell.Options.Topology).Select(node => node.Name);
            bool isWorse = set == AlternativeEffect.Worse;
            string store = path[..^Primary.Length];
            string[] special =
            [
                .. MemberKeys.SelectMany(key =>
                    NamesIn(scenario.Find(store + key))
                        .Where(node => scenario.TextAt($"{store}.priority.{node}") is null or "0")
                ),
            ];
            if (
                hosts
                    .Except(special, StringComparer.Ordinal)
                    .FirstOrDefault(node => failed.Contains(node) == isWorse) is
                { } host
            )
            {
                scenario = scenario.With(
                    path,
                    isWorse && special.Length == 0 ? inside : ScenarioDocument.Quote(host)
                );
            }
        }

        return scenario;
    }

    /// <summary>Returns the keys of a map or the items of a list.</summary>
    public static IEnumerable<string> NamesIn(YamlNode? node) =>
        (node as YamlMap)?.Keys
        ?? (node as YamlList)?.Items.OfType<YamlScalar>().Select(one => one.Text)
        ?? [];

    /// <summary>Moves a component into a place. An arbiter keeps its size, and members keep their roles.</summary>
    private ScenarioDocument MovedInto(ScenarioDocument scenario, string component, string place)
    {
        string[] before = [.. NamesIn(scenario.Find(component + RunsOn))];
        string[] after = [.. NodesIn(place).Select(ScenarioDocument.Quote)];
        string[] keys = Array.FindAll(MemberKeys, key =>
            scenario.Find(component + key) is YamlList or YamlMap
        );
        if (
            after.Length < before.Length
            || (keys.Length == 0 && !component.EndsWith(".arbiter", StringComparison.Ordinal))
        )
        {
            return scenario.With(component + RunsOn, $"[{ScenarioDocument.Quote(place)}]");
        }

        foreach (string path in keys.Append(RunsOn).Select(key => component + key))
        {
            bool isMap = scenario.Find(path) is YamlMap;
            string items = string.Join(
                ", ",
                NamesIn(scenario.Find(path))
                    .Select(node =>
                        (
                            after.ElementAtOrDefault(Array.IndexOf(before, node))
                            ?? ScenarioDocument.Quote(node)
                        ) + (isMap ? $": {scenario.TextAt($"{path}.{node}")}" : "")
                    )
            );
            scenario = scenario.With(path, isMap ? $"{{{items}}}" : $"[{items}]");
        }

        return scenario;
    }

    /// <summary>Removes the replicas that will fail, as an ideal load balancer does, if others remain.</summary>
    private ScenarioDocument WithSurvivorsOnly(
        ScenarioDocument scenario,
        string component,
        HashSet<string> failed
    )
    {
        IReadOnlyList<YamlNode> places = (scenario.Find(component + RunsOn) as YamlList)?.Items ?? [];
        YamlScalar[] kept =
        [
            .. places.OfType<YamlScalar>().Where(one => !failed.IsSupersetOf(NodesIn(one.Text))),
        ];
        return
            kept.Length > 0
            && int.TryParse(
                scenario.TextAt(component + Replicas),
                CultureInfo.InvariantCulture,
                out int count
            )
            ? scenario
                .With(component + RunsOn, new YamlList(scenario.Root.Span, [.. kept]))
                .With(component + Replicas, $"{Math.Max(1, count * kept.Length / places.Count)}")
            : scenario;
    }

    private IEnumerable<AssumptionOptions> EndingIn(string keys) =>
        cell.Options.Assumptions.Where(one =>
            one.Marks == AssumptionMark.Location && one.Path!.EndsWith(keys, StringComparison.Ordinal)
        );

    /// <summary>Returns the nodes in a zone, region or cloud, or the node with that name.</summary>
    public IEnumerable<string> NodesIn(string place) =>
        TopologyBuilder
            .NodesOf(cell.Options.Topology)
            .Where(node => node.Name == place || node.Place.IsIn(place))
            .Select(node => node.Name);
}
