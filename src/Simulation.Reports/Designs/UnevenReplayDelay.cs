using Simulation.Kernel.Topologies;
using Simulation.Results.Running;

namespace Simulation.Reports.Designs;

/// <summary>Warns of a comparison of levels in which only some designs have late replicas.</summary>
/// <remarks>
/// Replicas are late only if a read can show it. A comparison therefore has the stale reads of a weak level, but not
/// the time for which a stronger level would wait for the same replicas.
/// </remarks>
internal static class UnevenReplayDelay
{
    private const int NamesMax = 2;

    /// <summary>The keys of a component that choose another store, and not another level of the same one.</summary>
    private static readonly string[] StoreKeys =
    [
        "product",
        "failover",
        "protocol",
        "replication.protocol",
        "replication.factor",
    ];

    /// <summary>Returns a value that is equal for runs of the same stores.</summary>
    public static string StoresOf(TopologyOutcome? topology) =>
        string.Join(
            '\n',
            from member in topology?.Members ?? []
            let facts = member.Facts.Where(one => StoreKeys.Contains(one.Fact.Path, StringComparer.Ordinal))
            select string.Join(' ', facts.Select(one => one.Fact.Value).Prepend(member.Title))
        );

    /// <summary>Returns a value that is equal for scenarios of the same stores.</summary>
    /// <param name="settings">The scenario's values by their dotted paths, or null if they are unknown.</param>
    public static string StoresOf(IReadOnlyDictionary<string, string>? settings) =>
        string.Join(
            '\n',
            (settings ?? Enumerable.Empty<KeyValuePair<string, string>>())
                .Where(one => StoreKeys.Any(key => one.Key.EndsWith($".{key}", StringComparison.Ordinal)))
                .OrderBy(one => one.Key, StringComparer.Ordinal)
        );

    /// <summary>Returns the warning, or nothing unless designs with equal stores differ in the delay.</summary>
    /// <param name="designs">The name and the stores of each design, with the ids of its runs' assumptions.</param>
    public static IEnumerable<string> Warnings(
        IEnumerable<(string Name, string Stores, IEnumerable<string> Ids)> designs
    )
    {
        var byDelay = designs.ToLookup(design =>
            design.Ids.Contains(ModelAssumption.ReplayDelay, StringComparer.Ordinal)
        );
        string[] without =
        [
            .. from design in byDelay[false]
            where byDelay[true].Any(weaker => weaker.Stores == design.Stores)
            select design.Name,
        ];
        if (without.Length == 0)
        {
            return [];
        }

        string names =
            without.Length <= NamesMax
                ? string.Join(", ", without)
                : $"{without[0]} and {without.Length - 1} more";
        return
        [
            $"The assumption {ModelAssumption.ReplayDelay} does not apply to {names}, where no read depends on it. "
                + "The latency of a stronger level therefore excludes the wait for late replicas.",
        ];
    }
}
