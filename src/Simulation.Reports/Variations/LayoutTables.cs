using Simulation.Kernel.Quantities;
using Simulation.Reports.Documents;
using Simulation.Reports.Surveys;
using Simulation.Results.Running;

namespace Simulation.Reports.Variations;

/// <summary>Builds the tables of the layouts that survive the loss of a place.</summary>
internal static class LayoutTables
{
    private const int NameWidthMin = 14;

    /// <summary>Returns a table with a row for each layout.</summary>
    public static ReportTable Overview(ListedLayout[] layouts, SurvivalReport survival)
    {
        Column Known(string heading, Func<LayoutFigures, Cell?> cell) =>
            Column
                .Numbers(heading, layouts, one => cell(one.Figures) ?? Figures.Nothing)
                .If(Array.Exists(layouts, one => cell(one.Figures) is not null));
        static Cell? Duration(double? value) => value is null ? null : new(ListedLayout.Format(value));
        static Cell? Downtime(LayoutFigures figures) =>
            figures.Yearly is { } year
                ? Cell.BadIf(year.Verdict == Judgement.Failed, YearlyText.Time(year.Worst.Downtime))
                : null;

        IReadOnlyList<SiteNodes> PlacesOf(ListedLayout layout) =>
            survival.Level == "zone"
                ? [.. layout.Figures.Tiers.SelectMany(one => one.Zones)]
                : layout.Figures.Sites;
        return new([
            Column.Names("design", layouts, one => $"{one.Letter} {one.Design}") with
            {
                WrapWidth = NameWidthMin,
            },
            Column.Text("setting", layouts, one => Cell.Code(one.Figures.Setting ?? "")) with
            {
                In = Array.Exists(layouts, one => one.Figures.Setting is not null)
                    ? Formats.Files
                    : Formats.None,
            },
            .. PlaceColumns(Array.ConvertAll(layouts, PlacesOf)),
            Known("cost per\nmonth", one => one.Cost is { } cost ? new(Figures.Amount(cost.Month)) : null),
            Known(survival.LatencyLabel.Replace(' ', '\n'), one => Duration(one.Latency)),
            Known("worst\nRTO", one => Duration(one.WorstRto)),
            Known("downtime\nper year", Downtime),
        ]);
    }

    /// <summary>Returns a table with the servers of each tier by zone, and their total.</summary>
    public static ReportTable Tiers(LayoutFigures figures)
    {
        List<(string Name, IReadOnlyList<SiteNodes> Zones, int? Count, Money? Cost)> rows =
        [
            .. figures.Tiers.Select(tier => (tier.Name, tier.Zones, (int?)tier.NodeCount, tier.Cost)),
        ];
        if (figures.Traffic is { Micros: > 0 })
        {
            rows.Add(("traffic", [], null, figures.Traffic));
        }

        bool hasCost = rows.Exists(one => one.Cost is not null);
        rows.Add(("total", [], figures.NodeCount, new Money(rows.Sum(one => one.Cost?.Micros ?? 0))));
        return new([
            Column.Names("tier", rows, one => one.Name) with
            {
                WrapWidth = NameWidthMin,
            },
            .. PlaceColumns([.. rows.Select(one => one.Zones)]),
            Column.Numbers("servers", rows, one => $"{one.Count}"),
            Column
                .Numbers("cost per\nmonth", rows, one => one.Cost is { } cost ? Figures.Amount(cost) : "")
                .If(hasCost),
        ])
        {
            Name = "The servers of each tier",
        };
    }

    /// <summary>Returns a table with a row for each place that was lost.</summary>
    public static ReportTable Losses(IReadOnlyList<LossFigures> losses) =>
        new([
            Column.Names("if this is lost", losses, one => $"{one.Level} {one.Place}"),
            Column.Numbers("RTO", losses, one => ListedLayout.Format(one.Rto)),
            Column
                .Numbers("lost writes", losses, one =>
                    one.LostWrites is { } lost ? Figures.Count((long)lost) : Figures.Nothing
                )
                .If(losses.Any(one => one.LostWrites is not null)),
            Column
                .Numbers("RPO", losses, one => ListedLayout.Format(one.Rpo))
                .If(losses.Any(one => one.Rpo is not null)),
            Column.Numbers("p99 during the loss", losses, one => ListedLayout.Format(one.Latency)),
        ])
        {
            Name = "The result of each loss",
        };

    /// <summary>Returns a column for each place that has nodes. A row without places stays blank.</summary>
    private static IEnumerable<Column> PlaceColumns(IReadOnlyList<SiteNodes>[] rows)
    {
        static string Describe(SiteNodes[] own) =>
            own.Sum(one => one.Count) is > 0 and int count
                ? $"{count}{(own.Any(one => one.LeaderCount > 0) ? "*" : "")}"
                : Figures.Nothing;

        return from place in rows.SelectMany(row => row)
                .GroupBy(one => one.Region, StringComparer.Ordinal)
                .SelectMany(region => region.GroupBy(one => one.Zone, StringComparer.Ordinal))
            where place.Any(one => one.Count > 0)
            let site = place.First()
            let name = site.Cloud.Length == 0 ? site.Region : $"{site.Region} ({site.Cloud})"
            select Column.Text(
                site.Zone.Length > 0 ? site.Zone : $"{site.Region}\n{site.Cloud}".TrimEnd(),
                rows,
                row =>
                    row.Count == 0
                        ? ""
                        : Describe([.. row.Where(one => (one.Region, one.Zone) == (site.Region, site.Zone))])
            ) with
            {
                Group = site.Zone.Length > 0 ? site.Region : "",
                Label = site.Zone.Length > 0 ? $"{site.Region}/{site.Zone}" : name,
            };
    }
}
