using Simulation.Reports.Benchmarks;
using Simulation.Reports.Terminal;
using Simulation.Testing;

namespace Simulation.Tests.Reports.Benchmarks;

public sealed class BenchmarkTableTests
{
    private static readonly BenchmarkRecord Record = new(
        new BenchmarkConditions("2 x Xeon", ".NET 10", 3, "the load average was 1"),
        [new BenchmarkFigure("kernel/message", [250], 0)]
    )
    {
        Beside =
        [
            new SimulatorFigure("simlab", "1.0", "", [Lap(100, 10, 2, 2.5, 4), Lap(100_000, 3, 2)]),
            new SimulatorFigure("ns-3", "3.37", "libns3-dev", [Lap(100, 10, 1), Lap(100_000, 3, 4)]),
            new SimulatorFigure("SimGrid", null, "apt-get install libsimgrid-dev", []),
        ],
        Processes =
        [
            new ProcessFigure("Growth", "200 replicas", "simlab run a.yaml", [new("CPU seconds", 1.82)])
            {
                Build = "the installed tool",
            },
            new ProcessFigure("Growth", "800 replicas", "simlab run b.yaml", [new("CPU seconds", 13.6)]),
        ],
    };

    [Theory]
    [InlineData("simlab request-response 100 10000000 2.041 4899559 97", 100, 10_000_000, 2.041)]
    [InlineData(
        "a warning\nns-3 request-response 100000 3000000 0.6289 4770234\n\n",
        100_000,
        3_000_000,
        0.6289
    )]
    public void A_timing_line_is_parsed_from_program_output(
        string output,
        int nodes,
        long messages,
        double seconds
    )
    {
        SimulatorLap lap = SimulatorLap.Find(output)!;

        Assert.Equal((nodes, messages), (lap.Nodes, lap.Messages));
        Assert.Equal([seconds], lap.Seconds);
        Assert.Equal(messages / seconds, lap.Rate);
    }

    [Theory]
    [InlineData("")]
    [InlineData("simlab tiny 5 100 3.000 17259 50")]
    [InlineData("ns-3 request-response 100 10000000")]
    [InlineData("ns-3 request-response 100 10000000 0.0000 inf")]
    [InlineData("ns-3 request-response 100 many 1.0 1")]
    public void Output_without_a_valid_timing_line_yields_null(string output) =>
        Assert.Null(SimulatorLap.Find(output));

