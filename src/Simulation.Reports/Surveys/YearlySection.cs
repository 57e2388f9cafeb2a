using System.Globalization;
using Simulation.Reports.Documents;
using Simulation.Results.Running;

namespace Simulation.Reports.Surveys;

/// <summary>Describes the yearly figures of all designs.</summary>
internal static class YearlySection
{
    private const int KindsShown = 3;
    private const int ContributorsShown = 15;
    private const int NamesShown = 6;

    private const string Independence =
        "The rates are your assumptions. Failures are assumed to be independent, and disks to survive them.";

    private const string Method =
        "Downtime is time weighted by the fraction of requests that fail. An outage that failover does not end lasts "
        + "until the repair. The verdict is on the expected downtime, and the chance of a miss is for a single year. "
        + "The upper end of a range counts each overlap that was not simulated as a total outage. Destroyed writes "
        + "are for the scenario's load, and cover only the simulated failures.";

    /// <summary>Returns the section, or null without rates. The terminal shows only the worst workloads.</summary>
    public static Section? Of(IReadOnlyList<SurveyVariant> variants, Formats formats)
    {
        bool isShort = formats == Formats.Terminal;
        Design[] designs =
        [
            .. from variant in variants
            where variant.Yearly is not null
            select new Design(NameOf(variant), variant.Yearly!),
        ];
        if (designs.Length == 0)
        {
            return null;
        }

        Row[] rows =
        [
            .. from design in designs
            from figures in isShort ? [design.Year.Worst] : design.Year.Workloads
            select new Row(design, figures),
        ];
        return new Section(
            "Yearly availability",
            [
                new Paragraph(
                    string.Join(' ', designs.Select(DescribeTarget).Distinct(StringComparer.Ordinal))
                ),
                Summary(rows, isShort),
                new BlockGroup([BulletList.Of(rows.Select(DescribeLargest).OfType<string>())]),
                new BlockGroup([
                    BulletList.Of(GapsOf(rows), Tone.Doubtful) with
                    {
                        TerminalItemsMax = NamesShown,
                    },
                ]),
                isShort
                    ? new Paragraph($"Assumed for each node or place: {DescribeRates(designs)}.", Tone.Quiet)
                    : RateTable(designs),
                .. Omissions(designs, isShort).Select(note => new Paragraph(note, Tone.Quiet)),
                new Paragraph(
                    Independence + (isShort ? " See 'simlab explain yearly-availability'." : $" {Method}"),
                    Tone.Quiet
                ),
                .. isShort ? [] : rows.Select(ContributorTable),
            ]
        )
        {
            In = formats,
        };
    }

    /// <summary>Returns the sentences on what a design's downtime assumes and leaves out.</summary>
    public static IEnumerable<string> AssumptionsOf(YearlyAvailability year) =>
        [
            $"The downtime assumes these rates for each node or place: {DescribeRates([new("", year)])}. "
                + "Failures are independent, and disks survive them.",
            .. Omissions([new("", year)], isShort: true),
        ];

    /// <summary>Returns the name of a design alone if no other matrix key varies, and otherwise the label.</summary>
    private static string NameOf(SurveyVariant variant) =>
        variant is { Cell: [{ Key: "design" } only], ShowsSeed: false } ? only.Value : variant.Label;

    private static string DescribeTarget(Design design) =>
        $"{design.Year.Target} allows {YearlyText.Time(design.Year.BudgetSeconds)} of downtime per year.";

    private static ReportTable Summary(Row[] rows, bool isShort) =>
        new([
            Column
                .Names("design", rows, row => row.Design.Name)
                .If(rows.Any(row => row.Design.Name.Length > 0)),
            Column
                .Names(
                    isShort && rows.Any(row => row.HasSiblings) ? "worst\nworkload" : "workload",
                    rows,
                    row => row.Figures.Workload
                )
                .If(rows.Any(row => row.HasSiblings || row.Design.Name.Length == 0)),
            Column.Text("on average", rows, Verdict),
            Column.Numbers("downtime\nper year", rows, row => YearlyText.Time(row.Figures.Downtime)),
            Column.Numbers("chance of a\nmiss per year", rows, row =>
                YearlyText.Probability(row.Figures.MissProbability)
            ),
            Column.Numbers("destroyed\nwrites per year", rows, row => YearlyText.Writes(row.Figures)),
            Column
                .Numbers("simulated\npairs", rows, row => Figures.Count(row.Design.Year.PairCount))
                .If(!isShort),
        ]);

    private static Cell Verdict(Row row) =>
        row.Design.Year.VerdictOf(row.Figures) switch
        {
            Judgement.Held => new($"meets {row.Design.Year.Target}", Tone.Good),
            Judgement.Failed => new($"misses {row.Design.Year.Target}", Tone.Bad),
            _ => new("unknown", Tone.Doubtful),
        };

    private static string? DescribeLargest(Row row)
    {
        string Largest(Func<YearlyContributor, double> amount, Func<double, string> format, int count) =>
            string.Join(
                ", ",
                row.Figures.Contributors.GroupBy(one => one.Kind, StringComparer.Ordinal)
                    .Select(kind => (kind.Key, Sum: kind.Sum(amount)))
                    .Where(kind => kind.Sum > 0)
                    .OrderByDescending(kind => kind.Sum)
                    .Take(count)
                    .Select(kind => $"{kind.Key} ({format(kind.Sum)})")
            );

        string downtime = Largest(one => one.DowntimeSeconds, YearlyText.Time, KindsShown);
        string writes = Largest(one => one.DestroyedWrites, YearlyText.Number, 1);
        string[] parts =
        [
            downtime.Length == 0 ? "" : $"most downtime from {downtime}",
            writes.Length == 0 ? "" : $"most destroyed writes from {writes}",
        ];
        return row.Figures.Contributors.Count == 0
            ? null
            : row.Prefix + string.Join("; ", parts.Where(part => part.Length > 0));
    }

