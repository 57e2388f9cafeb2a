using System.Text.RegularExpressions;
using Simulation.Import.Input;
using Simulation.Import.Model;

namespace Simulation.Import.Layout;

/// <summary>Completes the locations that the inputs name, and gives one to each replica.</summary>
internal sealed partial class LocationPlanner(SystemModel model, ImportLog log)
{
    /// <summary>The region of the zones that name none.</summary>
    public const string DefaultRegion = "dc";

    private const int LocationsMax = 100;
    private const int UsualZones = 3;

    private readonly Location[] _named =
    [
        .. model.Placed.SelectMany(service => service.NamedLocations).Concat(model.Locations).Distinct(),
    ];

    /// <summary>Sets the locations of the model and of its services.</summary>
    /// <exception cref="ImportException">There are too many locations.</exception>
    public void Plan()
    {
        if (
            _named.DistinctBy(one => one.Zone ?? one.Region ?? one.Cloud, StringComparer.Ordinal).Count()
            > LocationsMax
        )
        {
            throw new ImportException(
                $"the inputs name over {LocationsMax} zones and regions. Import a part of the system."
            );
        }

        List<Location> all = [.. _named.Select(Complete).Distinct()];

        // So far the model has only the locations of Node objects, which show all zones of a cluster.
        if (model.Locations.Count == 0)
        {
            AddAssumedZones(all);
        }

        model.Locations.Clear();
        model.Locations.AddRange(
            all.Where(one => one.Zone is not null || !all.Exists(other => other != one && IsIn(other, one)))
                .OrderBy(one => $"{one.Cloud} {one.Region} {one.Zone}", StringComparer.Ordinal)
        );
        if (all.Count > 0)
        {
            model.Placed.ToList().ForEach(service => service.Locations = Place(service));
        }
    }

    private static bool IsIn(Location location, Location area) =>
        area == (area.Zone is null ? location with { Zone = null } : location);

    private static string? Only(IEnumerable<string?> values) =>
        values.OfType<string>().Distinct(StringComparer.Ordinal).ToArray() is [var only] ? only : null;

    private static Location[] InTurn(IReadOnlyList<Location> locations, int count) =>
        [.. Enumerable.Range(0, count).Select(index => locations[index % locations.Count])];

    /// <summary>Orders locations so that each group occurs once before any occurs twice.</summary>
    private static Location[] Interleave<TKey>(
        IEnumerable<Location> locations,
        Func<Location, TKey> groupOf
    ) =>
        [
            .. locations
                .GroupBy(groupOf)
                .SelectMany(same => same.Index())
                .OrderBy(one => one.Index)
                .Select(one => one.Item),
        ];

    private static string Format(IEnumerable<Location> locations) =>
        string.Join(", ", locations.Select(one => one.Zone ?? one.Region).Distinct(StringComparer.Ordinal));

    /// <summary>Takes a missing region or cloud from the other inputs, or from the zone's name.</summary>
    private Location Complete(Location location)
    {
        Location[] others = Array.FindAll(_named, other => (location.Cloud ?? other.Cloud) == other.Cloud);
        string region = location.Region
            ?? Only(others.Where(other => other.Zone == location.Zone).Select(other => other.Region))
            ?? (RegionOfZone().Match(location.Zone ?? "") is { Success: true } match ? match.Value : null)
            ?? Only(others.Select(other => other.Region))
            ?? DefaultRegion;
        string? cloud = Only(
            others.Where(other => (other.Region ?? region) == region).Select(other => other.Cloud)
        ) ?? Only(others.Select(other => other.Cloud));
        return new(cloud, region, location.Zone);
    }

    /// <summary>Completes a region to three zones if something uses more zones than the inputs name.</summary>
    private void AddAssumedZones(List<Location> all)
    {
        Location[] zones = [.. all.Where(one => one.Zone is not null)];
        bool NeedsMore(ServiceModel service) =>
            zones.Length < 2
                ? service.Store?.Product.Value.SpansZones == true
                    || service.PlacementRules.Exists(rule =>
                        rule is { Spread: not ZoneSpread.None, Replicas: > 1 }
                    )
                // Two zones would give one of them a store's majority, without evidence.
                : all.Count < UsualZones && service is { Store: not null, Replicas.Value: >= UsualZones };

        if (
            model.Services.Find(service =>
                service.NamedLocations.All(one => one.Zone is null) && NeedsMore(service)
            ) is
            { } spread
        )
        {
            Location region = zones.Concat(all).FirstOrDefault(new Location(null, DefaultRegion, null));
            Location[] added =
            [
                .. Enumerable
                    .Range(1, UsualZones - zones.Length)
                    .Select(number => region with { Zone = $"unnamed-{number}" })
                    .Except(zones),
            ];
            all.AddRange(added);
            log.Warnings.Add(
                $"{spread.Name} may use zones that no input names; adding {Format(added)}. State its 'zones'."
            );
        }
    }

