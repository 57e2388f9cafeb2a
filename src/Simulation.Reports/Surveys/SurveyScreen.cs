using Simulation.Reports.Documents;

namespace Simulation.Reports.Surveys;

/// <summary>Lists the rows of a survey under the question that each answers. Equal rows share a line.</summary>
internal static class SurveyScreen
{
    /// <summary>The width within which the ids of one line are listed.</summary>
    private const int IdsLengthMax = 34;

    private const int CellWidth = 14;

    private static readonly string[] Modes = ["down", "hung", "slow"];

    private enum Finding
    {
        Baseline,
        SinglePoint,
        Unsettled,
        EndsByItself,
        Quiet,
        CutOff,
        Whole,
        NoResult,
    }

    /// <summary>Returns the rows in the order of the sections, and with the longest outage first.</summary>
    public static SurveyRow[] InOrder(SurveyVariant variant) =>
        [
            .. variant
                .Rows.OrderBy(FindingOf)
                .ThenBy(row => row.IsSinglePoint ? LevelOf(row) : 0)
                .ThenByDescending(row =>
                    row.Scale == FaultScale.Part && !row.IsSinglePoint ? row.Outage?.Time : null
                ),
        ];

    /// <summary>Returns the sections.</summary>
    public static IEnumerable<Block?> Of(SurveyVariant variant)
    {
        ILookup<Finding, SurveyRow> rows = InOrder(variant).ToLookup(FindingOf);
        (string, Func<SurveyRow, Cell>) outage = ("outage", row =>
            RowSummary.OutageOf(row, namesWorkload: true)
        );
        (string, Func<SurveyRow, Cell>) caughtUp = ("caught up", RowSummary.CaughtUpOf);
        (string, Func<SurveyRow, Cell>) failed = ("failed", RowSummary.ErrorsOf);
        (string, Func<SurveyRow, Cell>) losses = ("lost writes", RowSummary.LossesOf);
        (string, Func<SurveyRow, Cell>) work = ("lost work", RowSummary.LostWorkOf);
        bool isSettled = !variant.Rows.Any(row =>
            row.Scale == FaultScale.Part && FindingOf(row) is Finding.Unsettled or Finding.NoResult
        );
        bool hasNone =
            !rows.Contains(Finding.SinglePoint)
            && isSettled
            && variant.Rows.Any(row => row.Scale == FaultScale.Part);
        int quiet = rows[Finding.Quiet].Count();
        return
        [
            Sentence(hasNone ? "None of these faults is a single point of failure." : null, Tone.Good),
            Table(
                "Single points of failure",
                rows[Finding.SinglePoint],
                outage,
                caughtUp,
                failed,
                losses,
                work
            ),
            Table(
                "No end of the outage was seen",
                rows[Finding.Unsettled],
                outage,
                caughtUp,
                failed,
                losses,
                work
            ),
            Table("Recovers without a repair", rows[Finding.EndsByItself], outage, caughtUp, losses, work),
            Sentence(
                quiet == 0 ? null : $"There is no outage and no loss in {Figures.Some(quiet, "fault")}.",
                Tone.Plain
            ),
            Table("While a place is cut off", rows[Finding.CutOff], failed, losses, work),
            WholeTable([.. rows[Finding.Whole]]),
            .. NotesOf(rows),
            Table("No result", rows[Finding.NoResult], ("", RowSummary.ErrorsOf)),
        ];
    }

    /// <summary>Returns the sentences that explain the lower bounds among some rows.</summary>
    public static IEnumerable<string> LegendOf(IEnumerable<SurveyRow> rows)
    {
        SettledTime?[] times =
        [
            .. rows.Where(row => row.Scale == FaultScale.Part)
                .SelectMany(row => new[] { row.Outage, row.CaughtUp, row.Rpo }),
        ];
        if (times.Any(one => one is { State: Settlement.Lasting }))
        {
            yield return "'over' gives the time that was watched, which outlasts the timers that the scenario sets.";
        }

        if (times.Any(one => one is { State: Settlement.Unknown, Time.Nanoseconds: > 0 }))
        {
            yield return "'over ...?' means that the run ended before a timer may have expired. "
                + "Raise --fault-for, or --fault-at for lost writes.";
        }
    }