    private static IEnumerable<string> GapsOf(Row[] rows) =>
        (
            from row in rows
            from gap in row.Figures.Gaps.GroupBy(
                gap => gap.Reason,
                gap => gap.Failure,
                StringComparer.Ordinal
            )
            select $"{row.Prefix}no upper bound for {Names([.. gap], NamesShown / 2)}: {gap.Key}"
        ).Concat(
            from row in rows
            where row.Figures.Gaps.Count == 0 && row.Design.Year.VerdictOf(row.Figures) == Judgement.Unknown
            select row.Prefix
                + (
                    row.Figures.Unsettled is [_, ..] open
                        ? $"the outage of {Names([.. open], NamesShown / 2)} outlasts its run, "
                            + "and decides the verdict. "
                            + "Raise --fault-for, or lower the load."
                    : row.Figures.HasOpenPairs
                        ? "overlaps that were not simulated decide the verdict. Raise 'availability.pairs' to "
                            + "simulate more pairs; three failures at once are never simulated."
                    : "three failures at once decide the verdict, and are never simulated."
                )
        );

    private static IEnumerable<string> Omissions(Design[] designs, bool isShort)
    {
        string[] unrated =
        [
            .. designs
                .SelectMany(design => design.Year.Unrated)
                .Distinct(StringComparer.Ordinal)
                .OrderBy(name => name.Contains(':', StringComparison.Ordinal)),
        ];
        IEnumerable<string> inapplicable =
            from design in designs
            where design.Year.Inapplicable.Count > 0
            group design.Name by string.Join(", ", design.Year.Inapplicable) into alike
            let names = alike.First().Length == 0 ? "this design" : string.Join(", ", alike)
            select $"Cannot occur in {names}: {alike.Key}.";
        return unrated.Length == 0
            ? inapplicable
            : inapplicable.Append(
                $"Not counted, because they have no rate: {Names(unrated, isShort ? NamesShown : int.MaxValue)}."
            );
    }

    private static string Names(string[] names, int limit) =>
        string.Join(", ", names.Take(limit))
        + (names.Length > limit ? $" and {names.Length - limit} more" : "");

    /// <summary>Returns the distinct rates, each with the designs that assume it unless all do.</summary>
    private static (YearlyAssumption Rate, string Designs)[] RatesOf(Design[] designs) =>
        [
            .. from design in designs
            from rate in design.Year.Rates
            group design.Name by rate with
            {
                Count = 0,
            } into alike
            select (alike.Key, alike.Count() == designs.Length ? "" : string.Join(", ", alike)),
        ];

    private static string RateText(YearlyAssumption rate) =>
        rate.PerYear.ToString(rate.PerYear < 1 ? "0.######" : "0.##", CultureInfo.InvariantCulture) + "/year";

    private static string DescribeRates(Design[] designs) =>
        string.Join(
            ", ",
            RatesOf(designs)
                .Select(one =>
                    $"{one.Rate.Failure} {RateText(one.Rate)}"
                    + (one.Rate.Repair is { } repair ? $" for {YearlyText.Exactly(repair)}" : "")
                    + (one.Designs.Length == 0 ? "" : $" ({one.Designs})")
                )
        );

    private static BlockGroup RateTable(Design[] designs)
    {
        (YearlyAssumption Rate, string Designs)[] rates = RatesOf(designs);
        return new([
            new Caption("Assumed rates, for each node, zone, region or cloud"),
            new ReportTable([
                Column.Names("failure", rates, one => one.Rate.Failure),
                Column.Numbers("rate", rates, one => RateText(one.Rate)),
                Column.Numbers("repair", rates, one =>
                    one.Rate.Repair is { } repair ? YearlyText.Exactly(repair) : ""
                ),
                Column
                    .Text("only in", rates, one => one.Designs)
                    .If(rates.Any(one => one.Designs.Length > 0)),
            ]),
        ]);
    }

    private static Details ContributorTable(Row row)
    {
        YearlyContributor[] shown =
        [
            .. row.Figures.Contributors.Where(
                (one, rank) => rank < ContributorsShown || one.DestroyedWrites >= 1
            ),
        ];
        return new(
            $"{row.Prefix}largest contributors",
            [
                new ReportTable([
                    Column.Names("fault", shown, one => one.Fault),
                    Column.Numbers("times\nper year", shown, one =>
                        one.PerYear > 0 ? YearlyText.Number(one.PerYear) : ""
                    ),
                    Column.Numbers("downtime\neach", shown, one =>
                        one.PerYear > 0 ? YearlyText.Time(one.DowntimeSeconds / one.PerYear) : ""
                    ),
                    Column.Numbers("downtime\nper year", shown, one => YearlyText.Time(one.DowntimeSeconds)),
                    Column.Numbers("destroyed\nwrites per year", shown, one =>
                        YearlyText.Number(one.DestroyedWrites)
                    ),
                ]),
            ]
        );
    }

    private sealed record Design(string Name, YearlyAvailability Year);

    private sealed record Row(Design Design, YearlyFigures Figures)
    {
        public bool HasSiblings => Design.Year.Workloads.Count > 1;

        /// <summary>The names that start a sentence about the row.</summary>
        public string Prefix =>
            $"{Design.Name} {(HasSiblings || Design.Name.Length == 0 ? Figures.Workload : "")}".Trim()
                is [_, ..] name
                ? $"{name}: "
                : "";
    }
}
