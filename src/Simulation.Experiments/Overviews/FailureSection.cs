using Simulation.Experiments.Surveys;
using Simulation.Kernel.Time;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Documents;
using Simulation.Reports.Surveys;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Overviews;

/// <summary>Builds the rows of the loss of a node, zone, region or cloud. Each shows the worst place.</summary>
internal sealed class FailureSection(OverviewDesigns designs, IReadOnlyList<DesignSurvey> surveys)
{
    private const int NamesMax = 2;

    private const string Method =
        "Each failure is the permanent loss of the servers in one place, with the file's load and without its faults. "
        + "The outage is the time until at most 1% of the requests fail. Lost writes had been acknowledged.";

    private static readonly SettledTime Endless = new(SimDuration.Zero, Settlement.Permanent);

    /// <summary>The levels at which some design can lose a place. A cloud that is one region adds nothing.</summary>
    private string[] Levels =>
        field ??= Array.FindAll(FailedPlace.Levels, level =>
            surveys.Any(survey =>
                (survey.Target?.Faults ?? [])
                    .Where(fault => fault.IsPermanent)
                    .DistinctBy(fault => fault.Keys, StringComparer.Ordinal)
                    .Any(fault => fault.Failure!.Level == level)
            )
        );

    public OverviewSection Build()
    {
        IEnumerable<SurveyRow> all = surveys.SelectMany(survey =>
            Levels.SelectMany(level => RowsOf(survey, level))
        );
        bool isEmpty = Levels is [] && surveys.All(one => one.Target?.Census is not null);
        return new(
            "Failures",
            "one place is lost permanently; the worst case",
            isEmpty
                ? []
                :
                [
                    new("single-points", "single points of failure", [.. surveys.Select(SinglePointsOf)]),
                    .. Levels.SelectMany(RowsAt),
                ]
        )
        {
            Notes = [.. designs.Notes(surveys.Select(NotesOf)), .. SurveyScreen.LegendOf(all)],
            Assumptions = isEmpty ? [] : [Method],
        };
    }

    private static SurveyRow[] RowsOf(DesignSurvey survey, string level) =>
        [
            .. (survey.Variant?.Rows ?? []).Where(row =>
                row.Place is { IsLost: true } place && place.Level == level
            ),
        ];

    private static bool IsSettled(SurveyRow row) =>
        row
            is {
                Status: RowStatus.Measured,
                Outage: { State: not Settlement.Unknown },
                CaughtUp: not { State: Settlement.Unknown }
            }
        && row.Cells.All(cell =>
            cell.IsOfJob || cell is { Effects: [{ Outage: not null }, ..], Assumptions: [] }
        );

    /// <summary>Returns the place that has every server of a design, whose loss needs no run, or null.</summary>
    private static string? OnlyPlaceOf(DesignSurvey survey, string level) =>
        survey.Target is { Census: not null, Plan.Cell: var cell }
        && !cell.IsImported()
        && RowsOf(survey, level) is []
        && TopologyBuilder
            .NodesOf(cell.Options.Topology)
            .Select(node => FailingPlace.Of(level, node.Name, node.Place))
            .Distinct()
            .ToArray()
            is [var only]
        && only.Level == level
            ? only.Name
            : null;

    private static OverviewCell OutageOf(SurveyRow row) =>
        Shown(row.Outage?.OutageState, row.Outage, RowSummary.OutageOf(row, namesWorkload: false)) with
        {
            Command = row.Outage == SettledTime.Zero ? null : row.OutageCommand,
        };

    private static OverviewCell Shown(string? state, SettledTime? period, Cell cell) =>
        new(state is null || cell.Tone == Tone.Doubtful ? "unknown" : state, period?.Time.Nanoseconds, cell);

    private static OverviewCell CatchUpOf(SurveyRow row) =>
        RowSummary.CaughtUpOf(row) is { Text.Length: > 0 } cell
            ? new(row.CaughtUp!.OutageState, row.CaughtUp.Time.Nanoseconds, cell)
            {
                Command = row.OutageCommand,
            }
            : OverviewCell.Absent;

    private static OverviewCell LossOf(SurveyRow row, bool canLose) =>
        RowSummary.LossesOf(row) switch
        {
            var cell when RowSummary.HasLosses(row) || row.Rpo?.Time > SimDuration.Zero => Shown(
                row.Rpo?.LossState,
                row.Rpo,
                cell
            ) with
            {
                Command = row.LossCommand,
            },
            { Text.Length: 0 } => OverviewCell.Absent,
            var cell => new(OverviewCell.Measured, 0L, canLose ? $"{cell.Text} seen*" : cell)
            {
                IsPromised = canLose ? false : null,
            },
        };