    private static Block[] NotesOf(ILookup<Finding, SurveyRow> rows) =>
        [
            Sentence(
                rows[Finding.Whole].Any(row => row.Whole!.IsArbiter)
                    ? "An arbiter chooses a store's primary, as etcd does for Patroni."
                    : null,
                Tone.Quiet
            ),
            Sentence(
                rows[Finding.Baseline].FirstOrDefault()?.LostWorkText is [_, ..] usual
                    ? $"Even without a fault, the lost work is {usual}. A row shows it only if it is higher."
                    : null,
                Tone.Doubtful
            ),
        ];

    private static BlockGroup Sentence(string? text, Tone tone) => new([new Paragraph(text, tone)]);

    private static int LevelOf(SurveyRow row) => Array.IndexOf(FailedPlace.Levels, row.Place?.Level);

    private static Finding FindingOf(SurveyRow row) =>
        row switch
        {
            { Scale: FaultScale.None } => Finding.Baseline,
            { Status: not RowStatus.Measured } => Finding.NoResult,
            { Scale: FaultScale.Whole } => Finding.Whole,
            { Scale: FaultScale.CutOff } => Finding.CutOff,
            { IsSinglePoint: true } => Finding.SinglePoint,
            _ when RowSummary.IsQuiet(row) => Finding.Quiet,
            { CaughtUp.HasEnded: false } => Finding.Unsettled,
            _ when row.Cells.All(cell =>
                    cell.IsOfJob
                    || (cell.Effects is not [] && cell.Effects.All(one => one.Outage is { HasEnded: true }))
                ) => Finding.EndsByItself,
            _ => Finding.Unsettled,
        };

    private static ReportTable Table(
        string title,
        IEnumerable<SurveyRow> rows,
        params (string Heading, Func<SurveyRow, Cell> Value)[] columns
    )
    {
        SurveyRow[][] lines =
        [
            .. rows.GroupBy(
                    row => string.Join('\n', columns.Select(column => column.Value(row).Text)),
                    StringComparer.Ordinal
                )
                .Select(same => same.OrderBy(LevelOf).ToArray()),
        ];
        return Filled([
            Column.Names(title, lines, IdsOf),
            .. columns.Select(column => Column.Numbers(column.Heading, lines, same => column.Value(same[0]))),
        ]);
    }

    private static ReportTable WholeTable(SurveyRow[] rows)
    {
        SurveyRow[][] subjects =
        [
            .. rows.GroupBy(row => row.Whole!.Subject, StringComparer.Ordinal).Select(same => same.ToArray()),
        ];
        Column ColumnOf(string heading, string mode, Func<SurveyRow, Cell> value) =>
            Column.Numbers(heading, subjects, same =>
                Array.Find(same, row => row.Whole!.Mode == mode) is { } row ? value(row) : ""
            );
        return Filled([
            Column.Names("Failed requests\nif all replicas are", subjects, same => same[0].Whole!.Subject),
            .. Modes.Select(mode => ColumnOf(mode, mode, RowSummary.ErrorsOf)),
            ColumnOf("p99\nif slow", "slow", RowSummary.LatencyOf),
            ColumnOf("lost writes\nif down", "down", row =>
                RowSummary.HasLosses(row) ? RowSummary.LossesOf(row) : ""
            ),
            ColumnOf("lost work\nif down", "down", RowSummary.LostWorkOf),
        ]);
    }

    private static ReportTable Filled(Column[] columns) =>
        new([
            columns[0],
            .. columns
                .Skip(1)
                .Where(column => column.Cells.Any(cell => cell.Text.Length > 0))
                .Select(column => column with { WrapWidth = CellWidth }),
        ]);

    private static string IdsOf(SurveyRow[] rows)
    {
        int count = 1;
        while (
            count < rows.Length && rows.Take(count + 1).Sum(row => row.Fault.Length + 2) - 2 <= IdsLengthMax
        )
        {
            count++;
        }

        return string.Join(", ", rows.Take(count).Select(row => row.Fault))
            + (count < rows.Length ? $" +{rows.Length - count}" : "");
    }
}
