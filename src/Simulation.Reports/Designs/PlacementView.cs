using Simulation.Results.Running;

namespace Simulation.Reports.Designs;

/// <summary>One row of a report's placement table. Designs with the same placement share a row.</summary>
/// <param name="Placement">The placement, under the first seed.</param>
/// <param name="Designs">The designs that have it, or an empty string if all do.</param>
internal sealed record PlacementView(PlacementOutcome Placement, string Designs)
{
    /// <summary>The table's caption.</summary>
    public const string Title = "at the start of the run";

    private const int NamesMax = 4;

    private static readonly DomainLossEffect[] LossKinds =
    [
        new("removes every replica of", domain => domain.GroupsLost, domain => domain.FirstGroupsLost),
        new("removes the quorum of", domain => domain.QuorumsLost, domain => domain.FirstQuorumsLost),
        new(
            "leaves ack-across unsatisfied and stops writes to",
            domain => domain.WritesStopped,
            domain => domain.FirstWritesStopped
        ),
    ];

    /// <summary>The number of groups and replicas, such as <c>4 shards x 3</c>.</summary>
    public string SizeText => SizeOf(Placement);

    /// <summary>The row's cells, under the headings of <see cref="HeadingsOf"/>.</summary>
    public IReadOnlyList<string> Cells => [Placement.Component, SizeText, SpreadOf(Placement), Designs];

    /// <summary>Returns the column headings. The last column is left out if all designs have the same rows.</summary>
    public static string[] HeadingsOf(IReadOnlyList<PlacementView> rows)
    {
        string[] heads = ["component", "replicas", "by failure domain", "only in"];
        return rows.Any(row => row.Designs.Length > 0) ? heads : heads[..^1];
    }

    /// <summary>Returns the rows, or none if no component spans several failure domains.</summary>
    public static IReadOnlyList<PlacementView> Of(Report report) =>
        report.Designs.SelectMany(PlacementsOf).Any(placement => WidestLevelDomains(placement).Length > 1)
            ?
            [
                .. Merge(report, placement =>
                        [KeyOf(placement.Component, SizeOf(placement), SpreadOf(placement))]
                    )
                    .GroupBy(
                        row => KeyOf(row.Placement.Component, row.Placement.Unit),
                        StringComparer.Ordinal
                    )
                    .SelectMany(rows => rows.Select(row => new PlacementView(row.Placement, row.Designs))),
            ]
            : [];

    /// <summary>Returns the placements that differ in any domain or node, not only in their rows.</summary>
    public static IEnumerable<PlacementView> DetailViews(Report report) =>
        Merge(report, placement =>
                [
                    KeyOf(
                        placement.Component,
                        placement.Unit,
                        string.Concat(placement.Domains),
                        string.Join(' ', placement.Nodes.SelectMany(nodes => nodes))
                    ),
                ]
            )
            .Select(row => new PlacementView(row.Placement, row.Designs));

    /// <summary>Returns a sentence for each loss of a domain that removes all replicas, a quorum or writes.</summary>
    public static IReadOnlyList<string> DescribeRisks(Report report) =>
        [
            .. Merge(report, RisksOf)
                .Select(risk =>
                    risk.Designs.Length == 0 ? $"{risk.Key}." : $"{risk.Key} (only in: {risk.Designs})."
                ),
        ];

    /// <summary>Returns a domain's name, or a label for the cloud of regions that name none.</summary>
    public static string NameOf(DomainOutcome domain) => domain.Name.Length == 0 ? "(unnamed)" : domain.Name;

    /// <summary>Returns whether the groups are ranges of a hash ring, whose number means nothing to a reader.</summary>
    public static bool IsRing(PlacementOutcome placement) => placement.Nodes.Count == 0;

    /// <summary>Returns the number of replicas in a domain, or the number of nodes for a hash ring.</summary>
    public static int CountIn(PlacementOutcome placement, DomainOutcome domain) =>
        IsRing(placement) ? domain.NodeCount : domain.Replicas;

    /// <summary>Returns a number of groups as text, or as a percentage of all ranges for a hash ring.</summary>
    public static string FormatAmount(PlacementOutcome placement, int groups) =>
        IsRing(placement)
            ? $"{Figures.Count((int)Math.Ceiling(100.0 * groups / placement.Groups))}%"
            : Figures.Count(groups);

    private static string SizeOf(PlacementOutcome placement) =>
        IsRing(placement)
            ? $"{Figures.Some(placement.NodeCount, "node")}, each key on {Figures.Count(placement.Replicas)}"
            : $"{Figures.Some(placement.Groups, placement.Unit)} x {Figures.Count(placement.Replicas)}";

    private static IReadOnlyList<PlacementOutcome> PlacementsOf(Design design) => design.Runs[0].Placements;

    private static string KeyOf(params string[] parts) => string.Join('\n', parts);

