using Simulation.Cli.Stored;
using Simulation.Experiments.Invocation;
using Simulation.Kernel.Time;
using Simulation.Reports;
using Simulation.Reports.Designs;
using Simulation.Reports.Exporters;
using Simulation.Reports.Files;
using Simulation.Reports.Json;
using Simulation.Reports.Traces;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using Simulation.Tests.Contracts;

namespace Simulation.Tests.Cli;

/// <summary>Exports from stored files equal the exports of the run that stored them.</summary>
public sealed class StoredExportTests : IDisposable
{
    private const double EventsMax = 10_000;

    private readonly StoredProject _project = new();

    public static TheoryData<string> Scenarios =>
        [
            .. FingerprintFile
                .Read()
                .Where(row => row.Events <= 100_000)
                .Select(row => row.Scenario)
                .Distinct(),
        ];

    public void Dispose() => _project.Dispose();

    [Fact]
    public void Results_of_f0f00816_give_its_exports_without_a_simulation_if_they_have_the_data()
    {
        List<string> lacking = [];
        foreach (
            (string run, string format, string workload, string hash) in StoredProject.Exports.Where(one =>
                one.Format != "history"
            )
        )
        {
            if (Export(_project.Site.PathOf(run), format, workload.Length == 0 ? null : workload) is { } text)
            {
                Assert.Equal(
                    (run, format, workload, hash),
                    (run, format, workload, StoredProject.HashOf(text))
                );
            }
            else if (format != "shiviz" || _project.Has($"{run}/events.jsonl.gz"))
            {
                lacking.Add($"{run.Split('/')[1]} {format}");
            }
        }

        // That release did not record which workload a client belongs to, except in the event log.
        Assert.Equal(
            [
                "busy jepsen",
                "busy otlp",
                "busy otlp-request",
                "busy chrome-trace",
                "shared otlp",
                "shared otlp-request",
                "shared chrome-trace",
                "shared chrome-trace",
            ],
            lacking
        );
    }

    [SlowTheory]
    [MemberData(nameof(Scenarios))]
    public void A_stored_run_gives_the_exports_of_the_run_itself(string scenario)
    {
        PinnedRun row = FingerprintFile
            .Read()
            .Where(one => one.Scenario == scenario)
            .MinBy(one => one.Events)!;
        ScenarioCell cell = TestScenario
            .LoadFile(scenario + ".yaml")
            .First(one => PinnedRun.CellOf(one.Cell) == row.Cell && one.Seed == row.Seed);
        double fraction = Math.Min(EventsMax / row.Events, 1);
        long measuredNanoseconds = (long)(
            (cell.Options.Duration - cell.Options.Warmup).Nanoseconds * fraction
        );

        AssertStoredExports(cell, SimTime.Zero + cell.Options.Warmup + new SimDuration(measuredNanoseconds));
    }

    [Fact]
    public void A_run_with_shared_data_and_initial_values_gives_the_exports_of_the_run_itself() =>
        AssertStoredExports(TestScenario.Load(_project.Read("shared.yaml"))[0], until: null);

    [Theory]
    [InlineData("plain")]
    [InlineData("a, \"quoted\"\nname")]
    public void Stored_metrics_are_selected_by_workload_whatever_the_names_contain(string name)
    {
        RunResult run = TestScenario.Run(TestScenario.Load(_project.Read("shared.yaml"))[0]);
        WorkloadOutcome chosen = run.Workloads[1] with { Name = name };
        RunResult stored = run with
        {
            Cell = [new CellValue("key", name)],
            Workloads = [run.Workloads[0], chosen],
        };
        RunResult alone = run with { Workloads = [chosen] };

        Assert.Equal(
            MetricsCsv.Write([alone]),
            MetricsCsv.Select(MetricsCsv.Write([stored]), "shared", name)
        );
        Assert.Equal(
            OpenMetricsText.Write([alone]),
            OpenMetricsText.Select(OpenMetricsText.Write([stored]), "shared", name)
        );
    }

    [Fact]
    public void A_damaged_history_is_reported_instead_of_exported()
    {
        _project.Edit($"{StoredProject.Full}/history.jsonl", "{\"index\":9,", "");

        CommandFailure failure = Assert.Throws<CommandFailure>(() =>
            Export(_project.Site.PathOf(StoredProject.Full), "jepsen", null)
        );

        Assert.Equal(ExitCode.WrongInput, failure.Exit);
        Assert.Contains("history.jsonl", failure.Message, StringComparison.Ordinal);
    }

    private static string? Export(string folder, string format, string? workload) =>
        new StoredRun(folder).Export(RunExporterCatalog.All.Single(one => one.Name == format), workload);

    /// <summary>
    /// Compares the exports of operations, with the manifest and as if an earlier version had stored the run.
    /// </summary>
    private void AssertStoredExports(ScenarioCell cell, SimTime? until)
    {
        string folder = _project.Site.PathOf("../outside");
        RunResult run;
        using (EventsJsonl events = new(Path.Combine(folder, StorageManifest.EventsFile)))
        {
            run = ScenarioRunner.Run(cell, new RunOptions { Sink = events, Until = until });
        }

        StorageManifest.Of(run, HistoryFiles.Write(folder, run, leanBytesMax: null)).Write(folder);
        File.WriteAllText(
            Path.Combine(folder, "result.json"),
            JsonText.Write(ReportJson.Of(new Report([run])))
        );
        File.WriteAllText(Path.Combine(folder, "traces.jsonl"), TracesJsonl.Write(run));
        File.WriteAllText(Path.Combine(folder, "scenario.resolved.yaml"), run.ResolvedScenario);
        StoredRun current = new(folder);
        File.Delete(Path.Combine(folder, StorageManifest.Name));
        StoredRun earlier = new(folder);

        foreach (RunExporter exporter in RunExporterCatalog.All.Where(one => one.Name is "jepsen" or "otlp"))
        {
            string expected = exporter.Write(run, []);
            Assert.Equal(expected, current.Export(exporter, workload: null));
            Assert.Equal(expected, earlier.Export(exporter, workload: null));
        }
    }
}
