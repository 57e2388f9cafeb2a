using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition.Laws.Physics;

/// <summary>What surrounds a subject. No law may depend on it.</summary>
public enum Surroundings
{
    OneZone,
    ThreeZones,
    IdleNeighbour,
    ClocksStepBack,
}

/// <summary>A scenario with one subject, and by default ten writes a second from region a after 2 s.</summary>
internal sealed record PhysicalScenario(Subject Subject, Surroundings Surroundings)
{
    public const string Neighbour = "idle: {kind: kv-store, protocol: multi-leader}";

    /// <summary>The workload entries of a closed loop. An open one collapses, and so meets any upper bound.</summary>
    public static readonly string[] ClosedLoop =
    [
        "clients: {a: 12}",
        "think: 100ms",
        "timeout: 20s",
        "rate: null",
        "arrival: null",
    ];

    /// <summary>The workload entries for reads of keys that exist.</summary>
    public static readonly string[] Reads = ["mix: {read: 100%}", "keys: {count: 1000, preload: true}"];

    private static readonly string[] Writes =
    [
        "name: u",
        "clients: {a: 3}",
        "rate: 10/s",
        "arrival: constant",
        "starts: 2s",
        "keys: {count: 1000000}",
        "mix: {write: 100%}",
    ];

    public int Seconds { get; init; } = 10;

    /// <summary>Whether the store is in the cloud aws, and not spread over three. Region u is then in gcp.</summary>
    public bool IsInOneCloud { get; init; }

    /// <summary>The region of the subject's front.</summary>
    public string FrontRegion { get; init; } = "a";

    /// <summary>The entries of <c>topology</c> after its regions.</summary>
    public string[] Topology { get; init; } = [];

    /// <summary>The entries that replace or extend the subject's options. The value null removes one.</summary>
    public string[] Options { get; init; } = [];

    /// <summary>The entries that replace or extend those of the workload.</summary>
    public string[] Load { get; init; } = [];

    public string[] Faults { get; init; } = [];

    /// <summary>The components that are listed before the subject.</summary>
    public string[] Before { get; init; } = [];

    /// <summary>The components that are listed after the subject.</summary>
    public string[] After { get; init; } = [];

    /// <summary>Runs the scenario and measures metrics. Each may be followed by <c>during</c> and a period.</summary>
    public Measured Measure(params string[] metrics) => Measured.Of(ToText(), metrics);

    /// <summary>Returns the scenario's file.</summary>
    public string ToText()
    {
        // Some products need a quorum in one region, and refuse a single node there.
        string text = TextWith(nodesPerRegion: Subject.Members > 3 ? 2 : 1);
        return TestScenario.Problems(text).Length == 0 ? text : TextWith(nodesPerRegion: 3);
    }

    private static string Join(IEnumerable<string> entries) =>
        string.Join(
            ", ",
            entries
                .GroupBy(entry => entry.Split(':')[0], (_, same) => same.Last(), StringComparer.Ordinal)
                .Where(entry => !entry.EndsWith(": null", StringComparison.Ordinal))
        );

    private string TextWith(int nodesPerRegion)
    {
        string[] step =
            Surroundings == Surroundings.ClocksStepBack ? ["at: 4.5s, inject: clock-skew, offset: -1m"] : [];
        string[] faults = [.. Subject.Faults, .. Faults, .. step];
        return $$"""
            scenario: v1
            name: law
            duration: {{Seconds}}s
            topology: { {{Join([Regions(nodesPerRegion), .. Topology])}} }
            components: { {{Components()}} }
            workload: [{ {{Workload()}} }]
            faults: [{{string.Join(", ", faults.Select((fault, index) => $"{{id: f{index}, {fault}}}"))}}]
            """;
    }