    /// <summary>Returns each distinct key once, with the designs in which it occurs.</summary>
    private static IEnumerable<MergedRow> Merge(
        Report report,
        Func<PlacementOutcome, IEnumerable<string>> keysOf
    )
    {
        // A run on a real system has no placement, and is not a design that differs.
        int designCount = report.Designs.Count(design => design.Runs[0].IsRepeatable);
        return from design in report.Designs
            from placement in PlacementsOf(design)
            from key in keysOf(placement)
            group (Label: design.Title, Placement: placement) by key into same
            let labels = same.Select(one => one.Label).Distinct(StringComparer.Ordinal).ToList()
            select new MergedRow(
                same.Key,
                same.First().Placement,
                labels.Count >= designCount ? "" : JoinTruncated(labels, "; ")
            );
    }

    private static DomainOutcome[] WidestLevelDomains(PlacementOutcome placement)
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
        DomainOutcome[] domains = WidestLevelDomains(placement);
        string level = domains[0].Level;
        string Text(int count) => IsRing(placement) ? Figures.Some(count, "node") : Figures.Count(count);
        if (domains.Length <= NamesMax)
        {
            IEnumerable<string> counts = domains.Select(one =>
                $"{NameOf(one)}: {Text(CountIn(placement, one))}"
            );
            return $"{level} {string.Join(", ", counts)}";
        }

        int least = domains.Min(domain => CountIn(placement, domain));
        int most = domains.Max(domain => CountIn(placement, domain));
        string range = least == most ? Text(most) : $"{Figures.Count(least)} to {Text(most)}";
        return $"{range} in each of {Figures.Some(domains.Length, level)}";
    }

    private static IEnumerable<string> RisksOf(PlacementOutcome placement) =>
        from loss in LossKinds
        from level in placement
            .Domains.Where(domain => !domain.IsImplied && loss.Count(domain) > 0)
            .GroupBy(domain => domain.Level)
        from risk in RisksOf(placement, loss, [.. level])
        select risk;

    /// <summary>Returns a sentence for each set of affected groups, or one summary if there are many domains.</summary>
    private static IEnumerable<string> RisksOf(
        PlacementOutcome placement,
        DomainLossEffect loss,
        DomainOutcome[] domains
    )
    {
        string Sentence(IEnumerable<DomainOutcome> lost, string affected) =>
            $"Losing {domains[0].Level} "
            + $"{JoinTruncated([.. lost.Select(NameOf)], ", ", " or ")} {loss.Effect} {affected}";

        int least = domains.Min(loss.Count);
        if (domains.Length > NamesMax || IsRing(placement))
        {
            string which =
                domains.Length > 1 && least < placement.Groups
                    ? $" (which ones depends on the {domains[0].Level})"
                    : "";
            return [Sentence(domains, DescribeAffected(placement, least, domains.Max(loss.Count)) + which)];
        }

        return domains
            .GroupBy(domain =>
                DescribeAffected(placement, loss.Count(domain), loss.Count(domain))
                + FormatGroupNumbers(placement, loss, domain)
            )
            .Select(same => Sentence(same, same.Key));
    }

    /// <summary>Returns the numbers of the affected groups in parentheses, or an empty string if all are.</summary>
    private static string FormatGroupNumbers(
        PlacementOutcome placement,
        DomainLossEffect loss,
        DomainOutcome domain
    )
    {
        IReadOnlyList<int> first = loss.First(domain);
        int count = loss.Count(domain);
        string more = count > first.Count ? ", ..." : "";
        return count == placement.Groups
            ? ""
            : $" ({placement.Unit}{(count == 1 ? "" : "s")} {string.Join(", ", first)}{more})";
    }

    private static string DescribeAffected(PlacementOutcome placement, int least, int most)
    {
        string groups = IsRing(placement) ? "keys" : Figures.Some(placement.Groups, placement.Unit);
        (string low, string high) = (FormatAmount(placement, least), FormatAmount(placement, most));
        string amount = (IsRing(placement) ? "about " : "") + (low == high ? high : $"{low} to {high}");
        return placement.Groups == 1
            ? $"{placement.Component}'s {placement.Unit}"
            : $"{(least == placement.Groups ? "all" : amount)} of {placement.Component}'s {groups}";
    }

    private static string JoinTruncated(List<string> names, string separator, string? last = null)
    {
        List<string> shown =
            names.Count > NamesMax
                ? [.. names.Take(NamesMax - 1), Figures.Some(names.Count - NamesMax + 1, "other")]
                : names;
        return shown.Count == 1
            ? shown[0]
            : string.Join(separator, shown[..^1]) + (last ?? separator) + shown[^1];
    }

    private sealed record MergedRow(string Key, PlacementOutcome Placement, string Designs);

    /// <summary>One effect of losing a domain, with the number of affected groups and the first of them.</summary>
    private sealed record DomainLossEffect(
        string Effect,
        Func<DomainOutcome, int> Count,
        Func<DomainOutcome, IReadOnlyList<int>> First
    );
}
