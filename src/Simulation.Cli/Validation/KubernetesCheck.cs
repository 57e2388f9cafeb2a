using System.Globalization;
using Simulation.Experiments.Lab;
using Simulation.Kernel;
using Simulation.Real;
using Simulation.Real.Kubernetes;

namespace Simulation.Cli.Validation;

/// <summary>Compares the simulated cluster with a real Kubernetes control plane.</summary>
internal sealed class KubernetesCheck(ILaboratory laboratory) : ISoftwareCheck
{
    private readonly List<(KubernetesCase Case, double[][] Simulated, double[][] Control)> _simulations = [];

    /// <inheritdoc/>
    public string Name => "real-kubernetes";

    /// <inheritdoc/>
    public string Question =>
        "Kubernetes rolling updates, drains, eviction, zone spread and HPA steps: do the controllers agree?";

    /// <inheritdoc/>
    public IEnumerable<SoftwareRow> SimulatedRows =>
        from one in _simulations
        from measurement in one.Case.Measurements.Index()
        select new SoftwareRow(
            new SoftwareMeasurement(Name, measurement.Item, one.Case.Control.Description),
            one.Case.Design,
            SpreadOf(one.Simulated, measurement.Index),
            Spread.Of([]),
            SpreadOf(one.Control, measurement.Index)
        );

    /// <inheritdoc/>
    public string? FindMissingSoftware() => ControlPlane.FindMissingProgram();

    /// <inheritdoc/>
    public void Simulate(int runCount, Func<bool> isCancelled)
    {
        foreach (KubernetesCase one in KubernetesCase.All.TakeWhile(_ => !isCancelled()))
        {
            _simulations.Add(
                (one, Simulate(one, isControl: false, runCount), Simulate(one, isControl: true, runCount))
            );
        }
    }

    /// <summary>Returns the values of a simulated experiment or of its negative control, for each seed.</summary>
    public double[][] Simulate(KubernetesCase one, bool isControl, int seedCount)
    {
        string text = isControl
            ? one.Scenario.Replace(one.Control.Old, one.Control.New, StringComparison.Ordinal)
            : one.Scenario;
        LoadedScenario loaded = laboratory.Load(new ScenarioSource { Path = Name + ".yaml", Text = text });
        PlannedRun run = loaded.Runs is [var only]
            ? only
            : throw new InvariantViolation($"'{one.Design}' is invalid: {loaded.Problems(false)}");
        return
        [
            .. from seed in Enumerable.Range(1, seedCount)
            let result = (run.Under((ulong)seed) ?? run).Run(new RunWishes())!
            select one.Measure(result)
                .Select(value => double.Parse(value, CultureInfo.InvariantCulture))
                .ToArray(),
        ];
    }

    /// <inheritdoc/>
    public async Task<(IReadOnlyList<SoftwareRow> Rows, string Software)> Compare(
        int runCount,
        RealWishes options
    )
    {
        await using ControlPlane plane = await ControlPlane.Start(options);
        List<double[]>[] real = [.. _simulations.Select(_ => new List<double[]>())];
        async Task RunReal(int index)
        {
            await using NodePool pool = new(plane, $"case-{index}-run-{real[index].Count}");
            real[index].Add(await _simulations[index].Case.RunReal(pool));
        }

        ILookup<bool, int> indexes = Enumerable
            .Range(0, real.Length)
            .ToLookup(index => _simulations[index].Case.RunsAlone);
        for (int run = 0; run < runCount; run++)
        {
            await Task.WhenAll(indexes[false].Select(RunReal));
            foreach (int index in indexes[true])
            {
                await RunReal(index);
            }
        }

        IEnumerable<Spread> values = _simulations.SelectMany(
            (one, index) =>
                one.Case.Measurements.Select((_, measurement) => SpreadOf(real[index], measurement))
        );
        return (
            [.. SimulatedRows.Zip(values, (row, value) => row with { Real = value })],
            $"Kubernetes {await plane.GetVersion()}"
        );
    }

    private static Spread SpreadOf(IEnumerable<double[]> runs, int index) =>
        Spread.Of(runs.Select(values => index < values.Length ? values[index] : double.NaN));
}
