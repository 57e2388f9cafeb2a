using Simulation.Components.Scripts;
using Simulation.Components.Stores;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Explanations;

/// <summary>Chooses the lines of an explanation: the failure, the anomalies, and as much context as fits.</summary>
internal sealed class StepSelection(
    ScriptText script,
    ScriptStep failure,
    IReadOnlyList<StepAnomaly> anomalies
)
{
    private const int BriefLinesMax = 8;
    private const int LinesMax = 16;
    private const int LinesPerSiteMax = 3;
    private const int SourceLengthMax = 160;

    /// <summary>The rank of the steps that do not help to understand an anomaly.</summary>
    private const int BackgroundRank = 5;

    private readonly ScriptStep[] _evidence =
    [
        .. anomalies.SelectMany(one => one.Steps).Prepend(failure).DistinctBy(step => step.Order),
    ];

    private readonly Dictionary<long, string> _lanesByOwner = [];

    /// <summary>Returns the lines in the order in which their steps ended.</summary>
    /// <param name="own">The failing request's steps.</param>
    /// <param name="sources">The writes that it saw.</param>
    /// <param name="others">The steps of the other requests involved.</param>
    public IReadOnlyList<ExplainedStep> Select(ScriptStep[] own, ScriptStep[] sources, ScriptStep[] others)
    {
        ScriptStep[] all =
        [
            .. _evidence
                .Concat([.. own, .. sources, .. others])
                .DistinctBy(step => step.Order)
                .OrderBy(step => step.Order),
        ];
        ScriptStep[][] context = ChooseContext(all, sources);
        IEnumerable<(ScriptStep Step, int Times, StepRole Role)> lines =
        [
            .. _evidence.Select(step =>
                (step, 1, step.Order == failure.Order ? StepRole.Failure : StepRole.Evidence)
            ),
            .. context.Select(
                (same, index) =>
                    (
                        same[0],
                        same.Length,
                        _evidence.Length + index < BriefLinesMax
                        && (anomalies.Count == 0 || RankOf(same[0], sources) < BackgroundRank)
                            ? StepRole.Context
                            : StepRole.Detail
                    )
            ),
        ];
        string[] source = script.Text.Split('\n');
        return
        [
            .. from line in lines
            let step = line.Step
            orderby step.End, step.Order
            select new ExplainedStep(
                LaneOf(step, all),
                step.Start,
                step.End,
                step.Text
                    + (
                        line.Times > 1 ? $" ({line.Times} times)"
                        : step.Attempts.Count > 1 ? $" ({step.Attempts.Count} tries)"
                        : ""
                    ),
                (step.Site.Line, step.Site.Column),
                ScriptCallText.Shorten(
                    source.ElementAtOrDefault(step.Site.Line - script.FirstLine)?.Trim() ?? "",
                    SourceLengthMax
                ),
                line.Role
            ),
        ];
    }

    /// <summary>Returns the best other steps first. Equal calls share a line, and a loop gets few lines.</summary>
    private ScriptStep[][] ChooseContext(ScriptStep[] all, ScriptStep[] sources) =>
        [
            .. all.ExceptBy(_evidence.Select(step => step.Order), step => step.Order)
                .Where(IsContext)
                .GroupBy(
                    step =>
                        (
                            LaneOf(step, all),
                            step.Site,
                            step.Text,
                            step.Kind == StepKind.Count ? step.Order : 0
                        ),
                    (_, same) => same.ToArray()
                )
                .OrderByDescending(same => (same.Length, same[0].Order))
                .GroupBy(same => (same[0].Request, same[0].Site))
                .SelectMany(site => site.Take(LinesPerSiteMax).Index())
                .OrderBy(one => RankOf(one.Item[0], sources) + one.Index)
                .Select(one => one.Item)
                .Take(LinesMax - _evidence.Length),
        ];

    private bool IsContext(ScriptStep step) =>
        step.Kind switch
        {
            StepKind.Check or StepKind.Error => false,
            StepKind.Count => step.HasKey,
            StepKind.Read => step.Rows is [],
            StepKind.Endpoint => step.Request == failure.Request,
            _ => true,
        };

    private int RankOf(ScriptStep step, ScriptStep[] sources) =>
        step switch
        {
            { HasKey: true } when step.Request == failure.Request => _evidence.Any(one => one.Key == step.Key)
                ? 0
                : 1,
            { Kind: StepKind.Scan } when step.Request == failure.Request => 1,
            _ when sources.Any(one => one.Order == step.Order) => anomalies.Count == 0 ? 1 : 3,
            { Status: KvStatus.Mismatch } => BackgroundRank,
            _ when _evidence.Any(one => one.Owner == step.Owner && one.Site == step.Site) => BackgroundRank,
            { HasKey: true } or { Status: KvStatus.Unknown or KvStatus.Refused } => 2,
            { Kind: StepKind.Transaction } => -1,
            _ => BackgroundRank,
        };

    private string LaneOf(ScriptStep step, ScriptStep[] all) =>
        _lanesByOwner.GetValueOrDefault(step.Owner.Id)
        ?? (_lanesByOwner[step.Owner.Id] = FindLane(step, all));

    /// <summary>Returns a step's request, with its handler or try if handlers could be confused.</summary>
    private string FindLane(ScriptStep step, ScriptStep[] all)
    {
        if (!anomalies.Any(one => one.Pattern == AnomalyPattern.Repeated && one.Turn.Request == step.Request))
        {
            long[] rivals =
            [
                .. _evidence
                    .Select(one => one.Owner)
                    .Where(one => one.Request == step.Request && one.Function == step.Owner.Function)
                    .Select(one => one.Id)
                    .Distinct()
                    .Order(),
            ];
            return rivals.Length > 1 && Array.IndexOf(rivals, step.Owner.Id) is >= 0 and var index
                    ? $"{step.Request} {step.Owner.Function} {index + 1}"
                : step.Owner.Message is null ? step.Request
                : $"{step.Request} {step.Owner.Function}";
        }

        long[] tries =
        [
            .. all.Select(one => one.Owner).Where(step.Owner.DoesSameWorkAs).Select(one => one.Id).Distinct(),
        ];
        return tries.Length > 1
            ? $"{step.Request} try {tries.Count(id => id <= step.Owner.Id)}"
            : step.Request;
    }
}
