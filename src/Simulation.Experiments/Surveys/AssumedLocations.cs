using System.Globalization;
using Simulation.Scenarios.Format;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Cli.Surveys;

/// <summary>Applies the assumptions about locations, whose alternatives depend on the place that fails.</summary>
internal sealed class AssumedLocations(ScenarioCell cell)
{
    private const string RunsOn = ".runs-on";
    private const string Replicas = ".replicas";
    private const string Primary = ".primary-backup.primary";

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
                scenario = scenario.With(path, $"[{inside}]");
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
            if (hosts.FirstOrDefault(node => failed.Contains(node) == isWorse) is { } host)
            {
                scenario = scenario.With(path, isWorse ? inside : ScenarioDocument.Quote(host));
            }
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

    private IEnumerable<string> NodesIn(string place) =>
        TopologyBuilder
            .NodesOf(cell.Options.Topology)
            .Where(node => node.Name == place || TopologyBuilder.IsIn(node.Place, place))
            .Select(node => node.Name);
}
