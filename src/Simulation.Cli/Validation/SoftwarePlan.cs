using Simulation.Experiments.Lab;
using Simulation.Real;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Validation;

/// <summary>The simulated, real and control runs that <c>validate-real</c> needs for one scenario.</summary>
internal sealed class SoftwarePlan
{
    /// <summary>The minimum number of simulated runs that give the range of a timed figure.</summary>
    public const int TimedSeeds = 10;

    private readonly Dictionary<PlannedRun, RunResult> _simulatedResults = new(
        ReferenceEqualityComparer.Instance
    );
    private readonly List<Comparison> _comparisons = [];

    /// <summary>Loads the scenario and its controls.</summary>
    /// <param name="laboratory">Loads scenarios.</param>
    /// <param name="scenario">The name of a bundled scenario.</param>
    /// <param name="runCount">The number of real runs of each design.</param>
    public SoftwarePlan(ILaboratory laboratory, string scenario, int runCount)
    {
        var source = new ScenarioSource
        {
            Path = scenario,
            IsBesideReal = true,
            ExtensionsRefused = null,
        };
        LoadedScenario loaded = laboratory.Load(source);
        SoftwareFigure[] figures = [.. SoftwareFigures.All.Where(figure => figure.Scenario == scenario)];
        int seeds = figures.Any(figure => figure.IsTimed) ? Math.Max(TimedSeeds, runCount) : runCount;
        foreach (PlannedRun design in loaded.Runs)
        {
            PlannedRun[] runs = Reseed(design, seeds);
            foreach (
                SoftwareFigure figure in figures.Where(one =>
                    (one.Design ?? DesignOf(design)) == DesignOf(design)
                )
            )
            {
                PlannedRun[] control =
                [
                    .. laboratory
                        .Load(source with { Text = Apply(figure.Control, loaded.Texts[scenario], design) })
                        .Runs.Where(run => DesignOf(run) == DesignOf(design))
                        .SelectMany(run => Reseed(run, figure.Control.IsReal ? 1 : seeds)),
                ];
                _comparisons.Add(new Comparison(figure, DesignOf(design), runs, runs[..runCount], control));
            }
        }
    }

    /// <summary>The runs to make on real software, including the real controls.</summary>
    public IEnumerable<PlannedRun> RealRuns =>
        _comparisons
            .SelectMany(one => one.Figure.Control.IsReal ? [.. one.Real, .. one.Control] : one.Real)
            .Distinct<PlannedRun>(ReferenceEqualityComparer.Instance);

    /// <summary>The rows with the values that <see cref="Simulate"/> has computed, and no real values.</summary>
    public IEnumerable<SoftwareRow> SimulatedRows => _comparisons.Select(SimulatedRowOf);

    /// <summary>Makes the simulated runs. Call it before any real run starts.</summary>
    public void Simulate(Func<bool> isCancelled)
    {
        IEnumerable<PlannedRun> runs = _comparisons.SelectMany(one =>
            one.Figure.Control.IsReal ? one.Simulated : [.. one.Simulated, .. one.Control]
        );
        foreach (
            PlannedRun run in runs.Where(run => !_simulatedResults.ContainsKey(run))
                .TakeWhile(_ => !isCancelled())
        )
        {
            if (run.Run(new RunWishes { IsCancelled = isCancelled }) is { } result)
            {
                _simulatedResults.Add(run, result);
            }
        }
    }

    /// <summary>Compares the simulated runs with the results of <see cref="RealRuns"/>.</summary>
    public IEnumerable<SoftwareRow> Compare(Func<PlannedRun, RunResult> realResultOf) =>
        from one in _comparisons
        let row = SimulatedRowOf(one)
        select row with
        {
            Real = one.Measure(one.Real, realResultOf),
            Control = one.Figure.Control.IsReal ? one.Measure(one.Control, realResultOf) : row.Control,
            LatenessSeconds = one.Real.Max(run => Honesty.LatenessOf(realResultOf(run)).TotalSeconds),
            RealRuns = one.Real,
        };

    private SoftwareRow SimulatedRowOf(Comparison one) =>
        new(
            one.Figure,
            one.Design,
            one.Measure(one.Simulated, run => _simulatedResults[run]),
            Spread.Of([]),
            one.Measure(one.Figure.Control.IsReal ? [] : one.Control, run => _simulatedResults[run])
        );

    /// <summary>
    /// Returns the control's scenario. Its description names the matrix parameters, because the control may replace
    /// their only use and an unused parameter is an error.
    /// </summary>
    private static string Apply(SoftwareControl control, string scenario, PlannedRun design) =>
        scenario.Replace(control.Old, control.New, StringComparison.Ordinal)
        + $"\ndescription: \"Negative control{string.Concat(design.Cell.Select(cell => $" ${{{cell.Key}}}"))}\"\n";

    private static string DesignOf(PlannedRun run) =>
        string.Join(' ', run.Cell.Select(cell => $"{cell.Key} {cell.Value}"));

    private static PlannedRun[] Reseed(PlannedRun run, int count) =>
        [
            .. Enumerable
                .Range(0, count)
                .Select(offset => offset == 0 ? run : run.Under(run.Seed + (ulong)offset) ?? run),
        ];

    private sealed record Comparison(
        SoftwareFigure Figure,
        string Design,
        PlannedRun[] Simulated,
        PlannedRun[] Real,
        PlannedRun[] Control
    )
    {
        public Spread Measure(PlannedRun[] runs, Func<PlannedRun, RunResult> resultOf) =>
            Spread.Of(runs.Select(resultOf).Select(Figure.Measure));
    }
}
