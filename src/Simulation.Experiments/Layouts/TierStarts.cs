using Simulation.Experiments.Surveys;
using Simulation.Experiments.Variations;

namespace Simulation.Experiments.Layouts;

/// <summary>Lists the wide layouts from which the search sizes the tiers. It loads them, and runs none.</summary>
internal sealed class TierStarts(LayoutSpace space, DesignRuns runs)
{
    /// <summary>Three failure domains keep a majority after the loss of any one.</summary>
    private const int MajorityDomains = 3;

    private readonly Tier[] _stores = [.. space.Tiers.Where(one => !one.IsScalable)];
    private readonly Dictionary<Proposal, bool> _loads = [];

    /// <summary>
    /// Returns the starts. The tiers with data go through their shapes together, each shape with each setting.
    /// </summary>
    public IEnumerable<Proposal> All()
    {
        Edit?[] settings = [null, .. space.Words, .. space.Shards.Select(counts => counts[^1])];
        bool hasMore = true;
        for (int step = 0; hasMore; step++)
        {
            hasMore = false;

            // The settings of scalable tiers seldom decide a failover, and would multiply the search.
            foreach (
                Edit? setting in settings.Where(one =>
                    step == 0 || one is null || _stores.Any(tier => Owns(tier, one))
                )
            )
            {
                if (StartAt(step, setting) is { } start)
                {
                    hasMore = true;
                    yield return start;
                }
            }
        }
    }

    /// <summary>Returns all shapes of a tier with data, in the order of their size.</summary>
    public IEnumerable<TierSize> ShapesOf(Tier tier, Edit? setting)
    {
        foreach (TierSize shape in space.ShapesOf(tier))
        {
            yield return shape;
        }

        foreach (TierSize shape in space.LargerShapesOf(tier, one => Loads(one, setting)))
        {
            yield return shape;
        }
    }

    private static bool Owns(Tier tier, Edit setting) =>
        setting.Control.Owners.Any(owner => tier.Includes(owner.Name));

    /// <summary>Returns a start, or null if no tier has another shape.</summary>
    private Proposal? StartAt(int step, Edit? setting)
    {
        if (_stores is [])
        {
            // Clients in another region may need servers near them.
            bool hasSite = !space.IsWide && space.Tiers.Any(tier => space.SitesOf(tier).Length > step);
            return step == 0 || hasSite ? Wide([], siteCount: step + 1, setting) : null;
        }

        TierSize[][] shapes =
        [
            .. _stores.Select(tier => ValidShapesOf(tier, setting).Take(step + 1).ToArray()),
        ];
        if (Array.Exists(shapes, one => one is []))
        {
            // The loader's refusal explains why nothing is found.
            TierSize[] refused =
            [
                .. _stores.Zip(shapes, (tier, valid) =>
                    valid.FirstOrDefault() ?? space.ShapesOf(tier).FirstOrDefault() ?? AsWritten(tier)
                ),
            ];
            return step == 0 && setting is null ? Wide(refused, siteCount: 1, setting) : null;
        }

        TierSize[] stores = Array.ConvertAll(shapes, one => one[^1]);
        return shapes.Any(one => one.Length > step)
            ? Wide(stores, stores.Max(one => one.Counts.Count), setting)
            : null;
    }

    /// <summary>Returns the shapes that load, beginning with the smallest that uses every failure domain.</summary>
    private IEnumerable<TierSize> ValidShapesOf(Tier tier, Edit? setting)
    {
        int domains = Math.Min(
            MajorityDomains,
            space.ShapesOf(tier).Select(space.CountDomains).DefaultIfEmpty().Max()
        );
        IEnumerable<TierSize> all = ShapesOf(tier, setting);
        return all.Where(one => space.CountDomains(one) >= domains && Loads(one, setting))
            .Take(1)
            .Concat(all.Where(one => Loads(one, setting)))
            .DistinctBy(one => one.Shape, StringComparer.Ordinal);
    }

    /// <summary>Returns whether a tier's shape loads. The other stores get their written nodes.</summary>
    private bool Loads(TierSize shape, Edit? setting)
    {
        Proposal probe = Wide(
            [.. _stores.Select(tier => tier == shape.Tier ? shape : AsWritten(tier))],
            siteCount: 1,
            setting is not null && Owns(shape.Tier, setting) ? setting : null
        );
        if (!_loads.TryGetValue(probe, out bool loads))
        {
            _loads[probe] = loads = runs.TryPlanLayout(probe.Candidate).Plan.Value is not null;
        }

        return loads;
    }

    private TierSize AsWritten(Tier tier) =>
        new(
            tier,
            new(
                tier.NodesIn(space.Cell).CountBy(node => node.Place.Region, StringComparer.Ordinal),
                StringComparer.Ordinal
            )
        );

    private Proposal Wide(TierSize[] stores, int siteCount, Edit? setting) =>
        space.Sized(
            [.. stores, .. space.Tiers.Except(_stores).Select(tier => Wide(tier, siteCount))],
            setting
        );

    /// <summary>Returns a scalable tier with a server in each failure domain of its sites.</summary>
    private TierSize Wide(Tier tier, int siteCount)
    {
        string[] all = space.SitesOf(tier);
        string[] sites = space.IsWide
            ? [.. all.DistinctBy(site => FailingPlace.Of(space.Level, site, space.PlacesIn(tier, site)[0]))]
            :
            [
                .. all.Take(
                    Math.Max(siteCount, space.Level == "zone" && space.PlacesIn(tier, all[0]) is [_] ? 2 : 1)
                ),
            ];
        int domains =
            space.Level == "zone" ? sites.Sum(site => space.PlacesIn(tier, site).Length) : sites.Length;
        return TierSize.Spread(tier, sites, tier.IsFixed ? tier.Minimum : Math.Max(tier.Minimum, domains));
    }
}
