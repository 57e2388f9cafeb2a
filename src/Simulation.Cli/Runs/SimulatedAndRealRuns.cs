using System.Collections.Concurrent;
using Simulation.Cli.Invocation;
using Simulation.Cli.Output;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Kernel.Determinism;
using Simulation.Language.Problems;
using Simulation.Real;
using Simulation.Reports;
using Simulation.Reports.Designs;
using Simulation.Reports.Files;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Runs;

/// <summary>Executes a scenario's runs both in the simulator and on real systems.</summary>
internal sealed class SimulatedAndRealRuns
{
    private const int OverlapMax = 4;

    private readonly Shell _shell;
    private readonly IReadOnlyList<PlannedRun> _runs;
    private readonly List<RealRun> _plannedRealRuns;
    private readonly List<RunResult> _simulatedResults = [];
    private readonly RunResult?[] _realResults;
    private readonly Lock _drawLock = new();
    private readonly ProgressBar _bar;

    /// <summary>The partial result of an interrupted real run, or null.</summary>
    private RunResult? _interruptedResult;

    /// <summary>Plans and validates the real runs without contacting any system.</summary>
    public SimulatedAndRealRuns(Shell shell, IReadOnlyList<PlannedRun> runs, RealWishes options)
    {
        _shell = shell;
        _runs = runs;
        _realResults = new RunResult?[runs.Count];
        _bar = new ProgressBar(shell, shell.HasProgress, 2 * runs.Count);
        _plannedRealRuns =
        [
            .. runs.Select(run => new RealRun(
                run.Scenario!,
                options with
                {
                    Progress = fraction => Draw(fraction, "real " + run.Label),
                }
            )),
        ];
    }

    /// <summary>The simulated runs that have a completed real counterpart.</summary>
    public IEnumerable<RunResult> SimulatedResults => _simulatedResults.Take(RealResults.Count);

    /// <summary>The completed real runs.</summary>
    public IReadOnlyList<RunResult> RealResults =>
        [.. _realResults.TakeWhile(run => run is not null).OfType<RunResult>()];

    /// <summary>
    /// Returns whether the real runs of the named scenario may run concurrently with others.
    /// </summary>
    public Func<string, bool> MayOverlap { get; init; } = _ => false;

    /// <summary>
    /// Executes the simulated runs, releases the determinism layer, and executes the real runs.
    /// </summary>
    /// <returns>The problems that prevented the runs, if any.</returns>
    public IReadOnlyList<Problem> Run()
    {
        List<Problem> problems = [.. _plannedRealRuns.SelectMany(run => run.Problems).Distinct()];
        if (problems.Count > 0)
        {
            return problems;
        }

        _shell.Stop.DelayExit();
        Simulate();
        _plannedRealRuns.Take(_simulatedResults.Count).ToList().ForEach(run => run.Rehearse());
        DeterminismLayer.Release();
        return RunReal().GetAwaiter().GetResult();
    }

    /// <summary>Repeats some real runs after <see cref="Run"/>, one at a time, and replaces their results.</summary>
    /// <returns>The problems that prevented the runs, if any.</returns>
    public IReadOnlyList<Problem> Repeat(IEnumerable<PlannedRun> runs)
    {
        var selected = new HashSet<PlannedRun>(runs, ReferenceEqualityComparer.Instance);
        ConcurrentQueue<int> waiting = new(
            Enumerable.Range(0, _runs.Count).Where(index => selected.Contains(_runs[index]))
        );
        IReadOnlyList<Problem> problems = RunReal(waiting).GetAwaiter().GetResult();
        _bar.Clear();
        return problems;
    }

    /// <summary>
    /// Returns a report of paired simulated and real runs, or null if nothing was measured.
    /// </summary>
    public Report? BuildReport()
    {
        IEnumerable<RunResult> real = _interruptedResult is { } last ? RealResults.Append(last) : RealResults;
        RunResult[] runs =
        [
            .. _simulatedResults.Zip(real).SelectMany(pair => new[] { pair.First, pair.Second }),
        ];
        return runs.Length == 0 ? null : new Report(runs);
    }

    /// <summary>Writes the results folder.</summary>
    public string Write(Report report, string root) => FileOutput.WriteTo(root, () =>
        {
            ResultsFolder folder = new(root, report.Scenario, $"{Environment.ProcessId}-real");
            try
            {
                return folder.Complete(report, BuildMetadata());
            }
            finally
            {
                folder.Discard();
            }
        });

    private void Simulate()
    {
        foreach (PlannedRun run in _runs)
        {
            RunResult? result = run.Run(
                new RunWishes
                {
                    Progress = fraction =>
                        _bar.Draw(_simulatedResults.Count, fraction, "simulated " + run.Label),
                    IsCancelled = () => _shell.IsInterrupted,
                    NamesObserved = true,
                    RecordsTopology = true,
                    IsStored = true,
                }
            );
            if (result is null)
            {
                break;
            }

            _simulatedResults.Add(result);
        }

        _bar.Clear();
    }

    /// <summary>
    /// Executes the real runs. Those that may not overlap run one at a time, to keep their timings accurate.
    /// </summary>
    private async Task<IReadOnlyList<Problem>> RunReal()
    {
        ILookup<bool, int> runs = Enumerable
            .Range(0, _simulatedResults.Count)
            .ToLookup(index => MayOverlap(_simulatedResults[index].Scenario));
        IReadOnlyList<Problem> problems = await RunReal(new ConcurrentQueue<int>(runs[false]));

        // Seed by seed: repeats of one scenario would all restart their servers at the same instant.
        foreach (IGrouping<ulong, int> round in runs[true].GroupBy(index => _simulatedResults[index].Seed))
        {
            if (problems.Count > 0)
            {
                break;
            }

            ConcurrentQueue<int> shared = new(
                round.OrderByDescending(index => _simulatedResults[index].Duration)
            );
            problems =
            [
                .. (
                    await Task.WhenAll(Enumerable.Range(0, OverlapMax).Select(_ => RunReal(shared)))
                ).SelectMany(lane => lane),
            ];
        }

        _bar.Clear();
        return problems;
    }

    private async Task<IReadOnlyList<Problem>> RunReal(ConcurrentQueue<int> waiting)
    {
        while (!_shell.IsInterrupted && waiting.TryDequeue(out int index))
        {
            RealOutcome outcome = await _plannedRealRuns[index].Run();
            if (_shell.IsInterrupted)
            {
                _interruptedResult = outcome.Result;
                break;
            }

            if (outcome.Result is null)
            {
                waiting.Clear();
                return outcome.Problems;
            }

            _realResults[index] = outcome.Result;
        }

        return [];
    }

    private void Draw(double fraction, string label)
    {
        lock (_drawLock)
        {
            _bar.Draw(_simulatedResults.Count + _realResults.Count(run => run is not null), fraction, label);
        }
    }

    private JsonMap BuildMetadata() =>
        new JsonMap()
            .With("elapsed_ms", (long)_shell.Elapsed.TotalMilliseconds)
            .With("operating_system", Environment.OSVersion.ToString())
            .With("runtime", Environment.Version.ToString())
            .With("version", SimlabExecutable.BuildId)
            .With("written_at", DateTimeOffset.UtcNow.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'"));
}