    private Sourced<IReadOnlyList<Location>> Place(ServiceModel service)
    {
        Sourced<IReadOnlyList<Location>> given = service.Locations;
        Location[] areas = Interleave(given.Value.Select(Complete), one => one);
        bool isExact = !given.IsAssumed && areas.All(model.Locations.Contains);
        bool isAllowed =
            service.PlacementRules.Count == 0
            || areas.All(one => service.PlacementRules.Exists(rule => rule.Allows(one)));
        if (isExact && (isAllowed || given.Source == Source.Stated))
        {
            Location[] used = InTurn(areas, areas.Length == 0 ? 0 : service.Replicas.Value);
            if (Format(areas.Except(used)) is { Length: > 0 } unused)
            {
                log.Conflicts.Add(
                    $"{service.Name} zones: leaving out {unused} ({given.Origin}), "
                        + $"because it has only {Numbers.Count(used.Length, "replica")}"
                );
            }

            return given with
            {
                Value = used,
            };
        }

        Sourced<IReadOnlyList<Location>> planned = PlaceByRules(service, isExact ? [] : areas);
        if (isExact)
        {
            log.Conflicts.Add(
                $"{service.Name} zones: using {Format(planned.Value)} ({planned.Origin}), "
                    + $"not {Format(areas)} ({given.Origin})"
            );
        }

        return planned;
    }

    /// <summary>Spreads the replicas as the rules allow. The result is assumed if they also allow one zone.</summary>
    /// <param name="areas">The regions to stay in, or none for all.</param>
    private Sourced<IReadOnlyList<Location>> PlaceByRules(ServiceModel service, Location[] areas)
    {
        List<Location> candidates = model.Locations.FindAll(one =>
            areas.Length == 0 || areas.Any(area => IsIn(one, area))
        );
        int count = service.Replicas.Value;
        if (service.Store?.Product is { Value.SpansZones: true } product)
        {
            Location[] zones =
            [
                .. candidates.GroupBy(one => one with { Zone = null }).MaxBy(region => region.Count())!,
            ];
            return new(InTurn(zones, count), product.Source, product.Evidence);
        }

        List<Location> placed = [];
        bool isFixed = service.PlacementRules.Count > 0;
        foreach (PlacementRule rule in service.PlacementRules)
        {
            List<Location> allowed = candidates.FindAll(rule.Allows);
            isFixed &=
                allowed.Count == 1
                || (
                    allowed.Count > 1
                    && rule.Spread == ZoneSpread.Required
                    && (service.Store is null ? count : Math.Min(count, rule.Replicas)) > 1
                );

            // The parts of a store continue in the next zone.
            int skipped = service.Store is null ? 0 : placed.Count;
            placed.AddRange(
                InTurn(
                    Interleave(allowed.Count > 0 ? allowed : candidates, one => one.Region),
                    skipped + (service.PlacementRules.Count == 1 ? count : rule.Replicas)
                )[skipped..]
            );
        }

        Location[] spread = InTurn(
            service is { Store: not null, PlacementRules.Count: > 1 }
                ? placed
                : Interleave(placed.Count > 0 ? placed : candidates, one => one.Region),
            count
        );
        return isFixed
            ? new(spread, Source.Declared, service.PlacementRules[0].Evidence)
            : new(spread.Distinct().Count() > 1 ? spread : []);
    }

    /// <summary>Matches the region in a zone of AWS or Google Cloud, such as eu-west-1a or us-central1-a.</summary>
    [GeneratedRegex(@"^[a-z]+-[a-z-]+[0-9]+(?=-?[a-z]\z)")]
    private static partial Regex RegionOfZone();
}
