using Simulation.Components.Workloads;
using Simulation.Experiments.Lab;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Time;
using Simulation.Language.Yaml;
using Simulation.Measurement.Expressions;
using Simulation.Scenarios.Headlines;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Settings;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Variations;

/// <summary>Derives runs of another length, with more load, or with faults of other durations.</summary>
internal sealed class StretchedScenario(PlannedRun planned)
{
    /// <summary>Describes the run of <see cref="WithMoreLoad"/>.</summary>
    public const string MoreLoadCondition = "with 5% more load for three times as long";

    /// <summary>The load that a capacity must carry, relative to the written one.</summary>
    private const decimal LoadMargin = 1.05m;

    private const int Factor = 5;

    private readonly ScenarioCell _cell = planned.Scenario!;
    private readonly ScenarioDocument _written = ScenarioDocument.Parse(planned.Resolved);

    /// <summary>The ids of the faults that have a duration, and that no script ends.</summary>
    public IReadOnlyList<string> FaultIds => [.. Lasting.Select(one => one.Id)];

    public IEnumerable<SimDuration> FaultLengths => Lasting.Select(one => one.Length ?? EndOf(one) - one.At);

    /// <summary>Whether some workload sends requests until the run ends.</summary>
    public bool IsLoadedToTheEnd => _cell.Workloads.Any(one => !one.IsJob() && EndOf(one) == _cell.End);

    /// <summary>The faults that end after a written duration.</summary>
    public IEnumerable<PlannedFault> Ending => Lasting.Where(one => one.Length is not null);

    private IEnumerable<PlannedFault> Lasting =>
        _cell.Faults.Where(one =>
            one is not { Length: null, EndsUpon: not null }
            && !_cell.InstantFaultIds.Concat(_cell.AutomationIds).Contains(one.Id, StringComparer.Ordinal)
        );

    /// <summary>Returns an entry of <c>expect</c> for an expectation with another window.</summary>
    public static YamlNode EntryOf(PlannedExpectation expectation, During? window) =>
        ScenarioDocument.ParseValue(
            $"{{that: {ScenarioDocument.Quote(expectation.Text)}"
                + (
                    MetricRequests.TextOf(window) is { } during
                        ? $", during: {ScenarioDocument.Quote(during)}"
                        : ""
                )
                + (expectation.After is { } after ? $", after: {ScenarioDocument.Quote(after)}" : "")
                + (expectation.IsWarning ? ", severity: warn}" : "}")
        );

    /// <summary>
    /// Makes each period between two steps of the faults five times as long while a fault is active, and at least
    /// twice a raised duration. All faults, workloads and windows keep their order. Also returns the first fault's new
    /// duration.
    /// </summary>
    public (ScenarioDocument Scenario, SimDuration Length) WithLongerFaults(SimDuration raised)
    {
        SimDuration Longer(SimDuration length) => new[] { length * Factor, raised * 2 }.Max();
        SimTime[] steps =
        [
            .. _cell.Faults.Select(one => one.At).Concat(Lasting.Select(EndOf)).Distinct().Order(),
        ];
        (SimTime Start, SimTime End)[] periods =
        [
            .. steps
                .Zip(steps.Skip(1))
                .Where(one => Lasting.Any(fault => fault.At <= one.First && one.Second <= EndOf(fault))),
        ];
        SimTime Move(SimTime time) =>
            periods
                .Where(one => one.Start < time)
                .Aggregate(time, (moved, period) =>
                {
                    SimDuration length = period.End - period.Start;
                    long passed = Math.Min((time - period.Start).Nanoseconds, length.Nanoseconds);
                    return moved
                        + new SimDuration(
                            (long)(
                                (Int128)(Longer(length) - length).Nanoseconds * passed / length.Nanoseconds
                            )
                        );
                });
        SimDuration LengthOf(PlannedFault fault) =>
            !HasFixedTimes(fault) && fault.Length is { } length
                ? Longer(length)
                : Move(EndOf(fault)) - Move(fault.At);

        ScenarioDocument scenario = WithTimes(Move, Move);
        foreach (PlannedFault fault in Ending)
        {
            scenario = Replace(scenario, $"faults.{fault.Id}.for", LengthOf(fault));
            scenario = Replace(
                scenario,
                $"faults.{fault.Id}.every",
                fault.Every + LengthOf(fault) - fault.Length
            );
        }

        return (scenario, LengthOf(Lasting.First()));
    }

    /// <summary>
    /// Ends each fault that has a duration after a fifth of it, and at the latest after half of a lowered duration.
    /// Also returns the first fault's new duration.
    /// </summary>
    public (ScenarioDocument Scenario, SimDuration Length) WithShorterFaults(SimDuration? lowered)
    {
        SimDuration LengthOf(PlannedFault fault) =>
            new(
                Math.Max(
                    1,
                    Math.Min(
                        fault.Length!.Value.Nanoseconds / Factor,
                        lowered?.Nanoseconds / 2 ?? long.MaxValue
                    )
                )
            );

        return (
            Ending.Aggregate(WithTimes(time => time, end => end), (scenario, fault) =>
                Replace(scenario, $"faults.{fault.Id}.for", LengthOf(fault))
            ),
            LengthOf(Ending.First())
        );
    }

