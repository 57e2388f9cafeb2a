using System.Globalization;
using Simulation.Components.Workloads;
using Simulation.Experiments.Lab;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Time;
using Simulation.Language.Yaml;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Capacity;

/// <summary>Derives the scenarios that run one design at a constant load.</summary>
/// <remarks>
/// A derived run has four phases. The system starts without load, warms up at a low load, settles at the tested
/// load, and is then measured. A fault is injected during the warm-up, which is extended for the failover.
/// </remarks>
internal sealed class LoadScenario
{
    /// <summary>The number of requests to which the warm-up's rate is limited.</summary>
    private const double WarmupRequestsMax = 20_000;

    /// <summary>The time for first elections and for consumer groups to form.</summary>
    private static readonly SimDuration StartTime = 5.Seconds;
    private static readonly SimDuration CalibrationTimeMax = 20.Seconds;

    /// <summary>The resolution of gauges. Each third of the measured time consists of whole buckets.</summary>
    private static readonly SimDuration Bucket = 100.Milliseconds;
    private static readonly string[] AutoscalerKeys = ["autoscale", "hpa"];

    private readonly PlannedRun _design;
    private readonly ScenarioCell _cell;
    private readonly ScenarioDocument _template;
    private readonly YamlMap[] _faults = [];
    private readonly SimDuration _failoverTime;
    private readonly List<string> _notes = [];

    /// <summary>The written rate of each scaled workload by its index, in requests per second.</summary>
    private readonly SortedDictionary<int, double> _rates = [];

    /// <summary>Prepares a design, with a fault or without any.</summary>
    public LoadScenario(PlannedRun design, CapacityFault? fault)
    {
        (_design, _cell) = (design, design.Scenario!);
        ScenarioDocument written = ScenarioDocument.Parse(design.Resolved);
        _template = WithoutAutoscalers(
            written
                .WithoutFaults()
                .Without("expect", "reached", "check", "stop", "liveness", "report", Assumptions.Key)
        );
        if (fault is not null)
        {
            _faults = fault.Entries();
            _failoverTime = Clamp(fault.Length, StartTime, FailoverTimeMax);
        }

        foreach ((int index, WorkloadOptions workload) in _cell.Workloads.Index())
        {
            double peak = workload
                .Stages.Select(stage => stage.To.PerSecond)
                .Append(workload.Rate?.PerSecond ?? 0)
                .Max();
            bool isSetup = workload.Starts + workload.Lasts <= _cell.Options.Warmup;
            if (!isSetup && (peak > 0 || workload.Think is not null))
            {
                _rates[index] = peak;
                AddNotesOn(workload);
            }
            else if (workload.IsJob())
            {
                _notes.Add(
                    $"{workload.Name} is a one-off job. It is not scaled, and its calls are not measured."
                );
            }
        }
    }

    /// <summary>The longest time between the start of a fault and the rise of the load.</summary>
    public static SimDuration FailoverTimeMax => 2.Minutes;

    /// <summary>The total rate of the scaled workloads as written, in requests per second.</summary>
    public double WrittenRate => _rates.Values.Sum();

    /// <summary>Whether the scenario has a workload that can be scaled.</summary>
    public bool HasLoad => _rates.Count > 0;

    /// <summary>Whether the rate of a closed-loop workload must be measured before the search.</summary>
    public bool NeedsCalibration => _rates.ContainsValue(0);

    /// <summary>How the derived scenarios differ from the written one, one sentence each.</summary>
    public IReadOnlyList<string> Notes => _notes;

    /// <summary>The time at which the system has started and warmed up.</summary>
    private SimDuration Ready => Clamp(SetupTime + _cell.Options.Warmup, StartTime, SimDuration.MaxValue);

    /// <summary>The time that the scenario leaves for its script's setup, before which no workload may start.</summary>
    private SimDuration SetupTime =>
        _cell.HasSetup ? _cell.Workloads.Min(one => one.Starts) : SimDuration.Zero;

    /// <summary>Returns whether more requests are missing than the variation of Poisson arrivals explains.</summary>
    public static bool IsShort(double sent, double planned) =>
        planned - sent > Math.Max(4 * Math.Sqrt(planned), planned / 100);

