using Simulation.Experiments.Variations;
using Simulation.Reports;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Layouts;

/// <summary>The servers of one tier.</summary>
/// <param name="Counts">The number of servers in each region that has any, with the nearest region first.</param>
internal sealed record TierSize(Tier Tier, OrderedDictionary<string, int> Counts)
{
    public int Total => Counts.Values.Sum();

    /// <summary>The counts as in <c>2+2+1</c>.</summary>
    public string Shape => string.Join('+', Counts.Values);

    /// <summary>Returns a number of servers, spread evenly over some sites.</summary>
    public static TierSize Spread(Tier tier, IReadOnlyList<string> sites, int total) =>
        new(
            tier,
            new(
                sites
                    .Take(total)
                    .Select(
                        (site, index) =>
                            KeyValuePair.Create(site, (total + sites.Count - 1 - index) / sites.Count)
                    ),
                StringComparer.Ordinal
            )
        );
}

/// <summary>A layout with at most one changed setting. Proposals with the same edits are equal.</summary>
/// <param name="sites">The regions on offer, with the home first.</param>
/// <param name="setting">The changed setting, or null.</param>
internal sealed class Proposal(
    ScenarioCell cell,
    IReadOnlyList<string> sites,
    IReadOnlyList<TierSize> sizes,
    Edit? setting
) : IEquatable<Proposal>
{
    /// <summary>The design as written.</summary>
    public ScenarioCell Written => cell;

    public IReadOnlyList<TierSize> Sizes => sizes;

    public Edit? Setting => setting;

    /// <summary>Whether the written numbers of instances follow their tiers, instead of staying as written.</summary>
    public bool IsSized { get; init; }

    /// <summary>The number of nodes in each region that has any, with the home first.</summary>
    public OrderedDictionary<string, int> Counts =>
        new(
            sizes
                .SelectMany(one => one.Counts)
                .AggregateBy(one => one.Key, 0, (sum, one) => sum + one.Value, StringComparer.Ordinal)
                .OrderBy(one => sites.TakeWhile(site => site != one.Key).Count()),
            StringComparer.Ordinal
        );

    public int Size => sizes.Sum(one => one.Total);

    /// <summary>The proposal with the most shards. If that fails at once, this one is not worth a run.</summary>
    public Proposal? Probe { get; init; }

    /// <summary>The edits that turn the design as written into this one.</summary>
    public Candidate Candidate => field ??= ToCandidate();

    /// <summary>
    /// The changed setting as a key and a value, or null. It names the component if there are several.
    /// </summary>
    public string? SettingText =>
        setting switch
        {
            null => null,
            { Control.Owners: [var owner] } when cell.Components.Count > 1 =>
                $"{owner.Name}.{setting.Control.Label}: {setting.Value}",
            _ => $"{setting.Control.Label}: {setting.Value}",
        };

    /// <summary>
    /// Words such as <c>2 nodes in east and 1 in west, with w: majority</c>, or <c>3 servers for db and 2 for api</c>.
    /// </summary>
    public string Description
    {
        get
        {
            IEnumerable<string> parts =
                sizes.Count == 1
                    ? Counts.Select(
                        (site, index) =>
                            $"{(index == 0 ? Figures.Some(site.Value, "node") : site.Value)} in {site.Key}"
                    )
                    : sizes.Select(
                        (size, index) => $"{size.Shape}{(index == 0 ? " servers" : "")} for {size.Tier.Name}"
                    );
            return Prose.List(parts) + (SettingText is { } text ? $", with {text}" : "");
        }
    }

    private string Key => field ??= Candidate.Key;

    public TierSize SizeOf(Tier tier) => sizes.First(one => one.Tier == tier);

    public Proposal With(Edit? other) => new(cell, sites, sizes, other) { IsSized = IsSized };

    public Proposal WithSize(TierSize size) =>
        new(cell, sites, [.. sizes.Select(one => one.Tier == size.Tier ? size : one)], setting)
        {
            IsSized = IsSized,
        };

    public bool Equals(Proposal? other) => Key == other?.Key && IsSized == other.IsSized;

    public override bool Equals(object? obj) => Equals(obj as Proposal);

    public override int GetHashCode() => StringComparer.Ordinal.GetHashCode(Key);

    private Candidate ToCandidate()
    {
        string home = Counts.GetAt(0).Key;
        Edit[] further =
        [
            .. home == cell.Options.Topology.Regions[0].Key ? [] : Sites.MoveHome(cell, home),
            .. InstanceCounts(),
            .. setting is null ? Array.Empty<Edit>() : [setting],
        ];
        if (sizes is not [{ Tier.IsWhole: true } whole] || OwnServers.AreIn(cell.Stages!.Translated))
        {
            return new([.. ServerEdits.Of(cell, sizes), .. further]);
        }

        LayoutDraft draft = new(cell);
        draft.Resize(whole.Counts);
        return draft.ToCandidate(family: "", note: "", further);
    }

    /// <summary>Returns the edits that put one instance of each scalable component on each of its servers.</summary>
    private IEnumerable<Edit> InstanceCounts()
    {
        ScenarioDocument scenario = new(cell.Stages!.Translated);
        return from size in sizes
            from component in size.Tier.Components
            let key = Tier.SizingOf(component).CountKey
            where key is not null
            let path = $"components.{component.Name}.{key}"
            let written = scenario.TextAt(path)
            where written is null || (IsSized && written != $"{size.Total}")
            select Edit.At(path, $"{size.Total}");
    }
}
