using System.Text.Json;
using Simulation.Reports.Json;

namespace Simulation.Reports.Benchmarks;

/// <summary>An end-to-end measurement of a process, from start to exit.</summary>
/// <param name="Part">The heading of the table that contains it.</param>
/// <param name="What">A description of what the process did.</param>
/// <param name="Command">The command that repeats the measurement.</param>
/// <param name="Measures">The measured values. All rows of a table have the same measures.</param>
internal sealed record ProcessFigure(
    string Part,
    string What,
    string Command,
    IReadOnlyList<ProcessMeasure> Measures
)
{
    /// <summary>The description of the measured build, or null if it was not recorded.</summary>
    internal string? Build { get; init; }

    internal JsonMap ToJson() =>
        new JsonMap()
            .With("build", Build)
            .With("command", Command)
            .With(
                "measures",
                RunJson.ToJsonList(Measures, one =>
                    new JsonMap().With("name", one.Name).With("value", one.Value)
                )
            )
            .With("part", Part)
            .With("what", What);

    internal static ProcessFigure Parse(JsonElement figure) =>
        new(
            figure.GetProperty("part").GetString()!,
            figure.GetProperty("what").GetString()!,
            figure.GetProperty("command").GetString()!,
            [
                .. figure
                    .GetProperty("measures")
                    .EnumerateArray()
                    .Select(one => new ProcessMeasure(
                        one.GetProperty("name").GetString()!,
                        one.GetProperty("value").GetDouble()
                    )),
            ]
        )
        {
            Build = figure.TryGetProperty("build", out JsonElement build) ? build.GetString() : null,
        };
}

/// <summary>One measured value of a process.</summary>
/// <param name="Name">The quantity and its unit.</param>
/// <param name="Value">The median over several rounds.</param>
internal sealed record ProcessMeasure(string Name, double Value)
{
    /// <summary>Creates a measure from the median of several rounds.</summary>
    public static ProcessMeasure Of(string name, IReadOnlyList<double> rounds) =>
        new(name, Math.Round(BenchmarkRecord.Median(rounds), 3));
}