    private IEnumerable<string?> NotesOf(DesignSurvey survey) =>
        [
            survey.Problem is { } problem ? $"The failures cannot be tried: {problem}." : null,
            .. from row in survey.Variant?.Rows ?? []
            where row is { Status: RowStatus.Invalid or RowStatus.NoEffect, Place.IsLost: true }
            select $"{row.Fault}: {row.Notes[0]}.",
            survey.Target is { } target && !Levels.Contains("region", StringComparer.Ordinal)
                ? PlaceFaults.SinglePlaceNote(target.Plan.Locations.KnownTopology)
                : null,
        ];

    /// <summary>Names the places of the narrowest level that has any.</summary>
    private OverviewCell SinglePointsOf(DesignSurvey survey)
    {
        foreach (string level in Levels)
        {
            SurveyRow[] rows = Array.FindAll(RowsOf(survey, level), row => row.IsSinglePoint);
            string[] names = OnlyPlaceOf(survey, level) is { } only
                ? [only]
                : [.. rows.Select(row => row.Place!.Name)];
            if (names is not [])
            {
                string text =
                    string.Join(", ", names.Take(NamesMax))
                    + (names.Length > NamesMax ? $" +{names.Length - NamesMax}" : "");
                return new(
                    OverviewCell.Measured,
                    Array.ConvertAll(names, name => new PlaceFailure(level, name, PlaceFailure.Lost).Id),
                    new($"{level} {text}", Tone.Bad)
                )
                {
                    Command = rows.FirstOrDefault()?.OutageCommand,
                };
            }
        }

        return
            Levels.SelectMany(level => RowsOf(survey, level)).ToArray() is [_, ..] all && all.All(IsSettled)
            ? new(OverviewCell.Measured, Array.Empty<string>(), "none")
            : OverviewCell.Unknown;
    }

    private IEnumerable<OverviewRow> RowsAt(string level)
    {
        OverviewCell[] Worst(
            Func<SurveyRow, IComparable> rank,
            Func<SurveyRow, bool, OverviewCell> cellOf,
            Func<ScenarioCell, OverviewCell> ofOnlyPlace
        ) => [.. surveys.Zip(designs.All, (survey, design) => RowsOf(survey, level) switch
                    {
                        _ when survey.Target?.Census is null => OverviewCell.Unknown,
                        [] => OnlyPlaceOf(survey, level) is null
                            ? OverviewCell.Absent
                            : ofOnlyPlace(design.Cell),
                        var rows when rows.Any(row => row.Status != RowStatus.Measured) =>
                            OverviewCell.Unknown,
                        var rows => cellOf(rows.MaxBy(rank)!, FaultReach.LossyStoresOf(design.Cell).Any()),
                    })];
        static (Settlement, SimDuration) RankOf(SettledTime? time) =>
            (time?.State ?? Settlement.Ended, time?.Time ?? SimDuration.Zero);

        yield return new(
            $"outage.{level}",
            $"any {level} lost: outage",
            Worst(
                row => RowSummary.RankOfOutage(row),
                (row, _) => OutageOf(row),
                _ => new(Endless.OutageState, null, new(Endless.OutageText, Tone.Bad))
            )
        );
        OverviewCell[] backlogs = Worst(
            row => (RowSummary.CaughtUpOf(row).Text.Length > 0, RankOf(row.CaughtUp)),
            (row, _) => CatchUpOf(row),
            _ => OverviewCell.Absent
        );
        if (backlogs.Any(cell => cell.Command is not null))
        {
            yield return new($"caught-up.{level}", $"any {level} lost: caught up", backlogs);
        }

        OverviewCell[] losses = Worst(
            row => RowSummary.RankOfLosses(row),
            LossOf,
            cell =>
                cell.Components.Any(FaultReach.IsStore)
                    ? new(Endless.LossState, null, new(Endless.LossText, Tone.Bad))
                    : OverviewCell.Absent
        );
        if (losses.Any(cell => cell != OverviewCell.Absent && cell != OverviewCell.Unknown))
        {
            yield return new($"rpo.{level}", $"any {level} lost: lost writes", losses);
        }
    }
}
