using Simulation.Histories.Writing;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition.Laws;

/// <summary>One comparison of a measurement with the oracle or with a law of arithmetic.</summary>
/// <param name="Kind">What it covers. The test requires enough comparisons of each kind.</param>
/// <param name="Violation">The disagreement, or null.</param>
internal sealed record MetricComparison(string Kind, string? Violation);

/// <summary>Runs a scenario, and compares its values and verdicts with those that its exported history gives.</summary>
internal sealed class MetricAudit
{
    /// <summary>The limits that are checked from both sides in each window.</summary>
    private static readonly (string Metric, string Text, double Value)[] Limits =
    [
        ("availability", "85.01%", 0.8501),
        ("throughput", "10.01/s", 10.01),
        ("p99", "500.01ms", 500.01e6),
        ("unavailability", "6.001s", 6.001e9),
        ("rto", "6.001s", 6.001e9),
    ];

    private readonly MetricScenario _scenario;
    private readonly MetricProbe[] _probes;
    private readonly Bound[] _bounds;
    private readonly Dictionary<MetricRequest, MetricValue> _measured;
    private readonly Dictionary<PlannedLoad, List<ExportedCall>> _calls;
    private MetricWindow? _steady;

    public MetricAudit(MetricScenario scenario)
    {
        _scenario = scenario;
        _probes = [.. MetricProbe.AllOf(scenario)];
        _bounds =
        [
            .. from probe in _probes
            join limit in Limits on probe.Metric equals limit.Metric
            where probe.Filter == new MetricFilter()
            from sign in "<>"
            select new Bound(probe, sign == '<', $"{sign} {limit.Text}", limit.Value),
        ];
        Text = $"{scenario.Text}expect:\n{string.Concat(_bounds.Select(bound => $"  - {bound}\n"))}";
        Run = TestScenario.RunWithNamedModels(
            TestScenario.Load(Text)[0].Measuring([.. _probes.Select(probe => probe.Request)])
        );
        _measured = Run.RequestedMetrics.ToDictionary(one => one.Request, one => one.Value);
        _calls = scenario
            .Loads.Zip(Run.Workloads, (load, ran) => (load, ExportedCall.OfLoad(load, Export(ran))))
            .ToDictionary();
    }

    /// <summary>The scenario with its expectations.</summary>
    public string Text { get; }

    public RunResult Run { get; }

    /// <summary>Whether each fault had an effect. Otherwise its periods are not those that were planned.</summary>
    public bool HasAppliedAllFaults => !Run.Faults.Any(fault => fault.TouchedNothing);

    /// <summary>Returns which of the rarer rules the history needed.</summary>
    public IEnumerable<string> Traits()
    {
        List<ExportedCall> calls = _calls[_scenario.Loads[0]];
        (string Name, bool Applies)[] traits =
        [
            ("messages", calls.Exists(call => call.Function is "send" or "enqueue")),
            ("a script", _scenario.Loads[0].IsScripted),
            ("a failing abort", calls.Exists(call => call is { IsAborted: true, IsSuccess: false })),
            ("a stopped client", calls.Exists(call => call.IsAbandoned(_scenario, calls))),
        ];
        return traits.Where(trait => trait.Applies).Select(trait => $"run with {trait.Name}");
    }

    public IEnumerable<MetricComparison> Compare() =>
        [
            .. _probes.SelectMany(CompareValue),
            .. _bounds.Zip(Run.Expectations, CompareVerdict).OfType<MetricComparison>(),
            .. _probes.Where(probe => probe.Metric == "operations").SelectMany(CheckArithmetic),
            .. new ReportedCounts(_scenario, Run, CountedCalls(_scenario.Loads, new())).Compare(),
        ];

    private static List<ExportedCall> Export(WorkloadOutcome workload) =>
        ExportedCall.Parse(HistoryJsonl.ToText(workload.Told), workload.RegionOfProcess);

    /// <summary>Allows for the rounding of fractions, and of a mean to whole nanoseconds.</summary>
    private static bool AreClose(double? one, double? other) =>
        one == other || (one - other is { } error && Math.Abs(error) <= (one > 1e5 ? 1 : 1e-9));

    private IEnumerable<MetricComparison> CompareValue(MetricProbe probe)
    {
        if (Expected(probe) is not { } expected)
        {
            yield break;
        }

        Reading measured = Measured(probe);
        string form =
            expected.Value is not > 0 ? "zero or missing"
            : expected == Reading.Never ? "never"
            : expected.IsLowerBound ? "lower bound"
            : "value";
        yield return new(
            $"{probe.Metric}: {form}",
            expected.IsLowerBound == measured.IsLowerBound && AreClose(expected.Value, measured.Value)
                ? null
                : $"{probe.Request} is {measured}, but the history gives {expected}"
        );
    }

    /// <summary>An unknown verdict is always allowed, because other rules than the value can withhold a pass.</summary>
    private MetricComparison? CompareVerdict(Bound bound, ExpectationOutcome outcome)
    {
        if (outcome.Judgement == Judgement.Unknown || Expected(bound.Probe) is not { } expected)
        {
            return null;
        }

        bool? isAbove =
            expected.Value > bound.Limit ? true
            : expected is { Value: not null, IsLowerBound: false } ? false
            : null;
        bool failsInRestart =
            bound is { Probe.Metric: "availability", IsUpper: false }
            && isAbove == true
            && FailsInRestart(bound);
        bool? holds =
            failsInRestart ? false
            : bound.IsUpper ? !isAbove
            : isAbove;
        return new(
            failsInRestart ? "verdict: restart" : $"verdict: {outcome.Judgement}",
            holds == (outcome.Judgement == Judgement.Held)
                ? null
                : $"{bound} is {outcome.Judgement}, but the history gives {expected}"
        );
    }

