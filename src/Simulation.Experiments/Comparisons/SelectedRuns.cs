using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Reports;
using Simulation.Reports.Comparisons;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Comparisons;

/// <summary>Extracts the selected metrics from new and stored runs.</summary>
/// <remarks>
/// If a stored result has only the totals of a component's metric, all runs use their totals for it. An unchanged
/// scenario then has exactly the same value on both sides.
/// </remarks>
internal sealed class SelectedRuns
{
    private const string NotRecorded =
        "The stored result does not have it. Add it to 'report.table', and record the result again.";

    private readonly MetricSelection _selection;
    private readonly HashSet<MetricRequest> _bounded;

    /// <summary>The requests whose measurement some stored result lacks.</summary>
    private readonly HashSet<MetricRequest> _unmeasured;

    /// <summary>Validates the selection before anything runs.</summary>
    /// <exception cref="CommandFailure">A metric or window is invalid.</exception>
    public SelectedRuns(
        MetricSelection selection,
        IReadOnlyList<ComparedInput> inputs,
        IEnumerable<LoadedScenario> files
    )
    {
        _selection = selection;
        List<ScenarioCell> cells =
        [
            .. files.SelectMany(file => file.Runs).Select(run => run.Scenario).OfType<ScenarioCell>(),
        ];
        List<string> workloads =
        [
            .. cells
                .SelectMany(cell => cell.Workloads)
                .Select(workload => workload.Name)
                .Union(inputs.SelectMany(input => input.Runs).SelectMany(run => run.Workloads)),
        ];
        List<MetricRequest> requests = selection.RequestsFor(workloads);
        StoredMetrics[] stored =
        [
            .. inputs
                .Where(input => input.IsStored)
                .SelectMany(input => input.Runs)
                .Select(run => new StoredMetrics(run)),
        ];
        selection.Validate(
            workloads,
            [
                .. cells.SelectMany(cell => cell.Measuring(requests).RequestedMetrics),
                .. stored.SelectMany(run => requests.Select(run.Plan)),
            ]
        );
        _unmeasured =
        [
            .. requests.Where(request => stored.Any(run => run.ValueOf(request, usesTotals: false) is null)),
        ];

        // A bound does not depend on the baseline, unless 'any' also compares the metric with the baseline's totals.
        bool hasAny = selection.Rules.Any(rule => rule.Measure is null);
        _bounded =
        [
            .. selection
                .BoundedRequestsFor(workloads)
                .Where(request =>
                    !hasAny || stored.Any(run => run.ValueOf(request, usesTotals: true) is null)
                ),
        ];
        Requests =
        [
            .. requests.Where(request => _bounded.Contains(request) || !_unmeasured.Contains(request)),
        ];
    }

    /// <summary>The metrics that new runs must measure.</summary>
    public IReadOnlyList<MetricRequest> Requests { get; }

    /// <summary>Returns a stored input with the selected metrics. Other inputs are returned unchanged.</summary>
    public ComparedInput Select(ComparedInput input) =>
        input.IsStored
            ? input with
            {
                Runs = [.. input.Runs.Select(run => WithStoredScenario(SelectStored(run), input))],
            }
            : input;

    /// <summary>Returns the selected metrics of a new run.</summary>
    public MeasuredRun Select(RunResult run)
    {
        (string resolved, string? written) = (run.ResolvedScenario, run.WrittenScenario);
        var measured = MeasuredRun.Of(run);
        var values = run.RequestedMetrics.ToDictionary(one => one.Request, one => (MetricValue?)one.Value);
        StoredMetrics? totals = _unmeasured.Count == 0 ? null : new(measured);
        MetricValue? ValueOf(MetricRequest request) =>
            values.GetValueOrDefault(request) ?? totals?.ValueOf(request, usesTotals: true);
        return _selection.Apply(measured, ValueOf) with
        {
            ReadSettings = () => ScenarioSettings.Of(resolved),
            ReadWrittenSettings = () => ScenarioSettings.Of(written),
            StartUps = [.. StartUpLatency.Of(run)],
        };
    }

    /// <summary>Links a stored run to its folder. A <c>result.json</c> that was copied elsewhere has none.</summary>
    private static MeasuredRun WithStoredScenario(MeasuredRun run, ComparedInput input)
    {
        string root = Path.GetDirectoryName(input.ResultPath) is { Length: > 0 } parent ? parent : ".";
        string runs = Path.Combine(root, "runs");
        string? FindFolder() =>
            (Directory.Exists(runs) ? Directory.GetDirectories(runs) : [])
                .Where(folder => Path.GetFileName(folder).Split('-')[0] == run.Id)
                .Append(root)
                .FirstOrDefault(folder => File.Exists(Path.Combine(folder, StoredResult.ScenarioFile)));
        string? Read(string name) =>
            FindFolder() is { } folder && File.Exists(Path.Combine(folder, name))
                ? CommandFailure.Read(Path.Combine(folder, name))
                : null;
        return ScenarioSettings.AddStored(run, Read) with
        {
            FindCommand = () => FindFolder() is { } folder ? PrintedCommand.Of("replay", folder) : null,
        };
    }

    private MeasuredRun SelectStored(MeasuredRun run)
    {
        StoredMetrics stored = new(run);
        MetricValue? ValueOf(MetricRequest request) =>
            !_bounded.Contains(request)
                ? stored.ValueOf(request, usesTotals: _unmeasured.Contains(request))
                : stored.ValueOf(request, usesTotals: false)
                    ?? stored.ValueOf(request, usesTotals: true)
                    ?? (run.Recorded.Count > 0 ? MetricValue.Missing(NotRecorded) : null);
        return _selection.Apply(run, ValueOf);
    }
}