    private string Regions(int nodesPerRegion)
    {
        bool hasZones = Surroundings == Surroundings.ThreeZones || nodesPerRegion == 3;
        (string zones, int least) = hasZones ? ("x, y, z", 3) : ("x", 1);
        (string Name, string Cloud, int Nodes)[] regions =
            !IsInOneCloud
                ? [("a", "aws", nodesPerRegion), ("b", "gcp", nodesPerRegion), ("c", "azure", nodesPerRegion)]
            : Subject.NeedsRegions
                ?
                [
                    ("a", "aws", nodesPerRegion),
                    ("b", "aws", nodesPerRegion),
                    ("c", "aws", nodesPerRegion),
                    ("u", "gcp", 1),
                ]
            : [("a", "aws", Subject.Members), ("u", "gcp", 1)];
        IEnumerable<string> entries =
            from one in regions
            select $"{one.Name}: {{cloud: {one.Cloud}, zones: [{zones}], nodes: {Math.Max(one.Nodes, least)}}}";
        return $"regions: {{{Join(entries)}}}";
    }

    private string Components()
    {
        string[] place = IsInOneCloud ? ["runs-on: [aws]"] : [];
        string[] front = Subject.Front is { } text ? [text.MustReplace("PLACE", $"[{FrontRegion}]")] : [];
        string[] idle = Surroundings == Surroundings.IdleNeighbour ? [Neighbour] : [];
        string store = $"db: {{{Join([.. Subject.Options, .. place, .. Options])}}}";
        return Join([.. Before, .. front, store, .. After, .. idle]);
    }

    private string Workload()
    {
        string[] entries = [.. Writes, $"target: {Subject.Target}", .. Load, .. Subject.Load];
        if (!Subject.HasProducers)
        {
            return Join(entries);
        }

        // A producer has its own timeouts, and no mix of operations.
        const string Prefix = "producer.";
        bool isPatient = Load.Contains("timeout: 20s");
        string[] producer =
        [
            isPatient ? "timeout: 20s, attempt-timeout: 19s" : "timeout: 2s, attempt-timeout: 1s",
            .. from entry in entries
            where entry.StartsWith(Prefix, StringComparison.Ordinal)
            select entry[Prefix.Length..],
        ];
        return Join([
            .. entries.Where(entry => !entry.StartsWith(Prefix, StringComparison.Ordinal)),
            "mix: null",
            "timeout: null",
            $"producer: {{{Join(producer)}}}",
        ]);
    }
}

/// <summary>A run with its requested metrics.</summary>
internal sealed record Measured(string Text, RunResult Run)
{
    /// <summary>The clouds in which the store has a replica.</summary>
    public string[] StoreClouds =>
        [
            .. Run
                .Placements.Where(one => one.Component == "db")
                .SelectMany(one => one.Domains)
                .Where(one => one is { Level: "cloud", Replicas: > 0 })
                .Select(one => one.Name)
                .Distinct(),
        ];

    /// <summary>Returns a metric, with durations in nanoseconds, or NaN if the run gave it no value.</summary>
    public double this[string metric] =>
        Run.RequestedMetrics.Single(one => one.Request == RequestOf(metric)).Value.Value ?? double.NaN;

    public static Measured Of(string text, params string[] metrics) =>
        new(
            text,
            TestScenario.RunWithNamedModels(
                TestScenario.Load(text).Single().Measuring([.. metrics.Select(RequestOf)])
            )
        );

    /// <summary>Returns the statement that a value from this run is at least a bound.</summary>
    public Statement AtLeast(string name, double value, double bound) =>
        new(
            name,
            value >= bound,
            FormattableString.Invariant($"{value:G4} must be at least {bound:G4}"),
            Text
        );

    /// <summary>Returns the statement that a value from this run is at most a bound.</summary>
    public Statement AtMost(string name, double value, double bound) =>
        new(
            name,
            value <= bound,
            FormattableString.Invariant($"{value:G4} must be at most {bound:G4}"),
            Text
        );

    private static MetricRequest RequestOf(string metric) =>
        metric.Split(" during ") is [var expression, var period] ? new(expression, period) : new(metric);
}

/// <summary>One consequence of a law. It does not hold for the value NaN, which a metric without data has.</summary>
/// <param name="Name">The name in the table of exceptions.</param>
/// <param name="Holds">Whether the value is within its bound.</param>
/// <param name="Comparison">The value and its bound.</param>
/// <param name="Scenario">The scenario that gave the value.</param>
internal sealed record Statement(string Name, bool Holds, string Comparison, string Scenario);
