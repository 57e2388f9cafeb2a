using Simulation.Catalogue;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.KnownAnswers.Measuring;

/// <summary>
/// The histories and metrics of a scenario that was loaded and run normally, but without checkers.
/// </summary>
internal sealed class LabRun
{
    private LabRun(ScenarioCell cell, LiveRun live)
    {
        live.World.Metrics.Settle();
        Records = live.Records();
        Series = live.World.Metrics.Series;
        Metrics = live.World.Metrics;
        End = live.World.Loop.Now;
        Warmup = SimTime.Zero + cell.Options.Warmup;
    }

    /// <summary>The workload records, in scenario order.</summary>
    public IReadOnlyList<WorkloadRecord> Records { get; }

    /// <summary>The metric series of all components.</summary>
    public IReadOnlyList<MetricSeries> Series { get; }

    public MetricRegistry Metrics { get; }

    /// <summary>The end of the warm-up.</summary>
    public SimTime Warmup { get; }

    /// <summary>The time at which the run stopped.</summary>
    public SimTime End { get; }

    /// <summary>Runs a scenario that has no matrix.</summary>
    /// <param name="scenario">The scenario's YAML.</param>
    /// <param name="seed">The random seed.</param>
    /// <param name="prepare">Called before the run to add what a scenario cannot express, or null.</param>
    public static LabRun Of(string scenario, ulong seed, Action<World>? prepare = null)
    {
        LoadResult loaded = ScenarioLoader.Load(
            "known-answer.yaml",
            scenario,
            new LoadOptions
            {
                ReadFile = _ => null,
                Kinds = LabCatalog.Kinds,
                Seed = seed,
            }
        );
        if (loaded.Cells is not [ScenarioCell cell])
        {
            throw new InvariantViolation(
                "the scenario of a validation row is invalid: " + loaded.Problems[0].Message
            );
        }

        using var live = new LiveRun(cell, new RunOptions());
        prepare?.Invoke(live.World);
        live.Run(new RunOptions());
        return new LabRun(cell, live);
    }

    /// <summary>Returns the first workload's operations that started after the warm-up.</summary>
    public IEnumerable<Operation> Operations() =>
        Records[0].History.Operations.Where(operation => operation.Invoked >= Warmup);

    /// <summary>Returns the latencies of the successful operations, in milliseconds.</summary>
    public IEnumerable<double> Latencies() =>
        Operations()
            .Where(operation => operation.Outcome == Outcome.Succeeded)
            .Select(operation => (operation.Completed!.Value - operation.Invoked).Nanoseconds / 1e6);

    /// <summary>Returns another metric with the same component and labels.</summary>
    public T FindSiblingSeries<T>(MetricSeries series, string metric)
        where T : MetricSeries
    {
        string name = (series.Identity with { Metric = metric }).ToString();
        return Series.OfType<T>().First(other => other.Identity.ToString() == name);
    }
}
