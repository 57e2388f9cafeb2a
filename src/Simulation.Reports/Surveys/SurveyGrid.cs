using Simulation.Reports.Documents;
using Simulation.Results.Running;

namespace Simulation.Reports.Surveys;

/// <summary>Lays out rows of a survey as columns. The heat map shows the same values.</summary>
internal static class SurveyGrid
{
    public const string Errors = "errors";

    /// <summary>The measures of a workload that follow its error rate. Most rows show no lasting damage.</summary>
    public static IReadOnlyList<SurveyGridMeasure> Measures { get; } =
    [
        new("p99", cell => cell.P99),
        new("outage", cell => cell.Effects.All(one => one.Outage == SettledTime.Zero) ? "" : cell.Outage)
        {
            IsLasting = true,
        },
        new("after repair", cell => Cell.BadIf(cell.NeverRecovers, cell.AfterRepair)) { IsLasting = true },
        new("lost writes", cell => Alarm(cell.LostWrites)) { IsLasting = true },
        new("consistency", cell => Alarm(cell.Consistency)) { IsLasting = true, IsText = true },
    ];

    /// <summary>Returns the columns. A column without any value is left out.</summary>
    public static IReadOnlyList<Column> Columns(SurveyVariant variant, IReadOnlyList<SurveyRow> rows)
    {
        List<Column> columns =
        [
            Column.Names("fault", rows, row => row.Fault),
            Column.Text("gate", rows, row => GateCell(row.Verdict)),
            Column.Numbers("caught up", rows, RowSummary.CaughtUpOf),
            Column.Numbers("lost work", rows, row => Alarm(row.LostWorkText)),
            .. rows.SelectMany(row => row.Metrics)
                .Select(one => one.Measure.Name)
                .Distinct(StringComparer.Ordinal)
                .Select(name =>
                    Column.Numbers(name, rows, row => new Cell(row.MetricNamed(name)?.Text ?? ""))
                ),
        ];
        foreach ((int index, SurveyColumn workload) in variant.Workloads.Index())
        {
            void Add(string heading, bool isText, Func<SurveyRow, SurveyCell, Cell> value) =>
                columns.Add(
                    new Column(heading, [.. rows.Select(row => value(row, row.Cells[index]))])
                    {
                        Group = workload.Heading,
                        IsText = isText,
                    }
                );
            Add(variant.IsSkeleton ? "" : Errors, variant.IsSkeleton, ErrorCell);
            foreach (SurveyGridMeasure measure in Measures)
            {
                Add(measure.Heading, measure.IsText, (_, cell) => measure.Value(cell));
            }

            Add("", true, (_, cell) => new Cell(cell.AssumptionIds, Tone.Doubtful));
        }

        if (variant.Workloads.Count == 0)
        {
            columns.Add(Column.Text("effect", rows, EffectCell));
        }

        return [.. columns.Where(column => column.Cells.Any(cell => cell.Text.Length > 0))];
    }

    /// <summary>Returns whether a column shows lasting damage.</summary>
    public static bool IsLasting(Column column) =>
        Measures.Any(measure => measure.IsLasting && measure.Heading == column.Heading);

    /// <summary>Returns whether a row has a value in a column of lasting damage.</summary>
    public static bool HasLastingDamage(SurveyRow row) =>
        Measures.Any(measure =>
            measure.IsLasting && row.Cells.Any(cell => measure.Value(cell).Text.Length > 0)
        );

    /// <summary>Returns the word for the verdict of a gate.</summary>
    public static Cell GateCell(GateVerdict? verdict) =>
        verdict?.Judgement switch
        {
            Judgement.Held => new Cell("pass", Tone.Good),
            Judgement.Failed => new Cell("FAIL", Tone.Bad),
            Judgement.Unknown => new Cell("unknown", Tone.Doubtful),
            _ => new Cell(""),
        };

    /// <summary>Returns the error rate of a cell, or the reason why its row has none.</summary>
    public static Cell ErrorCell(SurveyRow row, SurveyCell cell) =>
        StatusCell(row)
        ?? new Cell(
            cell.Errors,
            row.IsHarmful && cell.Effects.Any(effect => effect.ErrorRatio >= 0.01) ? Tone.Bad
                : cell.Certainty == Certainty.Measured ? Tone.Plain
                : Tone.Doubtful
        );

    /// <summary>Returns the notes of a row, and the reason for its verdict unless its cells show that.</summary>
    public static IEnumerable<string> NotesOf(SurveyRow row) =>
        row is { Status: RowStatus.Measured, Verdict: { Judgement: Judgement.Unknown } verdict }
        && row.Cells.All(cell => cell.Assumptions.Count == 0)
            ? row.Notes.Prepend($"undecided: {verdict.Reason}")
        : row.Verdict is { Judgement: Judgement.Failed, IsOfTotal: true } total
            ? row.Notes.Prepend(total.Reason)
        : row.Notes;

    /// <summary>Summarizes a row of a scenario that has no workload.</summary>
    private static Cell EffectCell(SurveyRow row) =>
        StatusCell(row) ?? (row.IsHarmful ? new Cell("see notes", Tone.Bad) : new Cell("none seen"));

    private static Cell? StatusCell(SurveyRow row) =>
        row.Status switch
        {
            RowStatus.NotRun or RowStatus.Invalid => new Cell("not run", Tone.Doubtful),
            RowStatus.NotExercised => new Cell("not exercised", Tone.Doubtful),
            RowStatus.NoEffect => new Cell("not tested", Tone.Doubtful),
            _ => null,
        };

    private static Cell Alarm(string text) => new(text, text == "unknown" ? Tone.Doubtful : Tone.Bad);
}

/// <summary>A measure that a survey shows for each workload.</summary>
/// <param name="Heading">The column's heading.</param>
/// <param name="Value">Returns the value, whose text is empty if there is none.</param>
internal sealed record SurveyGridMeasure(string Heading, Func<SurveyCell, Cell> Value)
{
    /// <summary>Whether the values are words instead of numbers.</summary>
    public bool IsText { get; init; }

    /// <summary>Whether a value means lasting damage. A narrow terminal shows those in a second table.</summary>
    public bool IsLasting { get; init; }
}