    [Fact]
    public void Each_simulator_is_listed_with_its_version_speed_and_ratio_to_simlab()
    {
        string page = BenchmarkMarkdown.Write(Record, "simlab bench");

        Assert.Contains(
            "| simulator | version | 100 nodes | 100,000 nodes | million messages |",
            page,
            StringComparison.Ordinal
        );
        Assert.Contains("| simlab | 1.0 | 4 M/s | 1.5 M/s | 10, 3 |", page, StringComparison.Ordinal);
        Assert.Contains(
            "| ns-3 | 3.37 | 10 M/s, 2.5 x | 0.75 M/s, 0.5 x | 10, 3 |",
            page,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Processes_come_before_the_other_simulators() =>
        Assert.Equal(
            ["Growth", "Comparison with other simulators"],
            BenchmarkTable.Of(Record).Select(table => table.Heading)
        );

    [Fact]
    public void The_published_page_shows_the_baseline_and_then_its_hand_written_part()
    {
        string path = Repository.PathOf("results", "benchmarks", "README.md");
        string published = File.ReadAllText(path);
        var record = BenchmarkRecord.Parse(
            File.ReadAllText(Repository.PathOf("results", "benchmarks", "baseline.json"))
        );
        string kept = BenchmarkMarkdown.HandWrittenPart(published);
        string page = BenchmarkMarkdown.Write(record, command: published.Split('`')[1]) + kept;

        Assert.Contains("## Limits", kept, StringComparison.Ordinal);
        Assert.Equal(Golden.ExpectedAt(path, page), page);
    }

    [Fact]
    public void A_part_that_is_not_measured_again_keeps_its_figures_and_conditions()
    {
        BenchmarkConditions laptop = new("8 x Arm", ".NET 11", 1, "the load average was 9")
        {
            Version = "2.0",
        };
        BenchmarkRecord now = new(laptop, [])
        {
            Processes = [new ProcessFigure("Growth", "new", "simlab run c.yaml", [new("CPU seconds", 1)])],
            ProcessConditions = laptop,
        };

        var merged = BenchmarkRecord.Parse(now.WithMissingPartsOf(Record).ToJson());

        Assert.Equal(
            [
                "Processes (the tables of commands): simlab 2.0; 8 x Arm; .NET 11; the load average was 9.",
                "Simulators: 2 x Xeon; .NET 10; the load average was not recorded.",
                "Microbenchmarks: 2 x Xeon; .NET 10; the load average was 1.",
            ],
            merged.DescribeConditions()
        );
        Assert.Equal("new", merged.Processes.Single().What);
        Assert.Equal(0.75e6, merged.Beside[1].Laps[1].Rate);
        Assert.Equal(250, merged.Figures.Single().Median);
    }

    [Fact]
    public void A_record_without_microbenchmarks_shows_its_other_parts()
    {
        BenchmarkRecord record = Record with { Figures = [] };
        string[] pages =
        [
            BenchmarkMarkdown.Write(record, "simlab bench"),
            TerminalReport.Plain(BenchmarkPage.Compose(record, null)),
        ];

        Assert.All(pages, page => Assert.Contains("simlab run b.yaml", page, StringComparison.Ordinal));
        Assert.All(pages, page =>
            Assert.DoesNotContain("time per operation", page, StringComparison.Ordinal)
        );
    }

    [Fact]
    public void A_missing_simulator_shows_its_install_command() =>
        Assert.Contains(
            "| SimGrid | not installed: apt-get install libsimgrid-dev | - | - |  |",
            BenchmarkMarkdown.Write(Record, "simlab bench"),
            StringComparison.Ordinal
        );

    [Fact]
    public void Process_benchmarks_are_listed_with_their_build_and_commands() =>
        Assert.Contains(
            """
            ## Growth

            This table measures the installed tool.

            | measurement | CPU seconds | command |
            | --- | --- | --- |
            | 200 replicas | 1.8 | `simlab run a.yaml` |
            | 800 replicas | 14 | `simlab run b.yaml` |

            """.ReplaceLineEndings("\n"),
            BenchmarkMarkdown.Write(Record, "simlab bench"),
            StringComparison.Ordinal
        );

    [Fact]
    public void The_terminal_shows_the_same_tables()
    {
        string page = TerminalReport.Plain(BenchmarkPage.Compose(Record, null));

        Assert.Contains("0.75 M/s, 0.5 x", page, StringComparison.Ordinal);
        Assert.Contains("simlab run b.yaml", page, StringComparison.Ordinal);
    }

    [Fact]
    public void Simulator_and_process_figures_round_trip_through_JSON()
    {
        BenchmarkRecord read = BenchmarkRecord.Parse(Record.ToJson());

        Assert.Equal(Record.ToJson(), read.ToJson());
        Assert.Equal(0.75e6, read.Beside[1].Laps[1].Rate);
        Assert.Null(read.Beside[2].Version);
        Assert.Equal(13.6, read.Processes[1].Measures[0].Value);
    }

    [Fact]
    public void A_baseline_without_simulator_or_process_figures_still_parses()
    {
        const string Earlier = """
            {
              "benchmarks": [{"allocated_bytes": 5, "name": "kernel/message", "nanoseconds": [140.1, 144.2]}],
              "conditions": {"load": "the load average was 1", "machine": "2 x Xeon", "rounds": 2, "runtime": ".NET 10"},
              "format": "simlab-benchmarks-1"
            }
            """;

        BenchmarkRecord read = BenchmarkRecord.Parse(Earlier);

        Assert.Equal([140.1, 144.2], read.Figures.Single().Nanoseconds);
        Assert.Empty(read.Beside);
        Assert.Empty(read.Processes);
    }

    /// <summary>Creates a measurement from a message count in millions and each round's duration.</summary>
    private static SimulatorLap Lap(int nodes, long millions, params double[] seconds) =>
        new(nodes, millions * 1_000_000, seconds);
}
