using Simulation.Components.Placement;
using Simulation.Kernel.Topologies;
using Simulation.Language.Format;

namespace Simulation.Language.Names;

/// <summary>Interprets the keys of a workload's <c>clients</c>: a region, a zone, or <c>region/zone</c>.</summary>
internal sealed class ClientPlaces(IReadOnlyList<KeyValuePair<string, RegionOptions>> regions)
{
    private IEnumerable<Place> Zones =>
        from region in regions
        from zone in region.Value.Zones.Distinct(StringComparer.Ordinal)
        select new Place(region.Value.Cloud, region.Key, zone);

    /// <summary>The shortest key of each zone.</summary>
    public IEnumerable<string> ZoneKeys =>
        Zones.Select(zone => Find(zone.Zone) is [var only] && only == zone ? zone.Zone : zone.FullName());

    /// <summary>Returns the places that a key can mean. A region hides the zones with its name.</summary>
    public Place[] Find(string key)
    {
        if (regions.FirstOrDefault(region => region.Key == key).Value is { } named)
        {
            return [new(named.Cloud, key, Zone: "")];
        }

        Place[] qualified = [.. Zones.Where(zone => zone.FullName() == key)];
        return qualified.Length > 0 ? qualified : [.. Zones.Where(zone => zone.Zone == key)];
    }
}