    /// <summary>Returns the same design with the same calibration, under another fault or none.</summary>
    public LoadScenario Under(CapacityFault? fault)
    {
        LoadScenario other = new(_design, fault);
        other._rates.Clear();
        foreach ((int index, double rate) in _rates)
        {
            other._rates[index] = rate;
        }

        return other;
    }

    /// <summary>Returns a short run without faults that measures the rates of closed-loop workloads.</summary>
    public ScenarioDocument Calibration()
    {
        SimDuration measured = Clamp(
            _cell.Options.Duration - _cell.Options.Warmup,
            SimDuration.Zero,
            CalibrationTimeMax
        );
        SimDuration warmup = SetupTime + Clamp(_cell.Options.Warmup, 1.Seconds, SimDuration.MaxValue);
        return _rates
            .Keys.Aggregate(_template, WithoutSchedule)
            .With("warmup", $"{warmup}")
            .With("duration", $"{warmup + measured}");
    }

    /// <summary>Takes the rates of closed-loop workloads from the calibration. Drops those that sent nothing.</summary>
    public void Calibrate(LoadOutcome run)
    {
        foreach (int index in _rates.Where(one => one.Value == 0).Select(one => one.Key).ToList())
        {
            _rates.Remove(index);
            if (run.Workloads.FirstOrDefault(one => one.Name == _cell.Workloads[index].Name) is { } measured)
            {
                _rates[index] = measured.Arrivals / run.Length.TotalSeconds;
            }
        }
    }

    /// <summary>Returns the scenario for one load.</summary>
    /// <param name="rate">The total requests per second.</param>
    /// <param name="settling">The time at that rate before the measurement starts.</param>
    /// <param name="measured">The duration of the measurement.</param>
    /// <param name="seedOffset">The number that is added to the design's seed.</param>
    public ScenarioDocument At(double rate, SimDuration settling, SimDuration measured, int seedOffset)
    {
        SimDuration warming = _cell.Options.Warmup + _failoverTime;
        SimDuration warmup = RoundUp(Ready + _failoverTime + settling, Bucket);
        measured = RoundUp(measured, Bucket * 3);
        double warmRate = Math.Min(Math.Min(WrittenRate, rate / 2), WarmupRequestsMax / warming.TotalSeconds);
        ScenarioDocument scenario = _template
            .With(
                "seed",
                (unchecked(_cell.Seed + (ulong)seedOffset) & long.MaxValue).ToString(
                    CultureInfo.InvariantCulture
                )
            )
            .With("warmup", $"{warmup}")
            .With("duration", $"{warmup + measured}");
        foreach ((int index, double written) in _rates)
        {
            string path = $"workload.{index}";
            string Part(double total) => FormatRate(total * written / WrittenRate);
            scenario = WithoutSchedule(scenario, index)
                .Without($"{path}.think", $"{path}.common-keys", $"{path}.stages")
                .With($"{path}.starts", $"{Ready - _cell.Options.Warmup}")
                .With($"{path}.rate", Part(warming < 1.Milliseconds ? rate : warmRate));
            if (warming >= 1.Milliseconds)
            {
                scenario = scenario.With(
                    $"{path}.stages",
                    $"[{{for: {warming}, to: {Part(warmRate)}}}, {{for: 1ms, to: {Part(rate)}}}]"
                );
            }
        }

        return scenario.WithMoreFaults([.. _faults.Select(fault => Lasting(new(fault), Ready))]);
    }

    /// <summary>Returns the scenario for one load, with a stall and its deadline before the measurement.</summary>
    public ScenarioDocument Stalled(double rate, SimDuration settling, SimDuration measured, Stall stall)
    {
        ScenarioDocument scenario = At(rate, settling + stall.Length + stall.Deadline, measured, 0);
        IEnumerable<string> nodes = TopologyBuilder
            .NodesOf(_cell.Options.Topology)
            .Select(node => ScenarioDocument.Quote(node.Name));
        string target = stall.Component is { } component
            ? $"service: {ScenarioDocument.Quote(component)}"
            : $"nodes: [{string.Join(", ", nodes)}]";
        SimDuration start = Ready + _failoverTime + settling;
        YamlNode pause = ScenarioDocument.ParseValue(
            $"{{id: capacity-stall, inject: pause, at: {start}, for: {stall.Length}, {target}}}"
        );
        return scenario.WithMoreFaults(pause);
    }

