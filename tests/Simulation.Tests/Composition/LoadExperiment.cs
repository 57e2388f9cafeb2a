using System.Globalization;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition;

/// <summary>Sends evenly spaced requests through a caller to a callee with a known capacity.</summary>
/// <param name="Caller">The caller.</param>
/// <param name="Callee">The callee.</param>
/// <param name="LoadPercent">The request rate as a percentage of the capacity.</param>
internal sealed record LoadExperiment(LoadCaller Caller, LoadCallee Callee, int LoadPercent)
{
    /// <summary>The callee's capacity in client requests per second.</summary>
    public const int Capacity = 20;

    /// <summary>The duration of the load.</summary>
    public const int LoadSeconds = 5;

    /// <summary>The duration of the pause.</summary>
    public const double PauseSeconds = 0.5;

    /// <summary>The time that the last request may spend outside the callee's queue.</summary>
    private const double TransitSeconds = 0.5;

    /// <summary>The factor on a service time of 1 ms, or the divisor of 10 MB/s or of 10,000 IOPS.</summary>
    public double Slowdown { get; init; } = 1;

    /// <summary>The time for which one request occupies the workers or disks of all the callee's replicas.</summary>
    public double WorkSecondsPerRequest { get; init; }

    /// <summary>Whether the callee hangs for half a second, one second into the load.</summary>
    public bool IsPaused { get; init; }

    /// <summary>The scenario, which <c>simlab run</c> accepts.</summary>
    public string Scenario =>
        string.Create(
                CultureInfo.InvariantCulture,
                $$"""
                scenario: v1
                name: load
                duration: {{EndSeconds * 1000:0}}ms
                topology: {regions: {lab: {zones: [caller, callee, rest], nodes: 9} } }
                components:
                  to: { {{Callee.Options}}, {{Limit}}, runs-on: [callee] }
                  {{Line("it", Caller.OptionsFor(Callee), "lab-1")}}
                  {{Line("other", Caller.Other, "lab-3")}}
                  {{Line("origin", Callee.Origin, "lab-6")}}
                workload:
                  - {name: w, clients: {lab: 2}, rate: {{Rate}}/s, arrival: constant, value: 10KB, keys: {count: 20000},
                     starts: {{StartSeconds}}s, lasts: {{LoadSeconds}}s, {{Caller.Workload}} }
                faults: [{{(IsPaused ? Pause : "")}}]

                """
            )
            .Replace("TIMEOUT", $"{(int)(TimeoutSeconds * 1000)}ms", StringComparison.Ordinal);

    /// <summary>The start of the load, which leaves time for elections and for consumer groups to form.</summary>
    private int StartSeconds => Caller.Name is "topic-consumers" or "choreography" ? 7 : 3;

    private int Rate => Capacity * LoadPercent / 100;

    /// <summary>The time from the first request until a callee that never idles with a backlog is done.</summary>
    private double BusySeconds => LoadSeconds * Math.Max(1, LoadPercent / 100.0);

    private string Pause =>
        $"{{inject: pause, service: to, at: {StartSeconds + 1}s, for: {(int)(PauseSeconds * 1000)}ms, id: hang}}";

    private double EndSeconds => StartSeconds + (1.05 * BusySeconds) + TransitSeconds;

    /// <summary>
    /// A timeout that no call reaches. It is close to the longest wait, so that a timer that is derived from it fires.
    /// </summary>
    private double TimeoutSeconds =>
        (IsPaused ? 3 * PauseSeconds : 0.1)
        + (
            Caller.Concurrency is { } calls ? 1.5 * calls / Capacity
            : IsPaused ? 0
            : BusySeconds
        );

    private string Limit =>
        Callee.Bottleneck == Bottleneck.Worker ? $"service-time: {(long)Math.Round(1_000 * Slowdown)}us"
        : Callee.Bottleneck == Bottleneck.Pages
            ? $"disk: {{read-latency: 0s, iops: {(long)Math.Round(10_000 / Slowdown)}}}"
        : $"disk: {{fsync: 100us, rate: {(long)Math.Round(10_000_000 / Slowdown)}B/s}}";

