using System.Text.Json;
using Simulation.Kernel;
using Simulation.Reports.Json;

namespace Simulation.Reports.Benchmarks;

/// <summary>A set of benchmark results, as stored in a baseline file.</summary>
/// <param name="Conditions">The environment in which the microbenchmarks were measured.</param>
/// <param name="Figures">The microbenchmarks' results, in execution order. Empty if not measured.</param>
internal sealed record BenchmarkRecord(BenchmarkConditions Conditions, IReadOnlyList<BenchmarkFigure> Figures)
{
    /// <summary>
    /// The name of the calibration benchmark, which exercises arithmetic and memory without simlab code.
    /// Results from different machines or days are compared as multiples of it.
    /// </summary>
    public const string Pulse = "machine/pulse";

    private const string Format = "simlab-benchmarks-1";

    /// <summary>
    /// The results of other simulators on the same workload, with simlab first. Empty if not measured.
    /// </summary>
    public IReadOnlyList<SimulatorFigure> Beside { get; init; } = [];

    /// <summary>The end-to-end measurements of whole processes. Empty if not measured.</summary>
    public IReadOnlyList<ProcessFigure> Processes { get; init; } = [];

    /// <summary>The environment in which <see cref="Beside"/> was measured.</summary>
    internal BenchmarkConditions BesideConditions { get; init; } = WithoutLoad(Conditions);

    /// <summary>The environment in which <see cref="Processes"/> were measured.</summary>
    internal BenchmarkConditions ProcessConditions { get; init; } = WithoutLoad(Conditions);

    /// <summary>The median time of the calibration benchmark, or null if it was not measured.</summary>
    public double? PulseNanoseconds => Find(Pulse)?.Median;

    /// <summary>Returns the result with the given name, or null.</summary>
    public BenchmarkFigure? Find(string name) =>
        Figures.FirstOrDefault(figure => string.Equals(figure.Name, name, StringComparison.Ordinal));

    /// <summary>Combines the results of several launches.</summary>
    /// <param name="conditions">The environment of the measurement.</param>
    /// <param name="launches">The rounds of each launch. There must be at least one launch.</param>
    public static BenchmarkRecord Of(
        BenchmarkConditions conditions,
        IReadOnlyList<IReadOnlyList<BenchmarkFigure>> launches
    )
    {
        Invariant.That(launches.Count > 0);
        return new BenchmarkRecord(
            conditions,
            [
                .. launches[0]
                    .Select(first => new BenchmarkFigure(
                        first.Name,
                        [
                            .. launches
                                .SelectMany(launch => launch)
                                .Where(figure => figure.Name == first.Name)
                                .Select(figure => figure.Nanoseconds.Min()),
                        ],
                        first.AllocatedBytes
                    )),
            ]
        );
    }

    /// <summary>Returns the content of the baseline file.</summary>
    public string ToJson() =>
        JsonText.Write(
            new JsonMap()
                .With("benchmarks", RunJson.ToJsonList(Figures, ToJson))
                .With("beside", RunJson.ToJsonList(Beside, one => one.ToJson()))
                .WithOnly(Beside.Count > 0, "beside_conditions", BesideConditions.ToJson())
                .With("conditions", Conditions.ToJson())
                .With("format", Format)
                .WithOnly(Processes.Count > 0, "process_conditions", ProcessConditions.ToJson())
                .With("processes", RunJson.ToJsonList(Processes, one => one.ToJson()))
        );

