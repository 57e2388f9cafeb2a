using Simulation.Cli.Invocation;
using Simulation.Cli.Output;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Kernel.Determinism;
using Simulation.Reports;
using Simulation.Reports.Throughput;

namespace Simulation.Cli.Levels;

/// <summary>Runs <c>bench models --method latency-limit</c>.</summary>
internal sealed class LatencyLimitBenchmark(Shell shell, ILaboratory laboratory, BatchRunner runner)
{
    /// <summary>Measures the named levels, or all if there are no names, and writes the files.</summary>
    /// <exception cref="CommandFailure">The method cannot measure a named level.</exception>
    public ExitCode Run(string[] models, bool isQuick, string command, string folder)
    {
        (Level Level, ThroughputSetup Setup)[] rows =
        [
            .. from level in LevelsOf(models)
            from setup in LatencyLimitSearch.SetupsOf(level, isQuick)
            select (level, setup),
        ];
        ThroughputCurve[] curves = LevelRunner.MeasureAll(
            runner,
            rows.Select(row => row.Level),
            (index, options) =>
                new LatencyLimitSearch(
                    new(laboratory, rows[index].Level, LatencyLimitSearch.Seed, options)
                ).Measure(rows[index].Setup)
        );
        DeterminismLayer.Release();

        string[] charts =
        [
            .. curves
                .Where(ThroughputTable.IsUsual)
                .Select(curve => curve.Setup.Family + ".svg")
                .Distinct(StringComparer.Ordinal),
        ];
        string page = ThroughputTable.Markdown(curves, command, LatencyLimitScenario.MethodMarkdown, charts);
        shell.Out.Write(page);
        if (curves.Length < rows.Length)
        {
            shell.Say(
                $"{runner.Stop.Reason} after {curves.Length} of {rows.Length} rows; no file was written"
            );
            return runner.Stop.Exit;
        }

        FileOutput.WriteTo(folder, () => LevelFiles.Write(folder, page, curves));
        return ExitCode.Held;
    }

    private static IEnumerable<Level> LevelsOf(string[] models)
    {
        Level[] levels = [.. LatencyLimitSearch.Levels];
        return
            models.Except(levels.Select(level => level.Name), StringComparer.Ordinal).FirstOrDefault()
                is { } other
            ? throw new CommandFailure(
                ExitCode.WrongCommand,
                $"--model {other} needs --method queue-length or cpu"
            )
            : levels.Where(level => models.Length == 0 || models.Contains(level.Name));
    }
}
