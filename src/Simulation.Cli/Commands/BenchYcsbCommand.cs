using System.CommandLine;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Cli.Levels;
using Simulation.Cli.Output;
using Simulation.Cli.Ycsb;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Kernel.Determinism;
using Simulation.Reports;
using Simulation.Reports.Files;

namespace Simulation.Cli.Commands;

/// <summary>Measures the throughput of each product's model under YCSB's workloads.</summary>
internal sealed class BenchYcsbCommand : Command
{
    private const string HelpText = """
        Simulate YCSB's workloads A, B, C and F on each product that has typical CPU costs.
        For other hardware or settings, use 'simlab compare' or 'simlab capacity' with the bundled scenario 'ycsb'.

        Examples:
          simlab bench ycsb
          simlab bench ycsb --quick --out /tmp/ycsb
        """;

    private readonly Option<bool> _quick = CommonOptions.Flag(
        "--quick",
        "Measure only workload A on the first product."
    );
    private readonly Option<string?> _outFolder = new("--out")
    {
        Description = "The folder for the table, data and chart. Default: results/throughput.",
        HelpName = "DIR",
    };
    private readonly BatchFlags _batch = new("No file is written. Default: no limit.");

    public BenchYcsbCommand(Shell shell, ILaboratory laboratory)
        : base("ycsb", HelpText)
    {
        Array.ForEach<Option>([_quick, _outFolder, .. _batch.All], Add);
        SetAction(parsed => (int)Run(parsed, shell, laboratory));
    }

    private ExitCode Run(ParseResult parsed, Shell shell, ILaboratory laboratory)
    {
        BatchRunner runner = _batch.Start(parsed, shell);
        YcsbResult[]? results = YcsbBenchmark.Measure(runner, laboratory, parsed.GetValue(_quick));
        DeterminismLayer.Release();
        if (results is null)
        {
            shell.Say($"{runner.Stop.Reason}; no file was written");
            return runner.Stop.Exit;
        }

        string page = YcsbReport.Page(
            results,
            CommandText.Without(parsed, ["--out", "--jobs", "--time-limit"])
        );
        shell.Out.Write(page);
        string folder = parsed.GetValue(_outFolder) ?? BenchModelsCommand.DefaultFolder;
        FileOutput.WriteTo(folder, () =>
            AtomicFiles.WriteInto(
                folder,
                [
                    ("ycsb.csv", YcsbReport.Csv(results)),
                    (YcsbReport.ChartFile, YcsbReport.Chart(results)),
                    ThroughputPage.WithYcsb(folder, page),
                ]
            )
        );
        return ExitCode.Held;
    }
}