    private bool FailsInRestart(Bound bound)
    {
        if (bound.Probe.Window is not { Fault: { IsRestart: true } fault } window)
        {
            return false;
        }

        MetricProbe restart = bound.Probe with
        {
            Window = new(null, null, fault.Periods[0].Within(window.Periods[0])),
        };
        double? availability = Expected(restart)?.Value;
        double? failures = (1 - availability) * Expected(restart with { Metric = "operations" })?.Value;
        return availability < bound.Limit && Math.Round(failures!.Value) >= 5;
    }

    /// <summary>Checks the measured values of a filter and a window against each other, without the oracle.</summary>
    private IEnumerable<MetricComparison> CheckArithmetic(MetricProbe operations)
    {
        double? Of(string metric) => Measured(operations with { Metric = metric }).Value;
        MetricComparison Law(string name, bool holds) =>
            new(name, holds ? null : $"not {name}, with {operations.Request}");
        double seconds = (double)WindowOf(operations).Length / Period.Second;
        if (Of("operations") is not > 0)
        {
            yield break;
        }

        yield return Law(
            "availability + error_rate = 100%",
            AreClose(Of("availability") + Of("error_rate"), 1)
        );
        yield return Law("served <= availability", Of("served") <= Of("availability"));
        yield return Law(
            "throughput <= successes",
            Of("throughput") * seconds <= (Of("availability") * Of("operations")) + 1e-6
        );
        if (!operations.Filter.OfRequests)
        {
            yield return Law(
                "refused + lost = errors",
                AreClose(Of("refused") + Of("lost"), Of("error_rate") * Of("operations"))
            );
        }

        if (Of("availability") > 0)
        {
            double?[] ordered = [Of("min"), Of("p50"), Of("p90"), Of("p99"), Of("max")];
            yield return Law(
                "percentiles in order",
                ordered.SequenceEqual(ordered.Order()) && Of("min") <= Of("mean") && Of("mean") <= Of("max")
            );
        }

        // Each worker finishes one request in each service time. One more may cross an edge of the window.
        if (LoadsOf(operations) is [{ Capacity: { } capacity }])
        {
            double serviceTime = capacity.Workers / capacity.PerSecond * Period.Second;
            double finishedMax = operations.Window.Periods.Sum(period =>
                (capacity.Workers * Math.Ceiling(WorkTimeOf(period) / serviceTime)) + 1
            );
            yield return Law("throughput <= capacity", Of("throughput") * seconds <= finishedMax + 1e-6);
        }
    }

    /// <summary>A reply that an earlier fault delayed can arrive in a period after that of its work.</summary>
    private long WorkTimeOf(Period period) =>
        period.Length + (_scenario.Faults[0].Periods[0].Start < period.Start ? MetricScenario.DelayMax : 0);

    private PlannedLoad[] LoadsOf(MetricProbe probe) =>
        [.. _scenario.Loads.Where(load => (probe.Filter.Workload ?? load.Name) == load.Name)];

    private List<ExportedCall> Counted(PlannedLoad load, bool ofRequests)
    {
        List<ExportedCall> all = ofRequests ? ExportedCall.RequestsOf(load, _calls[load]) : _calls[load];
        return all.FindAll(call => !call.IsAbandoned(_scenario, all));
    }

    private List<ExportedCall> CountedCalls(IEnumerable<PlannedLoad> loads, MetricFilter filter) =>
        [
            .. from load in loads
            from call in Counted(load, filter.OfRequests)
            where (filter.Region ?? call.Region) == call.Region
            orderby call.Sent
            select call with
            {
                Workload = load.Name,
            },
        ];

    private MetricWindow WindowOf(MetricProbe probe) =>
        probe.Window.During == "steady"
            ? _steady ??= probe.Window.BeforeCallsInFlight([
                .. _scenario.Loads.SelectMany(load => new[] { Counted(load, false), Counted(load, true) }),
            ])
            : probe.Window;

    private Reading Measured(MetricProbe probe) =>
        _measured[probe.Request] switch
        {
            { Value: null, AtLeast: { } bound } => new(bound, IsLowerBound: double.IsFinite(bound)),
            var value => new(value.Value),
        };

    private Reading? Expected(MetricProbe probe)
    {
        PlannedLoad[] loads = LoadsOf(probe);
        if (probe.Metric == "rto")
        {
            return RecoveryOracle.WorstIn(
                probe.Window,
                _scenario,
                [
                    .. loads.Select(load => new RecoveryOracle(
                        _scenario,
                        Counted(load, ofRequests: true),
                        load.IsScripted,
                        Run.Recoveries.Any(one => one.Workload == load.Name && one.IsInProgress),
                        load.Load.End
                    )),
                ]
            );
        }

        List<ExportedCall> calls = CountedCalls(loads, probe.Filter);
        Period period = new(loads.Min(load => load.Load.Start), loads.Max(load => load.Load.End));
        return new MetricOracle(_scenario, calls, period, WindowOf(probe)).Compute(probe.Metric);
    }

    private sealed record Bound(MetricProbe Probe, bool IsUpper, string Comparison, double Limit)
    {
        public override string ToString() =>
            $"{{that: '{Probe.Request.Expression} {Comparison}'"
            + (Probe.Window.During is { } during ? $", during: {during}" : "")
            + (Probe.Window.After is { } after ? $", after: {after}}}" : "}");
    }
}
