using Simulation.Cli.Benchmarks;
using Simulation.Cli.Invocation;
using Simulation.Reports;
using Simulation.Reports.Benchmarks;

namespace Simulation.Tests.Cli;

public sealed class BenchmarkGateTests
{
    [Theory]
    [InlineData("kernel/message", new[] { 100.0, 101, 102, 103, 104 }, ExitCode.Held)]
    [InlineData("kernel/message", new[] { 200.0, 201, 202, 203, 204 }, ExitCode.Failed)]
    [InlineData("kernel/message", new[] { 200.0 }, ExitCode.Unknown)]
    [InlineData("kernel/other", new[] { 100.0, 101, 102, 103, 104 }, ExitCode.Unknown)]
    public void A_benchmark_gate_passes_only_with_evidence(string name, double[] times, ExitCode expected)
    {
        using Shell shell = InProcessCli.CreateShell(TextWriter.Null, TextWriter.Null);
        BenchmarkRecord before = Record("kernel/message", [100, 101, 102, 103, 104]);

        Assert.Equal(expected, BenchmarkGate.Check(shell, Record(name, times), before, threshold: 0.05));
    }

    private static BenchmarkRecord Record(string name, double[] times) =>
        new(new BenchmarkConditions("", "", 1, ""), [new BenchmarkFigure(name, times, 0)]);
}