    /// <summary>Returns a fault that starts at a time and never ends. A repeating fault keeps its rhythm.</summary>
    /// <remarks>A fault keeps its trigger if the trigger repeats it or selects its node.</remarks>
    private static YamlMap Lasting(ScenarioDocument fault, SimDuration start)
    {
        bool repeats = fault.TextAt("every") is not (null or "off");
        YamlNode? roles = fault.Find("roles");
        bool needsTrigger =
            repeats
            || ((roles as YamlList)?.Items ?? [roles!]).Any(role =>
                role is YamlScalar { Text: FaultTrigger.Role }
            );
        ScenarioDocument lasting = repeats ? fault : fault.Without("for", "ends-upon");
        if (!repeats && needsTrigger && fault.Find("upon") is null)
        {
            // The role came from 'ends-upon', which starts with the newest leader.
            lasting = lasting.With("roles", ScenarioDocument.ParseValue("[leader]"));
        }

        return (needsTrigger ? lasting : lasting.Without("upon", "delay"))
            .Without("until")
            .With("at", $"{start}")
            .Root;
    }

    private ScenarioDocument WithoutSchedule(ScenarioDocument scenario, int workload) =>
        (
            _cell.HasSetup
                ? scenario.With($"workload.{workload}.starts", $"{SetupTime}")
                : scenario.Without($"workload.{workload}.starts")
        ).Without($"workload.{workload}.lasts", $"workload.{workload}.drain", $"workload.{workload}.only");

    private void AddNotesOn(WorkloadOptions workload)
    {
        if (workload.Think is not null)
        {
            _notes.Add(
                $"{workload.Name} is a closed loop, which slows down instead of overloading the system. It was run as "
                    + "an open loop, and its load in the scenario is the rate that its clients reach."
            );
        }

        if (workload.Run is { } function)
        {
            _notes.Add(
                $"The rate and errors of {workload.Name} count runs of {function}(), and its latencies are those of "
                    + "single calls. The script's checks were not evaluated."
            );
        }

        if (workload.Stages.Count > 0)
        {
            _notes.Add(
                $"{workload.Name} has stages. It was run at constant rates, and its load in the scenario is its peak."
            );
        }
    }

    /// <summary>
    /// Fixes the number of replicas, because the result would otherwise depend on the length of a run.
    /// </summary>
    private ScenarioDocument WithoutAutoscalers(ScenarioDocument scenario)
    {
        foreach (
            (string path, string key) in AutoscalersIn(scenario.Find("components"), "components").ToList()
        )
        {
            string replicas = scenario.TextAt($"{path}.replicas")
                ?? scenario.TextAt($"{path}.{key}.min")
                ?? "1";
            scenario = scenario.Without($"{path}.{key}").With($"{path}.replicas", replicas);
            _notes.Add(
                $"Autoscaling of {path.Split('.')[^1]} was off, with 'replicas: {replicas}'. Raise "
                    + "'replicas' to measure it scaled out."
            );
        }

        return scenario;
    }

    private static IEnumerable<(string Path, string Key)> AutoscalersIn(YamlNode? node, string path) =>
        from entry in (node as YamlMap)?.Entries ?? []
        from found in AutoscalerKeys.Contains(entry.Key.Text)
        && entry.Value is YamlMap settings
        && settings["max"] is not null
            ? [(path, entry.Key.Text)]
            : AutoscalersIn(entry.Value, $"{path}.{entry.Key.Text}")
        select found;

    private static string FormatRate(double perSecond) =>
        perSecond >= 1
            ? perSecond.ToString("0.###", CultureInfo.InvariantCulture) + "/s"
            : Math.Max(perSecond * 86_400, 0.001).ToString("0.###", CultureInfo.InvariantCulture) + "/d";

    private static SimDuration RoundUp(SimDuration value, SimDuration step) =>
        step * ((value.Nanoseconds + step.Nanoseconds - 1) / step.Nanoseconds);

    private static SimDuration Clamp(SimDuration value, SimDuration low, SimDuration high) =>
        new(Math.Clamp(value.Nanoseconds, low.Nanoseconds, high.Nanoseconds));
}
