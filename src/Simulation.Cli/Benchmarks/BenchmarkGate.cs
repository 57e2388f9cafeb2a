using Simulation.Cli.Invocation;
using Simulation.Reports;
using Simulation.Reports.Benchmarks;
using Simulation.Reports.Comparisons;

namespace Simulation.Cli.Benchmarks;

/// <summary>Applies <c>bench --fail-on</c>, with the same exit codes as <c>compare --fail-on</c>.</summary>
internal static class BenchmarkGate
{
    /// <summary>
    /// Prints each benchmark that is slower by at least the given fraction, and returns the exit code.
    /// </summary>
    public static ExitCode Check(Shell shell, BenchmarkRecord now, BenchmarkRecord before, double threshold)
    {
        List<BenchmarkContrast> shared =
        [
            .. BenchmarkContrast
                .Of(now, before)
                .Where(one => one.Contrast is not null && one.Figure.Name != BenchmarkRecord.Pulse),
        ];
        if (shared.Count == 0)
        {
            shell.Say("inconclusive: the baseline has none of the measured benchmarks");
            return ExitCode.Unknown;
        }

        List<BenchmarkContrast> slower = shared.FindAll(one =>
            one.Contrast!.Change is > 0 and var change && change >= threshold
        );
        foreach (BenchmarkContrast one in slower)
        {
            string message = $"{one.Figure.Name} is slower by {ComparisonText.Change(one.Contrast!.Change)}";
            int launches = Math.Max(2 * one.Figure.Nanoseconds.Count, 10);
            shell.Say(
                one.IsSlowerBy(threshold)
                    ? message
                    : $"inconclusive: {message}, not significant; measure both sides with --launches {launches}"
            );
        }

        return slower.Exists(one => one.IsSlowerBy(threshold)) ? ExitCode.Failed
            : slower.Count > 0 ? ExitCode.Unknown
            : ExitCode.Held;
    }
}