    /// <summary>
    /// Runs a connection at each load, and at 80% with a pause. A first run with a fast callee, in which no request
    /// waits, gives the work that one request needs. The callee is then slowed down to <see cref="Capacity"/>.
    /// </summary>
    public static IReadOnlyList<LoadMeasurement> RunAll(LoadCaller caller, LoadCallee callee)
    {
        var fast = new LoadExperiment(caller, callee, 50);
        LoadMeasurement needed = fast.Run();
        double slowdown = needed.Sent / needed.BusiestSeconds / Capacity;
        LoadExperiment slow = fast with
        {
            Slowdown = slowdown,
            WorkSecondsPerRequest = slowdown * needed.WorkSeconds / needed.Sent,
        };
        return
        [
            slow.Run(),
            (slow with { LoadPercent = 110 }).Run(),
            (slow with { LoadPercent = 300 }).Run(),
            (slow with { LoadPercent = 80, IsPaused = true }).Run(),
        ];
    }

    /// <inheritdoc/>
    public override string ToString() =>
        $"{Caller.Name} -> {Callee.Name} at {LoadPercent}%{(IsPaused ? " with a pause" : "")}";

    /// <summary>Runs the scenario until the callee should have finished every request.</summary>
    public LoadMeasurement Run()
    {
        World? world = null;
        List<(double Total, double Busiest, long Finished, long Backlog)> looks = [];
        Dictionary<string, double> totals = [];
        SimTime[] times = [At(StartSeconds - 0.001), At(StartSeconds + LoadSeconds), At(EndSeconds)];
        var options = new RunOptions
        {
            NamesObserved = false,
            RecordsTopology = false,
            RecordsCauses = false,
            OnWorldCreated = created => (world = created).Resources = [],
            Until = times[^1],
            Looks = times,
            AtLook = (_, _) => looks.Add(Read(world!)),
            AtEnd = _ => totals = TotalsOf(world!.Metrics),
        };
        RunResult run = ScenarioRunner.Run(TestScenario.Load(Scenario).Single(), options);
        Operation[] sent = [.. run.Workloads[0].History.InvokedIn(SimTime.Zero, SimTime.MaxValue)];
        Operation[] served = [.. sent.Where(one => one.Outcome == Outcome.Succeeded)];
        long FinishedAt(int look) =>
            Caller.Finished is not null
                ? looks[look].Finished
                : served.Count(one => one.Completed <= times[look]) - looks[look].Backlog;
        return new LoadMeasurement(this, sent.Length, FinishedAt(1), FinishedAt(2), totals)
        {
            WorkSeconds = looks[^1].Total - looks[0].Total,
            BusiestSeconds = looks[^1].Busiest - looks[0].Busiest,
            LatencySeconds = served.Sum(one => (one.Completed!.Value - one.Invoked).Nanoseconds / 1e9),
        };
    }

    private static SimTime At(double seconds) => new((long)Math.Round(seconds * 1000) * 1_000_000);

    private static string Line(string name, string? options, string node) =>
        options is null ? "" : $"{name}: {{{options}, runs-on: [{node}]}}";

    /// <summary>Returns the integral of each gauge over time and the sum of each distribution, in seconds.</summary>
    private static Dictionary<string, double> TotalsOf(MetricRegistry metrics) =>
        metrics
            .Series.AggregateBy(
                series => $"{series.Identity.Component}.{series.Identity.Metric}",
                0.0,
                (sum, series) =>
                    sum
                    + series switch
                    {
                        LevelSeries gauge => (double)gauge.AreaIn(SimTime.Zero, SimTime.MaxValue) / 1e9,
                        SampleSeries samples => samples.In(SimTime.Zero, SimTime.MaxValue).Sum() / 1e9,
                        _ => 0,
                    },
                StringComparer.Ordinal
            )
            .ToDictionary(StringComparer.Ordinal);

    private (double Total, double Busiest, long Finished, long Backlog) Read(World world)
    {
        double[] busy =
        [
            .. from resource in world.Resources!.Concat(world.Topology.Resources())
            where (resource.Node ?? resource.Process?.Node)?.IsIn("callee") == true
            where resource.Kind != "locks"
            where Callee.Bottleneck != Bottleneck.Pages || resource.Kind == "disk"
            select resource.Read().BusyNanoseconds / 1e9,
        ];
        IEnumerable<MetricSeries> Named(string? metric) =>
            world.Metrics.Series.Where(one =>
                one.Identity.Component == "it" && one.Identity.Metric == metric
            );
        return (
            busy.Sum(),
            busy.DefaultIfEmpty().Max(),
            Named(Caller.Finished).OfType<CountSeries>().Sum(one => one.Total),
            Named(Caller.Unfinished).OfType<LevelSeries>().Sum(one => one.Value)
        );
    }
}