    /// <summary>Parses a baseline file.</summary>
    /// <exception cref="FormatException">The text is not a valid baseline file.</exception>
    public static BenchmarkRecord Parse(string json)
    {
        try
        {
            using JsonDocument document = JsonDocument.Parse(json);
            JsonElement root = document.RootElement;
            if (root.GetProperty("format").GetString() != Format)
            {
                throw new FormatException($"its format is not {Format}");
            }

            BenchmarkConditions conditions = BenchmarkConditions.Parse(root.GetProperty("conditions"));
            BenchmarkConditions ConditionsOf(string name) =>
                root.TryGetProperty(name, out JsonElement own)
                    ? BenchmarkConditions.Parse(own)
                    : WithoutLoad(conditions);
            return new BenchmarkRecord(
                conditions,
                [.. root.GetProperty("benchmarks").EnumerateArray().Select(ParseFigure)]
            )
            {
                Beside = ParseOptionalList(root, "beside", SimulatorFigure.Parse),
                Processes = ParseOptionalList(root, "processes", ProcessFigure.Parse),
                BesideConditions = ConditionsOf("beside_conditions"),
                ProcessConditions = ConditionsOf("process_conditions"),
            };
        }
        catch (Exception unreadable)
            when (unreadable is JsonException or KeyNotFoundException or InvalidOperationException)
        {
            throw new FormatException("it was not written by 'simlab bench'", unreadable);
        }
    }

    /// <summary>Adds the parts that were not measured from an earlier record, each with its conditions.</summary>
    internal BenchmarkRecord WithMissingPartsOf(BenchmarkRecord earlier)
    {
        BenchmarkRecord suites = Figures.Count > 0 ? this : earlier;
        BenchmarkRecord simulators = Beside.Count > 0 ? this : earlier;
        BenchmarkRecord processes = Processes.Count > 0 ? this : earlier;
        return suites with
        {
            Beside = simulators.Beside,
            BesideConditions = simulators.BesideConditions,
            Processes = processes.Processes,
            ProcessConditions = processes.ProcessConditions,
        };
    }

    /// <summary>Returns a sentence on the version, machine and load of each measured part.</summary>
    internal IEnumerable<string> DescribeConditions()
    {
        (string Name, int Count, BenchmarkConditions Conditions)[] parts =
        [
            ("Processes (the tables of commands)", Processes.Count, ProcessConditions),
            ("Simulators", Beside.Count, BesideConditions),
            ("Microbenchmarks", Figures.Count, Conditions),
        ];
        return from part in parts
            where part.Count > 0
            let at = part.Conditions
            select $"{part.Name}: {(at.Version is null ? "" : $"simlab {at.Version}; ")}"
                + $"{at.Machine}; {at.Runtime}; {at.Load}.";
    }

    internal static double Median(IReadOnlyList<double> values)
    {
        double[] sorted = [.. values.Order()];
        return sorted.Length == 0 ? 0 : (sorted[(sorted.Length - 1) / 2] + sorted[sorted.Length / 2]) / 2;
    }

    /// <summary>Returns the conditions of a part that ran on the microbenchmarks' machine at another time.</summary>
    private static BenchmarkConditions WithoutLoad(BenchmarkConditions conditions) =>
        conditions with
        {
            Rounds = 1,
            Load = "the load average was not recorded",
        };

    /// <summary>Reads a list that older baseline files omit.</summary>
    private static IReadOnlyList<T> ParseOptionalList<T>(
        JsonElement root,
        string name,
        Func<JsonElement, T> parse
    ) => root.TryGetProperty(name, out JsonElement list) ? [.. list.EnumerateArray().Select(parse)] : [];

    private static JsonMap ToJson(BenchmarkFigure figure) =>
        new JsonMap()
            .With("allocated_bytes", figure.AllocatedBytes)
            .With("name", figure.Name)
            .With("nanoseconds", figure.Nanoseconds.Select(value => (object?)Math.Round(value, 3)));

    private static BenchmarkFigure ParseFigure(JsonElement figure)
    {
        List<double> launches =
        [
            .. figure.GetProperty("nanoseconds").EnumerateArray().Select(one => one.GetDouble()),
        ];
        return launches.Count > 0 && launches.TrueForAll(value => value > 0)
            ? new BenchmarkFigure(
                figure.GetProperty("name").GetString()!,
                launches,
                figure.GetProperty("allocated_bytes").GetInt64()
            )
            : throw new FormatException("a benchmark's times are missing or not positive");
    }
}