    /// <summary>Lets the load, the run and the windows after the last fault continue.</summary>
    public ScenarioDocument WithLongerRun(SimDuration added)
    {
        SimTime loadEnd = _cell.Workloads.Select(EndOf).DefaultIfEmpty(_cell.End).Max();
        SimTime faultsEnd = _cell
            .Faults.Select(one => HasFixedTimes(one) ? one.At + one.Length ?? one.At : EndOf(one))
            .DefaultIfEmpty()
            .Max();
        SimTime Move(SimTime time) => time < loadEnd ? time : time + added;
        return WithTimes(Move, end => end > faultsEnd ? end + added : Move(end));
    }

    /// <summary>Raises all rates, and triples the run so that a slowly growing queue shows.</summary>
    public ScenarioDocument WithMoreLoad() =>
        WithRates(WithLongerRun(_cell.Options.Duration * 2), LoadMargin);

    /// <summary>Multiplies all rates in a scenario that has the same workloads.</summary>
    public ScenarioDocument WithRates(ScenarioDocument scenario, decimal factor)
    {
        foreach ((int index, WorkloadOptions workload) in _cell.Workloads.Index())
        {
            IEnumerable<string> keys = workload
                .Stages.Select((_, stage) => $"stages.{stage}.to")
                .Append("rate");
            foreach (string path in keys.Select(key => $"workload.{index}.{key}"))
            {
                scenario = Replace(
                    scenario,
                    path,
                    ValueDomain.Untyped.Scale(scenario.TextAt(path) ?? "", factor)
                );
            }
        }

        return scenario;
    }

    private static bool HasFixedTimes(PlannedFault fault) => fault is { Upon: null, Every: null };

    private static ScenarioDocument Replace(ScenarioDocument scenario, string path, object? value) =>
        value is null || scenario.TextAt(path) is null or "off" ? scenario : scenario.With(path, $"{value}");

    /// <summary>Returns the latest time at which a fault can be active.</summary>
    private SimTime EndOf(PlannedFault fault) =>
        new[] { _cell.End, HasFixedTimes(fault) ? fault.At + fault.Length ?? _cell.End : fault.Until }.Min();

    private SimTime EndOf(WorkloadOptions workload) =>
        new[] { _cell.End, SimTime.Zero + workload.Starts + workload.Lasts ?? _cell.End }.Min();

    private ScenarioDocument WithTimes(Func<SimTime, SimTime> move, Func<SimTime, SimTime> moveWindowEnd)
    {
        ScenarioDocument scenario = _written
            .Without("liveness", "stop", "reached", "report", Assumptions.Key)
            .With("duration", $"{move(_cell.End)}");
        foreach (PlannedFault fault in _cell.Faults)
        {
            scenario = Replace(scenario, $"faults.{fault.Id}.at", move(fault.At));
            scenario = Replace(
                scenario,
                $"faults.{fault.Id}.until",
                fault.Until == SimTime.MaxValue ? null : move(fault.Until)
            );
        }

        foreach ((int index, WorkloadOptions workload) in _cell.Workloads.Index())
        {
            SimTime start = move(SimTime.Zero + workload.Starts);
            scenario = Replace(scenario, $"workload.{index}.starts", start);
            scenario = Replace(
                scenario,
                $"workload.{index}.lasts",
                workload.IsJob() ? null : move(EndOf(workload)) - start
            );
            SimTime stageStart = SimTime.Zero + workload.Starts;
            foreach ((int number, LoadStage stage) in workload.Stages.Index())
            {
                scenario = Replace(
                    scenario,
                    $"workload.{index}.stages.{number}.for",
                    move(stageStart + stage.For) - move(stageStart)
                );
                stageStart += stage.For;
            }
        }

        // A total grows with the run, so only a limit of zero or on losses still applies.
        IEnumerable<YamlNode> expectations =
            from one in _cell.Expectations
            where one.File is null
            let claim = Claims.Of(one.Expectation)
            let isTotal = one.Expectation is Expectation.Compare compare
                && MetricExpression.Of(compare).IsTotal
            select EntryOf(
                one with
                {
                    IsWarning = one.IsWarning || (isTotal && claim.Limit > 0 && !claim.MeasuresLosses),
                },
                one.During is During.Between between
                    ? new During.Between(move(between.Start), moveWindowEnd(between.End))
                    : one.During
            );
        return scenario.With("expect", new YamlList(scenario.Root.Span, [.. expectations]));
    }
}
