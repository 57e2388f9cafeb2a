using System.Text.Json;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Reports;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Json;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Comparisons;

/// <summary>Extracts the selected metrics from new and stored runs.</summary>
/// <remarks>
/// If any input is a stored result, new runs are also reduced to their stored form first. Both sides then use
/// exactly the same definition of each metric.
/// </remarks>
internal sealed class SelectedRuns
{
    private readonly MetricSelection _selection;
    private readonly bool _hasStored;

    /// <summary>Validates the selection before anything runs.</summary>
    /// <exception cref="CommandFailure">A metric or window is invalid.</exception>
    public SelectedRuns(
        MetricSelection selection,
        IReadOnlyList<ComparedInput> inputs,
        IEnumerable<LoadedScenario> files
    )
    {
        _selection = selection;
        _hasStored = inputs.Any(input => input.IsStored);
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
        selection.Validate(
            workloads,
            _hasStored
                ?
                [
                    .. inputs
                        .Where(input => input.IsStored && !selection.IsStandard)
                        .SelectMany(input =>
                            ReadRuns(input, run => requests.ConvertAll(new StoredMetrics(run).Plan))
                        )
                        .SelectMany(plans => plans),
                ]
                : [.. cells.SelectMany(cell => cell.Measuring(requests).RequestedMetrics)]
        );
        Requests = _hasStored ? [] : selection.RequestsFor(workloads);
    }

    /// <summary>The metrics that new runs must measure.</summary>
    public IReadOnlyList<MetricRequest> Requests { get; }

    /// <summary>Returns a stored input with the selected metrics. Other inputs are returned unchanged.</summary>
    public ComparedInput Select(ComparedInput input) =>
        input.IsStored
            ? input with
            {
                Runs = ReadRuns(input, run => WithStoredScenario(Select(run), input)),
            }
            : input;

    /// <summary>Returns the selected metrics of a new run.</summary>
    public MeasuredRun Select(RunResult run)
    {
        string resolved = run.ResolvedScenario;
        return MetricsOf(run) with
        {
            ReadSettings = () => ScenarioSettings.Of(resolved),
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
        return run with
        {
            ReadSettings = () =>
                FindFolder() is { } folder
                    ? ScenarioSettings.Of(
                        CommandFailure.Read(Path.Combine(folder, StoredResult.ScenarioFile))
                    )
                    : null,
            FindCommand = () => FindFolder() is { } folder ? PrintedCommand.Of("replay", folder) : null,
        };
    }

    private MeasuredRun MetricsOf(RunResult run)
    {
        if (_hasStored)
        {
            using JsonDocument document = JsonDocument.Parse(JsonText.Write(RunJson.Of(run)));
            return Select(document.RootElement);
        }

        Dictionary<MetricRequest, MetricValue?> values = run.RequestedMetrics.ToDictionary(
            one => one.Request,
            one => (MetricValue?)one.Value
        );
        return _selection.Apply(MeasuredRun.Of(run), values.GetValueOrDefault);
    }

    private MeasuredRun Select(JsonElement run) =>
        _selection.Apply(
            MeasuredRun.Of(run),
            _selection.IsStandard ? _ => null : new StoredMetrics(run).ValueOf
        );

    private static List<T> ReadRuns<T>(ComparedInput input, Func<JsonElement, T> read)
    {
        using JsonDocument document = JsonDocument.Parse(CommandFailure.Read(input.ResultPath!));
        try
        {
            return [.. document.RootElement.GetProperty("runs").EnumerateArray().Select(read)];
        }
        catch (Exception damaged) when (damaged is KeyNotFoundException or InvalidOperationException)
        {
            throw new CommandFailure(
                ExitCode.WrongInput,
                $"cannot read {input.ResultPath}: it is not a valid result.json"
            );
        }
    }
}
