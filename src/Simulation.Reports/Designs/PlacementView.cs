using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>One row of a report's placement table. Designs with the same placement share a row.</summary>
/// <param name="Placement">The placement, under the first seed.</param>
/// <param name="Designs">The designs that have it, or an empty string if all do.</param>
internal sealed record PlacementView(PlacementOutcome Placement, string Designs)
{
    /// <summary>The table's caption.</summary>
    public const string Title = "at the start of the run";

    private const int NamesMax = 4;

    /// <summary>The number of groups and replicas, such as <c>4 shards x 3</c>.</summary>
    public string Size => SizeOf(Placement);

    /// <summary>The row's cells, under the headings of <see cref="HeadsOf"/>.</summary>
    public IReadOnlyList<string> Cells => [Placement.Component, Size, SpreadOf(Placement), Designs];

    /// <summary>Returns the column headings. The last column is left out if all designs have the same rows.</summary>
    public static string[] HeadsOf(IReadOnlyList<PlacementView> rows)
    {
        string[] heads = ["component", "replicas", "by failure domain", "only in"];
        return rows.Any(row => row.Designs.Length > 0) ? heads : heads[..^1];
    }

    /// <summary>Returns the rows, or none if no component spans several failure domains.</summary>
    public static IReadOnlyList<PlacementView> Of(Report report) =>
        report.Designs.SelectMany(PlacementsOf).Any(placement => Widest(placement).Length > 1)
            ?
            [
                .. Merge(
                        report,
                        placement => new[] { (placement.Component, SizeOf(placement), SpreadOf(placement)) }
                    )
                    .GroupBy(row => (row.Placement.Component, row.Placement.Unit))
                    .SelectMany(rows => rows.Select(row => new PlacementView(row.Placement, row.Designs))),
            ]
            : [];

    /// <summary>Returns the placements that differ in any domain or node, not only in their rows.</summary>
    public static IEnumerable<PlacementView> Details(Report report) =>
        Merge(
                report,
                placement =>
                    new[]
                    {
                        (
                            placement.Component,
                            placement.Unit,
                            string.Concat(placement.Domains),
                            string.Join(' ', placement.Nodes.SelectMany(nodes => nodes))
                        ),
                    }
            )
            .Select(row => new PlacementView(row.Placement, row.Designs));

    /// <summary>Returns one sentence for each way in which losing a domain removes a quorum or all replicas.</summary>
    public static IReadOnlyList<string> Risks(Report report) =>
        [
            .. Merge(report, RisksOf)
                .Select(risk =>
                    risk.Designs.Length == 0 ? $"{risk.Key}." : $"{risk.Key} (only in: {risk.Designs})."
                ),
        ];

    /// <summary>Returns a domain's name, or a label for the cloud of regions that name none.</summary>
    public static string NameOf(DomainOutcome domain) => domain.Name.Length == 0 ? "(unnamed)" : domain.Name;

    private static string SizeOf(PlacementOutcome placement) =>
        $"{Figures.Some(placement.Groups, placement.Unit)} x {Figures.Count(placement.Replicas)}";

    private static IReadOnlyList<PlacementOutcome> PlacementsOf(Design design) => design.Runs[0].Placements;

    /// <summary>Returns each distinct key once, with the designs in which it occurs.</summary>
    private static IEnumerable<(T Key, PlacementOutcome Placement, string Designs)> Merge<T>(
        Report report,
        Func<PlacementOutcome, IEnumerable<T>> keysOf
    )
    {
        // A run on a real system has no placement, and is not a design that differs.
        int designCount = report.Designs.Count(design => design.Runs[0].IsRepeatable);
        return from design in report.Designs
            from placement in PlacementsOf(design)
            from key in keysOf(placement)
            group (design.Label, Placement: placement) by key into same
            let labels = same.Select(one => one.Label).Distinct(StringComparer.Ordinal).ToList()
            select (
                same.Key,
                same.First().Placement,
                labels.Count >= designCount ? "" : Shorten(labels, "; ")
            );
    }

    private static DomainOutcome[] Widest(PlacementOutcome placement)
    {
        DomainOutcome[][] levels =
        [
            .. placement.Domains.GroupBy(domain => domain.Level).Select(level => level.ToArray()),
        ];
        return Array.Find(levels, level => level.Length > 1) ?? levels[^1];
    }

    /// <summary>Returns the replica counts at the widest level that has several domains.</summary>
    private static string SpreadOf(PlacementOutcome placement)
    {
        DomainOutcome[] domains = Widest(placement);
        string level = domains[0].Level;
        if (domains.Length <= NamesMax)
        {
            IEnumerable<string> counts = domains.Select(one =>
                $"{NameOf(one)}: {Figures.Count(one.Replicas)}"
            );
            return $"{level} {string.Join(", ", counts)}";
        }

        string least = Figures.Count(domains.Min(domain => domain.Replicas));
        string most = Figures.Count(domains.Max(domain => domain.Replicas));
        return $"{(least == most ? most : $"{least} to {most}")} in each of {Figures.Some(domains.Length, level)}";
    }

    /// <summary>Returns at most one sentence for each level and kind of loss, however many domains there are.</summary>
    private static IEnumerable<string> RisksOf(PlacementOutcome placement)
    {
        (string What, Func<DomainOutcome, int> Count)[] losses =
        [
            ("every replica", domain => domain.GroupsLost),
            ("the quorum", domain => domain.QuorumsLost),
        ];
        return from loss in losses
            from level in placement
                .Domains.Where(domain => !domain.IsImplied && loss.Count(domain) > 0)
                .GroupBy(domain => domain.Level)
            let names = Shorten([.. level.Select(NameOf)], ", ", " or ")
            select $"Losing {level.Key} {names} removes {loss.What} of "
                + Affected(placement, level.Min(loss.Count), level.Max(loss.Count));
    }

    private static string Affected(PlacementOutcome placement, int least, int most)
    {
        string groups = $"{placement.Component}'s {Figures.Some(placement.Groups, placement.Unit)}";
        return placement.Groups == 1 ? $"{placement.Component}'s {placement.Unit}"
            : least == placement.Groups ? $"all of {groups}"
            : least == most ? $"{Figures.Count(most)} of {groups}"
            : $"{Figures.Count(least)} to {Figures.Count(most)} of {groups}";
    }

    private static string Shorten(List<string> names, string separator, string? last = null)
    {
        List<string> shown =
            names.Count > NamesMax
                ? [.. names.Take(NamesMax - 1), Figures.Some(names.Count - NamesMax + 1, "other")]
                : names;
        return shown.Count == 1
            ? shown[0]
            : string.Join(separator, shown[..^1]) + (last ?? separator) + shown[^1];
    }
}
