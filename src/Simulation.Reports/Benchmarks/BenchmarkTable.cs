using System.Globalization;

namespace Simulation.Reports.Benchmarks;

/// <summary>A table of formatted benchmark results, shared by the terminal and Markdown output.</summary>
/// <param name="Heading">The table's title.</param>
/// <param name="Note">An introduction, which may be empty.</param>
/// <param name="Columns">The column headings.</param>
/// <param name="Rows">The rows, with one cell per column.</param>
internal sealed record BenchmarkTable(
    string Heading,
    string Note,
    IReadOnlyList<string> Columns,
    IReadOnlyList<IReadOnlyList<string>> Rows
)
{
    /// <summary>The heading of the column that contains commands.</summary>
    internal const string Command = "command";

    private const string SimulatorsNote =
        "The simulators ran alternately on this machine. Each node sends a request to a random node, "
        + "waits for the reply and repeats. A message takes 0.5 to 1.5 ms. Cells show messages per "
        + "second, including node startup, and the ratio to simlab. Slow tools get fewer messages, so "
        + "startup weighs more for them. .NET programs run once as a warm-up, because the others are "
        + "compiled ahead of time. simlab also applies link models, updates counters and computes a "
        + "fingerprint for each message. Its row measures the Release build of the benchmark project.";

    /// <summary>Returns the tables of whole processes, and then that of the other simulators.</summary>
    public static IReadOnlyList<BenchmarkTable> Of(BenchmarkRecord record)
    {
        List<BenchmarkTable> tables =
        [
            .. record.Processes.GroupBy(figure => figure.Part).Select(part => ProcessTable([.. part])),
        ];
        if (record.Beside.Count > 0)
        {
            tables.Add(SimulatorsTable(record.Beside));
        }

        return tables;
    }

    /// <summary>Builds the table of simulators, relative to the first one, which is simlab.</summary>
    private static BenchmarkTable SimulatorsTable(IReadOnlyList<SimulatorFigure> simulators)
    {
        int[] sizes = [.. simulators.SelectMany(one => one.Laps).Select(lap => lap.Nodes).Distinct().Order()];
        return new BenchmarkTable(
            "Comparison with other simulators",
            SimulatorsNote,
            [
                "simulator",
                "version",
                .. sizes.Select(nodes => $"{Figures.Count(nodes)} nodes"),
                "million messages",
            ],
            [
                .. simulators.Select(one =>
                    (IReadOnlyList<string>)
                        [
                            one.Name,
                            one.Version ?? $"not installed: {one.Needs}",
                            .. sizes.Select(nodes => FormatSpeed(one, simulators[0], nodes)),
                            string.Join(", ", one.Laps.Select(lap => FormatNumber(lap.Messages / 1e6))),
                        ]
                ),
            ]
        );
    }

    private static string FormatSpeed(SimulatorFigure one, SimulatorFigure lab, int nodes)
    {
        SimulatorLap? own = one.Laps.FirstOrDefault(lap => lap.Nodes == nodes);
        SimulatorLap? simlabLap = lab.Laps.FirstOrDefault(lap => lap.Nodes == nodes);
        if (own is null)
        {
            return Figures.Nothing;
        }

        string rate = $"{FormatNumber(own.Rate / 1e6)} M/s";
        return simlabLap is null || one == lab
            ? rate
            : $"{rate}, {FormatNumber(own.Rate / simlabLap.Rate)} x";
    }

    private static BenchmarkTable ProcessTable(IReadOnlyList<ProcessFigure> figures) =>
        new(
            figures[0].Part,
            figures[0].Build is { } build ? $"This table measures {build}." : "The build was not recorded.",
            ["measurement", .. figures[0].Measures.Select(measure => measure.Name), Command],
            [
                .. figures.Select(figure =>
                    (IReadOnlyList<string>)
                        [
                            figure.What,
                            .. figure.Measures.Select(one => FormatNumber(one.Value)),
                            figure.Command,
                        ]
                ),
            ]
        );

    /// <summary>
    /// Formats a number with at least two significant digits: <c>0.032</c>, <c>4.1</c>, <c>12,345</c>.
    /// </summary>
    private static string FormatNumber(double value) =>
        value.ToString(
            value switch
            {
                < 0.1 => "0.0##",
                < 1 => "0.0#",
                < 10 => "0.#",
                _ => "#,0",
            },
            CultureInfo.InvariantCulture
        );
}
