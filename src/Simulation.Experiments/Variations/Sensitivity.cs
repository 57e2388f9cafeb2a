using Simulation.Kernel.Metrics;
using Simulation.Reports;
using Simulation.Reports.Variations;
using Simulation.Results.Running;
using Simulation.Scenarios.Settings;

namespace Simulation.Experiments.Variations;

/// <summary>
/// Halves and doubles each unset default and each workload's rate, one at a time. A default that is a choice or is off
/// is replaced by its alternative, if it has one.
/// </summary>
/// <param name="runsMax">The most halves and doubles to run.</param>
internal sealed class Sensitivity(DesignRuns runs, IReadOnlyList<Control> controls, int runsMax)
{
    /// <summary>The relative difference that counts even if all seeds agree.</summary>
    private const double DifferenceMin = 0.1;

    private readonly List<Dependency> _found = [];
    private readonly List<DroppedChange> _unfinished = [];
    private int _triedCount;
    private bool _isComplete;

    /// <summary>Returns a design with what has been found so far.</summary>
    public VariedDesign AddTo(VariedDesign design) =>
        design with
        {
            DefaultsTried = _triedCount,
            AreDefaultsComplete = _isComplete,
            Dropped = [.. design.Dropped.Union(_unfinished)],
            DependsOn =
            [
                .. _found
                    .OrderByDescending(one => one.ChangesVerdict)
                    .ThenByDescending(one => one.Metrics.Select(RelativeSwing).DefaultIfEmpty().Max()),
            ],
        };

    /// <summary>Runs the analysis.</summary>
    /// <exception cref="OperationCanceledException">The command was stopped.</exception>
    public void Run()
    {
        Control[] assumed =
        [
            .. controls
                .Where(IsAssumed)
                .OrderBy(one => (one.InsteadOfDefault is not null, !one.IsMain, !one.IsDecision)),
        ];
        foreach (Control[] batch in assumed.Take(runsMax / 2).Chunk(DesignRuns.BatchSize / 2))
        {
            Attempt[] attempts = runs.Run([
                .. batch.SelectMany(SidesOf).OfType<Candidate>().Select(one => (one, runs.Written[0].Seed)),
            ]);
            _unfinished.AddRange(
                attempts
                    .Select(one => one.Drop)
                    .OfType<DroppedChange>()
                    .Where(one => one.Kind == DropKind.NotJudged)
            );
            Array.ForEach(batch, Examine);
        }

        _isComplete = assumed.Length <= runsMax / 2;
    }

    /// <summary>The numbers of shards and replicas are the design, and not assumptions about it.</summary>
    private static bool IsAssumed(Control control) =>
        (
            control.InsteadOfDefault is not null
            || control is { Owners: [{ Section: "workload" }, ..], Domain.IsRate: true }
            || (
                control.Source is SettingSource.Default or SettingSource.VendorDefault
                && control is not { IsMain: true, Domain.IsCount: true }
            )
        ) && SidesOf(control).Any(one => one is not null);

    /// <summary>Returns the half and the double, or no half and the alternative.</summary>
    private static Candidate?[] SidesOf(Control control)
    {
        string?[] values = control.InsteadOfDefault is { } alternative
            ? [null, alternative]
            : [control.Domain.Scale(control.Value, 0.5m), control.Domain.Scale(control.Value, 2)];
        return Array.ConvertAll(values, value =>
            value is null ? null : new Candidate(new Edit(control, value))
        );
    }

    /// <summary>Returns whether a metric only repeats a new limit, as the longest queue does.</summary>
    private static bool RepeatsLimit(Control control, MovedMetric metric) =>
        control.InsteadOfDefault is { } alternative
        && metric.Unit == MetricUnit.Count
        && (double?)control.Domain.Measure(alternative) is { } limit
        && metric.Values[^1] == limit;

    private static double RelativeSwing(MovedMetric metric) =>
        double.IsFinite(metric.Swing) ? metric.Swing / Math.Max(metric.Values.Max() ?? 0, double.Epsilon) : 1;

    private RunSummary? ResultOf(Candidate? candidate, int seedIndex) =>
        candidate is null ? null : runs.Run([(candidate, runs.Written[seedIndex].Seed)])[0].Summary;

    private void Examine(Control control)
    {
        Candidate?[] sides = SidesOf(control);
        RunSummary?[] results = [ResultOf(sides[0], 0), runs.Written[0], ResultOf(sides[1], 0)];
        string?[] values = [sides[0]?.Edits[0].Value, control.Value, sides[1]?.Edits[0].Value];
        bool changesVerdict = sides.Any(ChangesVerdict);
        MovedMetric[] moved =
        [
            .. from metric in runs.Metrics
            let seeds = runs.Written.Select(one => one.ValueOf(metric.Request)).OfType<double>().ToArray()
            where seeds.Length > 0
            let row = new MovedMetric(
                metric.Request.ToString(),
                metric.Unit,
                [.. results.Select(one => one?.ValueOf(metric.Request))],
                seeds.Min(),
                seeds.Max()
            )
            where !RepeatsLimit(control, row)
            where
                (changesVerdict && row.Values.Any(one => one < row.Low || one > row.High))
                || sides.Any(side => Moves(side, metric.Request, row))
            select row,
        ];
        _triedCount += results.Count(one => one is not null) > 1 ? 1 : 0;
        if (changesVerdict || moved.Length > 0)
        {
            _found.Add(
                new(
                    control.Path,
                    [
                        .. results.Zip(values, (result, value) =>
                            result is null ? null : new DependencyPoint(value!, result.Exit)
                        ),
                    ],
                    changesVerdict,
                    moved
                )
                {
                    HasAlternative = control.InsteadOfDefault is not null,
                }
            );
        }
    }

    /// <summary>A pass, or a verdict that some seed has as written, must occur with all seeds.</summary>
    private bool ChangesVerdict(Candidate? side) =>
        ResultOf(side, 0) is { } result
        && result.Exit != runs.Written[0].Exit
        && (
            (result.Exit != ExitCode.Held && runs.Written.All(one => one.Exit != result.Exit))
            || runs.Written.Index().All(one => ResultOf(side, one.Index)?.Exit == result.Exit)
        );

    /// <summary>Returns whether two seeds both put a metric well outside the range of the design as written.</summary>
    private bool Moves(Candidate? side, MetricRequest request, MovedMetric metric)
    {
        double size =
            metric.Unit == MetricUnit.Ratio
                ? Math.Max(Math.Min(metric.High, 1 - metric.Low), 0.01)
                : metric.Low;
        double margin = double.IsFinite(metric.High)
            ? Math.Max((metric.High - metric.Low) / 2, DifferenceMin * Math.Abs(size))
            : 0;
        int DirectionWith(int seedIndex) =>
            ResultOf(side, seedIndex)?.ValueOf(request) switch
            {
                { } value when value > metric.High + margin => 1,
                { } value when value < metric.Low - margin => -1,
                _ => 0,
            };

        return DirectionWith(0) != 0 && DirectionWith(1) == DirectionWith(0);
    }
}
