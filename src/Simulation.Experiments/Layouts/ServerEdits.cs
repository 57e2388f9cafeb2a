using Simulation.Experiments.Variations;
using Simulation.Kernel.Topologies;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Layouts;

/// <summary>Writes the size of a tier as the <c>servers</c> of one component, which the others share.</summary>
internal static class ServerEdits
{
    public static IEnumerable<Edit> Of(ScenarioCell cell, TierSize size)
    {
        ScenarioDocument written = new(cell.Stages!.Translated);
        string PathOf(PlannedComponent component) => $"components.{component.Name}.{OwnServers.Key}";

        PlannedComponent[] placed = [.. size.Tier.Components.Where(one => OwnServers.AreOffered(one.Kind))];
        if (
            (Array.Find(placed, one => written.Find(PathOf(one)) is not null) ?? placed.FirstOrDefault())
            is not { } owner
        )
        {
            yield break;
        }

        (string Site, int Count)[] counts =
        [
            .. size.Counts.SelectMany(site => SitesOf(cell, size.Tier, site.Key, site.Value)),
        ];
        bool isWritten = written.Find(PathOf(owner)) switch
        {
            YamlMap map => map.Entries.Count == counts.Length
                && counts.All(one => (map[one.Site] as YamlScalar)?.Text == $"{one.Count}"),
            YamlScalar total => counts is [var only] && total.Text == $"{only.Count}",
            _ => false,
        };
        if (!isWritten)
        {
            yield return Edit.At(
                PathOf(owner),
                $"{{{string.Join(", ", counts.Select(one => $"{ScenarioDocument.Quote(one.Site)}: {one.Count}"))}}}"
            );
        }

        foreach (string path in placed.Except([owner]).Select(one => LayoutDraft.RunsOnPath(one.Name)))
        {
            if (!LayoutDraft.NamesIn(written.Find(path)).SequenceEqual([owner.Name], StringComparer.Ordinal))
            {
                yield return Edit.At(path, LayoutDraft.ListOf([owner.Name]));
            }
        }
    }

    /// <summary>Returns a region, or its zones if the tier may use only some.</summary>
    private static IEnumerable<(string, int)> SitesOf(ScenarioCell cell, Tier tier, string name, int count)
    {
        var region = cell.Options.Topology.Regions.First(one => one.Key == name).Value;
        Place[] places = tier.PlacesIn(name, region);
        return places.Length >= region.Zones.Count
            ? [(name, count)]
            : TierSize
                .Spread(tier, Array.ConvertAll(places, one => $"{name}/{one.Zone}"), count)
                .Counts.Select(one => (one.Key, one.Value));
    }
}
