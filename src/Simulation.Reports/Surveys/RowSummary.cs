using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Results.Running;

namespace Simulation.Reports.Surveys;

/// <summary>Reduces a row of a survey to the cells of its worst workload.</summary>
internal static class RowSummary
{
    private const string Unknown = "unknown";

    /// <summary>Returns whether the runs show that a row has no outage, no backlog and no loss.</summary>
    public static bool IsQuiet(SurveyRow row) =>
        row.Cells.All(cell =>
            cell.IsOfJob
            || (cell.Effects is not [] && cell.Effects.All(one => one.Outage == SettledTime.Zero))
        )
        && RealOf(row, RealBound.Rto) == RealValue.Same
        && CaughtUpOf(row).Text.Length == 0
        && !HasLosses(row)
        && LostWorkOf(row).Text.Length == 0;

    /// <summary>Returns whether a row loses writes, or may do so.</summary>
    public static bool HasLosses(SurveyRow row) =>
        row.Cells.Any(cell =>
            cell.HasUnknownLosses
            || cell.Effects.Any(one => one is { LostWrites: > 0 } or { AreAllLossesKnown: false })
        ) || (StoresData(row) && RealOf(row, RealBound.Rpo) != RealValue.Same);

    public static Cell OutageOf(SurveyRow row, bool namesWorkload)
    {
        SurveyCell[] cells = [.. row.Cells.Where(cell => !cell.IsOfJob)];
        if (cells.MaxBy(RankOfOutage) is not { } worst)
        {
            return "";
        }

        string text = Named(
            cells,
            worst,
            cell => cell.Outage,
            cell =>
                !namesWorkload
                || (
                    RankOfOutage(cell).State == RankOfOutage(worst).State
                    && RankOfOutage(cell).Time * 2 >= RankOfOutage(worst).Time
                )
        );
        return row.Outage is { HasEnded: true } outage && RankOfOutage(worst).State != Settlement.Unknown
            ? Qualify(row, text, outage.Time, RealBound.Rto)
            : new(text, row.Outage is { IsLasting: true } ? Tone.Bad : Tone.Doubtful);
    }

    /// <summary>Returns the time until the backlogs have drained, if that is noticeably after the outage.</summary>
    public static Cell CaughtUpOf(SurveyRow row) =>
        row is { Scale: FaultScale.Part, CaughtUp: { } drained, Outage: not { State: Settlement.Permanent } }
        && (!drained.HasEnded || drained.Time > (row.Outage?.Time ?? SimDuration.Zero) + 1.Seconds)
            ? Cell.BadIf(drained.IsLasting, drained.OutageText)
            : "";

    public static Cell ErrorsOf(SurveyRow row)
    {
        static double RatioOf(SurveyCell cell) =>
            cell.Effects.Select(one => one.ErrorRatio).DefaultIfEmpty().Max();

        SurveyCell[] cells = [.. row.Cells.Where(cell => !cell.IsOfJob)];
        return cells.MaxBy(cell => (RatioOf(cell), cell.Certainty != Certainty.Measured)) is not { } worst
            ? ""
            : SurveyGrid.ErrorCell(row, worst) with
            {
                Text = Named(
                    cells,
                    worst,
                    cell => SurveyGrid.ErrorCell(row, cell).Text,
                    cell => RatioOf(cell) * 2 >= RatioOf(worst)
                ),
            };
    }

    public static Cell LostWorkOf(SurveyRow row) =>
        row.HasUsualLostWork ? "" : new Cell(row.LostWorkText, Tone.Bad);

    public static Cell LatencyOf(SurveyRow row) =>
        row.Cells.MaxBy(cell => cell.Effects.Max(one => one.Sample.IsMinority ? null : one.P99))?.P99 ?? "";

