using Simulation.Language.Names;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>A key of <c>servers</c>.</summary>
/// <param name="Zones">The zones that take turns. Empty if the region has none.</param>
internal sealed record ServerSite(string Region, string[] Zones);

/// <summary>Finds the regions and zones that the keys of <c>servers</c> name.</summary>
internal sealed class ServerSites(YamlMap regions, YamlMap root, ProblemList problems)
{
    /// <summary>The regions that can have servers, with the home first. One with only clients cannot.</summary>
    public ServerSite[] Regions =>
        field ??= [
            .. from region in regions.Entries
            where
                regions.Entries.Count == 1
                || region.Value is YamlMap { Entries: [_, ..] }
                || !HasClients(region.Key.Text)
                || HasServers(region.Key.Text)
            select SiteOf(region),
        ];

    /// <summary>Returns the site of a plain count, or reports that there are several.</summary>
    public ServerSite? FindOnly(YamlScalar count)
    {
        if (Regions is not [_])
        {
            problems.Error(
                ProblemCode.Ambiguous,
                count.Span,
                "'servers' must say where, unless exactly one region can have servers",
                $"write 'servers: {{{Regions.FirstOrDefault()?.Region ?? "eu"}: {count.Text}}}'"
            );
        }

        return Regions is [var only] ? only : null;
    }

    /// <summary>Returns a site, or reports why there is none. A region hides the zones with its name.</summary>
    public ServerSite? Find(YamlScalar name)
    {
        ServerSite[] all = [.. regions.Entries.Select(SiteOf)];
        ServerSite[] zones =
        [
            .. from region in all
            from zone in region.Zones
            where zone == name.Text || $"{region.Region}/{zone}" == name.Text
            select new ServerSite(region.Region, [zone]),
        ];
        ServerSite? site = Array.Find(all, one => one.Region == name.Text)
            ?? (zones is [var only] ? only : null);
        if (site is null && zones is [var first, ..])
        {
            problems.Error(
                ProblemCode.Ambiguous,
                name.Span,
                $"several regions have the zone '{name.Text}'",
                $"write '{first.Region}/{name.Text}'"
            );
        }
        else if (site is null)
        {
            string[] known =
            [
                .. all.SelectMany(one => one.Zones.Prepend(one.Region)).Distinct(StringComparer.Ordinal),
            ];
            problems.Error(
                ProblemCode.UnknownName,
                name.Span,
                $"unknown region or zone '{name.Text}'",
                Suggestion.DidYouMean(name.Text, known)
            );
        }

        return site;
    }

    private static ServerSite SiteOf(YamlEntry region) =>
        new(
            region.Key.Text,
            [.. DeclaredNames.ScalarsOf((region.Value as YamlMap)?["zones"]).Select(one => one.Text)]
        );

    private bool HasServers(string region) =>
        ((root["components"] as YamlMap)?.Entries ?? [])
            .Select(one => one.Value as YamlMap)
            .Any(one =>
                ((one?[OwnServers.Key] as YamlMap)?[region] ?? (one?.At("cold.servers") as YamlMap)?[region])
                    is not null
            );

    private bool HasClients(string region) =>
        ((root["workload"] as YamlList)?.Items ?? []).Any(one =>
            ((one as YamlMap)?["clients"] as YamlMap)?[region] is not null
        );
}
