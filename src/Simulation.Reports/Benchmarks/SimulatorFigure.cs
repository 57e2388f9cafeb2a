using System.Globalization;
using System.Text.Json;
using Simulation.Reports.Json;

namespace Simulation.Reports.Benchmarks;

/// <summary>The speed of one simulator on the common workload.</summary>
/// <param name="Name">The simulator's name and configuration.</param>
/// <param name="Version">Its version, or null if it could not run.</param>
/// <param name="Needs">The Debian packages that provide it.</param>
/// <param name="Laps">The results by node count. Empty if it could not run.</param>
internal sealed record SimulatorFigure(
    string Name,
    string? Version,
    string Needs,
    IReadOnlyList<SimulatorLap> Laps
)
{
    internal JsonMap ToJson() =>
        new JsonMap()
            .With("laps", RunJson.ToJsonList(Laps, lap => lap.ToJson()))
            .With("name", Name)
            .With("needs", Needs)
            .With("version", Version);

    internal static SimulatorFigure Parse(JsonElement figure) =>
        new(
            figure.GetProperty("name").GetString()!,
            figure.GetProperty("version").GetString(),
            figure.GetProperty("needs").GetString()!,
            [.. figure.GetProperty("laps").EnumerateArray().Select(SimulatorLap.Parse)]
        );
}

/// <summary>A simulator's result for one workload size.</summary>
/// <param name="Nodes">The number of nodes.</param>
/// <param name="Messages">The number of messages delivered.</param>
/// <param name="Seconds">The duration of each round. Each round is a separate process.</param>
internal sealed record SimulatorLap(int Nodes, long Messages, IReadOnlyList<double> Seconds)
{
    private const string Workload = "request-response";

    /// <summary>The messages per second in the median round.</summary>
    public double Rate => Messages / BenchmarkRecord.Median(Seconds);

    /// <summary>
    /// Parses a line <c>NAME request-response NODES MESSAGES SECONDS</c> in a program's output. Returns null
    /// if there is none.
    /// </summary>
    public static SimulatorLap? Find(string output) =>
        output
            .Split('\n')
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Select(words =>
                words.Length >= 5
                && words[1] == Workload
                && int.TryParse(words[2], NumberStyles.None, CultureInfo.InvariantCulture, out int nodes)
                && long.TryParse(words[3], NumberStyles.None, CultureInfo.InvariantCulture, out long messages)
                && double.TryParse(
                    words[4],
                    NumberStyles.AllowDecimalPoint,
                    CultureInfo.InvariantCulture,
                    out double seconds
                )
                && seconds > 0
                    ? new SimulatorLap(nodes, messages, [seconds])
                    : null
            )
            .FirstOrDefault(lap => lap is not null);

    internal JsonMap ToJson() =>
        new JsonMap()
            .With("messages", Messages)
            .With("nodes", Nodes)
            .With("seconds", Seconds.Select(value => (object?)value));

    internal static SimulatorLap Parse(JsonElement lap) =>
        new(
            lap.GetProperty("nodes").GetInt32(),
            lap.GetProperty("messages").GetInt64(),
            [.. lap.GetProperty("seconds").EnumerateArray().Select(one => one.GetDouble())]
        );
}