    /// <summary>Returns the period of the lost writes, or their number if a cut or a conflict lost them.</summary>
    public static Cell LossesOf(SurveyRow row)
    {
        SurveyCell[] cells = [.. row.Cells.Where(cell => cell.Effects is not [])];
        string count = SurveyCell.FormatLosses([
            .. from run in Enumerable.Range(
                0,
                cells.Select(cell => cell.Effects.Count).DefaultIfEmpty().Max()
            )
            select (
                cells.Sum(cell => cell.Effects[run].LostWrites ?? 0),
                cells.All(cell => cell.Effects[run].AreAllLossesKnown && !cell.HasUnknownLosses)
            ),
        ]);
        return row switch
        {
            { Scale: not FaultScale.CutOff } when WorstRpoOf(row) is { Time.Nanoseconds: > 0 } worst =>
                PeriodOf(row, worst),
            _ when count.Length > 0 => new(count, count == Unknown ? Tone.Doubtful : Tone.Bad),
            _ when StoresData(row) => Qualify(row, "none", SimDuration.Zero, RealBound.Rpo),
            _ => "",
        };
    }

    /// <summary>Returns a key that orders rows by their losses. Unknown ones rank above all measured ones.</summary>
    public static (Settlement State, SimDuration Time, bool HasAny) RankOfLosses(SurveyRow row)
    {
        SettledTime worst = WorstRpoOf(row) ?? SettledTime.Zero;
        bool isUnknown = worst.HasEnded && LossesOf(row).Tone == Tone.Doubtful;
        return (isUnknown ? Settlement.Unknown : worst.State, worst.Time, HasLosses(row));
    }

    /// <summary>Returns a key that orders rows by their outage. An unknown one ranks above all that ended.</summary>
    public static (Settlement State, SimDuration Time) RankOfOutage(SurveyRow row) =>
        row.Cells.Where(cell => !cell.IsOfJob).Select(RankOfOutage).DefaultIfEmpty().Max();

    private static SettledTime? WorstRpoOf(SurveyRow row) =>
        SettledTime.Worst([row.Rpo, .. row.AlternativeRpos]);

    /// <summary>Formats an RPO. If an assumption decides it, that is the worst one, with the assumption's id.</summary>
    private static Cell PeriodOf(SurveyRow row, SettledTime worst)
    {
        if (
            row
                .AlternativeRpos.Append(row.Rpo)
                .Any(one => one?.State != worst.State || one.Time * 2 < worst.Time)
        )
        {
            string? ids = row.Cells.Select(cell => cell.AssumptionIds).MaxBy(text => text.Length);
            return new($"up to {worst.LossText} {ids}".TrimEnd(), Tone.Doubtful);
        }

        return worst.HasEnded && RealOf(row, RealBound.Rpo) != RealValue.Same
            ? Qualify(row, SettledTime.Format(worst.Time), worst.Time, RealBound.Rpo)
            : new(worst.LossText, Tone.Bad);
    }

    private static bool StoresData(SurveyRow row) =>
        row.Cells.Any(cell =>
            cell.Effects.Any(one => one is { LostWrites: not null, AcknowledgedWrites: > 0 })
        );

    private static (Settlement State, SimDuration Time) RankOfOutage(SurveyCell cell) =>
        cell.Effects is not [] && cell.Effects.All(one => one.Outage is not null)
            ? cell.Effects.Max(one => (one.Outage!.State, one.Outage.Time))
            : (Settlement.Unknown, SimDuration.Zero);

    /// <summary>Names the worst workload unless all are similar, and the assumptions behind its value.</summary>
    private static string Named(
        SurveyCell[] cells,
        SurveyCell worst,
        Func<SurveyCell, string> textOf,
        Func<SurveyCell, bool> isSimilar
    )
    {
        int similar = cells.Count(isSimilar);
        string others = similar > 1 ? $" +{similar - 1}" : "";
        string name = similar == cells.Length ? "" : $" ({worst.Workload}{others})";
        return $"{textOf(worst)}{name} {worst.AssumptionIds}".TrimEnd();
    }

    /// <summary>Returns a cell as a bound, or as unknown, if a gap of a model can move its value.</summary>
    private static Cell Qualify(SurveyRow row, string text, SimDuration value, RealBound metric) =>
        RealOf(row, metric) is not RealValue.Same and var real
            ? new Cell(HeadlineRow.Qualify(text, value.Nanoseconds, MetricUnit.Duration, real), Tone.Doubtful)
            : text;

    private static RealValue RealOf(SurveyRow row, RealBound metric) =>
        metric.Find(workload: null, Evidence.WholeRun, row.MetricDoubts);
}
