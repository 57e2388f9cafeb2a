using Simulation.Import.Input;
using Simulation.Import.Model;

namespace Simulation.Import.Manifests;

/// <summary>Reads the zones and regions in node labels, node selectors, affinities and spread constraints.</summary>
internal static class PlacementReader
{
    private const string Required = "requiredDuringSchedulingIgnoredDuringExecution";
    private const string Preferred = "preferredDuringSchedulingIgnoredDuringExecution";
    private const string Zone = "zone";
    private const string Region = "region";

    /// <summary>Returns the locations of the Node objects.</summary>
    public static IEnumerable<Location> NodeLocations(ManifestSet manifests) =>
        manifests.OfKind("Node").SelectMany(node => NamedBy([.. OfLabels(node.Root["metadata"]["labels"])]));

    /// <summary>Returns the rule for a workload's pods.</summary>
    /// <exception cref="ImportException">A requirement has no values.</exception>
    public static PlacementRule Read(Workload workload, int replicas)
    {
        Requirement[][] terms = TermsOf(workload.Pod);
        return new(
            replicas,
            [.. terms.SelectMany(NamedBy)],
            location => terms.Any(term => term.All(requirement => requirement.Allows(location))),
            SpreadsOf(workload).DefaultIfEmpty().Max(),
            workload.Pod.Location
        );
    }

    /// <summary>Returns whether a workload has scheduling rules that <see cref="Read"/> does not return.</summary>
    public static bool HasOtherRules(Workload workload) =>
        workload.Pod["affinity"].Has("podAffinity")
        || workload.Pod["affinity"]["nodeAffinity"].Has(Preferred)
        || SpreadsOf(workload).Contains(ZoneSpread.None)
        || TermsOf(workload.Pod).Any(term => term.Any(requirement => requirement.Level is null));

    private static string? LevelOf(YamlValue key) =>
        key.Text?.Split('/')
            is [
                "topology.kubernetes.io"
                or "failure-domain.beta.kubernetes.io",
                (Zone or Region)
                and var level,
            ]
            ? level
            : null;

    private static IEnumerable<Requirement> OfLabels(YamlValue labels) =>
        labels.Entries.Select(label => Create(LevelOf(label.Key), [label.Value], isExcluded: false));

    private static Requirement OfExpression(YamlValue expression) =>
        Create(
            expression["operator"].Text is "In" or "NotIn" ? LevelOf(expression["key"]) : null,
            expression["values"].Items.DefaultIfEmpty(expression["values"]),
            expression["operator"].Text == "NotIn"
        );

    private static Requirement Create(string? level, IEnumerable<YamlValue> values, bool isExcluded) =>
        new(
            level,
            level is null
                ? []
                :
                [
                    .. values.Select(value =>
                        value.Text is { Length: > 0 } text
                            ? text
                            : throw value.Error($"expected the name of a {level}")
                    ),
                ],
            isExcluded
        );

    /// <summary>Returns the alternatives of which a node must meet one. CloudNativePG nests its selector.</summary>
    private static Requirement[][] TermsOf(YamlValue pod) =>
        [
            .. pod["affinity"]
                ["nodeAffinity"][Required]["nodeSelectorTerms"]
                .Items.Select(term => term["matchExpressions"].Items.Select(OfExpression))
                .DefaultIfEmpty([])
                .Select(term =>
                    term.Concat(OfLabels(pod["nodeSelector"]))
                        .Concat(OfLabels(pod["affinity"]["nodeSelector"]))
                        .ToArray()
                ),
        ];

    private static IEnumerable<Location> NamedBy(Requirement[] term)
    {
        string[] ValuesOf(string level) =>
            [.. term.Where(one => one.Level == level && !one.IsExcluded).SelectMany(one => one.Values)];
        string[] regions = ValuesOf(Region);
        return ValuesOf(Zone) is { Length: > 0 } zones
            ? zones.Select(zone => new Location(null, regions is [var only] ? only : null, zone))
            : regions.Select(region => new Location(null, region, null));
    }

    /// <summary>Returns what each spread constraint and anti-affinity of a workload means for its zones.</summary>
    private static IEnumerable<ZoneSpread> SpreadsOf(Workload workload)
    {
        YamlValue affinity = workload.Pod["affinity"];
        (YamlValue Rule, bool IsStrict)[] rules =
        [
            .. workload
                .Pod["topologySpreadConstraints"]
                .Items.Select(rule =>
                    (
                        rule,
                        rule["whenUnsatisfiable"].Text != "ScheduleAnyway"
                            && rule["maxSkew"].AsInteger("maxSkew", 1) is null or 1
                    )
                ),
            .. affinity["podAntiAffinity"][Required].Items.Select(rule => (rule, true)),
            .. affinity["podAntiAffinity"][Preferred].Items.Select(rule => (rule["podAffinityTerm"], false)),
            // CloudNativePG and Strimzi generate an anti-affinity from these.
            (
                affinity,
                affinity["podAntiAffinityType"].Text == "required"
                    && !affinity["enablePodAntiAffinity"].IsFalse
            ),
            (workload.Manifest.Spec["kafka"]["rack"], false),
        ];
        return rules
            .Where(one => one.Rule.Has("topologyKey"))
            .Select(one =>
                LevelOf(one.Rule["topologyKey"]) is null ? ZoneSpread.None
                : one.IsStrict && SelectsOwnPods(workload, one.Rule["labelSelector"]) ? ZoneSpread.Required
                : ZoneSpread.Preferred
            );
    }

    private static bool SelectsOwnPods(Workload workload, YamlValue selector) =>
        workload.Operated is not null
        || (
            !selector.IsEmpty
            && workload.HasLabels(selector["matchLabels"])
            && selector["matchExpressions"]
                .Items.All(expression =>
                    expression["operator"].Text == "In"
                    && expression["values"]
                        .Items.Any(value =>
                            value.Text == workload.PodMetadata["labels"][expression["key"].Text ?? ""].Text
                        )
                )
        );

    /// <summary>A condition on a node label. Its level is null if it is not about a zone or region.</summary>
    private sealed record Requirement(string? Level, string[] Values, bool IsExcluded)
    {
        public bool Allows(Location location) =>
            Level is null
            || Values.Contains(Level == Zone ? location.Zone : location.Region, StringComparer.Ordinal)
                != IsExcluded;
    }
}
