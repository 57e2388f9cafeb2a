using Simulation.Components.Workloads;
using Simulation.Experiments.Surveys;
using Simulation.Experiments.Variations;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Topologies;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Layouts;

/// <summary>Chooses the regions in which the search places nodes, and their order. The first is the home.</summary>
internal sealed class SiteOrder
{
    /// <summary>Three sites are the fewest that keep a majority after the loss of any one.</summary>
    private const int SitesMax = 3;

    private readonly ScenarioCell _cell;
    private readonly string _level;
    private readonly Func<Place, Place, Distribution> _latencyBetween;
    private readonly Dictionary<Distribution, double> _means = new(ReferenceEqualityComparer.Instance);
    private readonly Place[] _sites;

    /// <summary>
    /// The sites that a written setting such as <c>primary</c> names, and that a layout therefore needs.
    /// </summary>
    private readonly Place[] _named;

    private SiteOrder(ScenarioCell cell, string level)
    {
        (_cell, _level, _latencyBetween) = (cell, level, TopologyBuilder.LatenciesOf(cell.Options.Topology));
        Place[] all = [.. Sites.Of(cell).Select(site => new Place(site.Value.Cloud, site.Key, Zone: ""))];
        Place[] offered = Array.FindAll(all, site =>
            ManagedProducts.Of(cell).All(one => one.Product.Provider!.MayOwn([site.Cloud]))
        );

        // If the provider has too few places, the other sites stay, so that the report can say why they do not help.
        bool areEnough = offered.DistinctBy(DomainOf).Count() >= (IsWide ? 2 : 1);
        _sites = areEnough ? offered : all;
        HashSet<string> names = [.. Sites.SettingsOf(cell).SelectMany(one => one.Names)];
        _named = Array.FindAll(_sites, site => names.Contains(site.Region));
    }

    /// <summary>Whether one region cannot survive alone, so that a commit may have to wait for the second.</summary>
    private bool IsWide => _level is "region" or "cloud";

    /// <summary>Returns the regions with which a request and its commit travel the least.</summary>
    /// <param name="level">The level of the places whose loss the design must survive.</param>
    public static string[] Of(ScenarioCell cell, string level)
    {
        SiteOrder order = new(cell, level);
        Place[] homes = order._named is [] ? order._sites : order._named;
        return [.. homes.Select(order.SitesAround).MinBy(order.DelayOf)!.Select(site => site.Region)];
    }

    /// <summary>Adds the nearest sites to a home, in as many failure domains as possible.</summary>
    private List<Place> SitesAround(Place home)
    {
        List<Place> chosen = [home];
        while (chosen.Count < Math.Min(SitesMax, _sites.Length))
        {
            bool SharesDomain(Place site) => chosen.Exists(one => DomainOf(one) == DomainOf(site));
            chosen.Add(
                _sites
                    .Except(chosen)
                    .MinBy(site => (SharesDomain(site), !_named.Contains(site), Delay(home, site)))!
            );
        }

        return chosen;
    }

    private double DelayOf(List<Place> sites)
    {
        double request = _cell
            .Workloads.Select(one => DelayFromClients(one, sites[0]))
            .DefaultIfEmpty()
            .Average();
        return request + (IsWide && sites is [var home, var second, ..] ? Delay(home, second) : 0);
    }

    private double DelayFromClients(WorkloadOptions workload, Place site)
    {
        // By default, each region has one client.
        IReadOnlyList<KeyValuePair<string, int>> groups =
            workload.Clients.Count > 0
                ? workload.Clients
                : [.. _cell.Options.Topology.Regions.Select(region => KeyValuePair.Create(region.Key, 1))];
        double total = groups.Sum(one =>
            one.Value * Delay(TopologyBuilder.ClientPlace(_cell.Options.Topology, one.Key), site)
        );
        return total / Math.Max(1, groups.Sum(one => one.Value));
    }

    private double Delay(Place source, Place target)
    {
        Distribution latency = _latencyBetween(source, target);
        if (!_means.TryGetValue(latency, out double mean))
        {
            _means[latency] = mean = SurveySchedule.MeanNanosecondsOf(latency, seed: 1);
        }

        return mean;
    }

    private FailingPlace DomainOf(Place site) => FailingPlace.Of(_level, site.Region, site);
}
