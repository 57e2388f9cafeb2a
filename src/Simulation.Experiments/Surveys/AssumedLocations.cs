using Simulation.Scenarios.Format;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Cli.Surveys;

/// <summary>Applies the assumptions about locations, whose alternatives depend on the place that fails.</summary>
internal sealed class AssumedLocations(ScenarioCell cell)
{
    private const string RunsOn = ".runs-on";
    private const string Primary = ".primary-backup.primary";

    /// <summary>The topology without the regions that only stand for an unknown location.</summary>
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
        set == AlternativeEffect.Worse ? EndingIn(RunsOn).Concat(EndingIn(Primary)) : EndingIn(Primary);

    /// <summary>Moves components and primaries into the failed place, or in the better case primaries out.</summary>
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
