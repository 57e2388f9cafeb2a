using Simulation.Components.Workloads;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Surveys;

/// <summary>The times of the runs of a survey. They depend only on the scenario and the command line.</summary>
/// <param name="Start">The time at which each fault starts.</param>
/// <param name="Window">The duration of the period whose requests are measured.</param>
/// <param name="Recovery">The duration of the load after the repair.</param>
internal sealed record SurveySchedule(SimDuration Start, SimDuration Window, SimDuration Recovery)
{
    /// <summary>The number of requests that each workload should send in the window.</summary>
    private const int RequestsWanted = 1_000;

    /// <summary>The same number for an application's page, whose real code costs far more than a model.</summary>
    private const int PageRequestsWanted = 100;

    /// <summary>Limits the requests in the window times the number of components, to bound the cost of a run.</summary>
    private const double WorkMax = 80_000;

    /// <summary>The number of writes that should precede a fault, so that it can lose some.</summary>
    private const int EarlierWritesWanted = 5;

    /// <summary>The fraction of writes in a workload without a <c>mix</c>.</summary>
    private const double UsualWriteFraction = 0.3;

    private const int ThinkSamples = 256;
    private const int WindowSecondsMin = 30;
    private const int WindowSecondsMax = 600;

    private static readonly SimDuration StartMin = 5.Seconds;

    /// <summary>Periodic flushes are due at its multiples. The first leaves time to elect leaders.</summary>
    private static readonly SimDuration RoundTime = 10.Seconds;

    /// <summary>The time by which a fault precedes a round time, so that the most writes are unsaved.</summary>
    private static readonly SimDuration Lead = 223.Milliseconds;

    private static readonly SimDuration RecoveryTime = 30.Seconds;
    private static readonly SimDuration OverrunMax = WindowSecondsMax.Seconds;

    /// <summary>The response time that is assumed to estimate the rate of a closed-loop workload.</summary>
    private static readonly SimDuration AssumedLatency = 10.Milliseconds;

    /// <summary>The shortest default watch of a permanent fault.</summary>
    public static SimDuration PermanentWatchMin => WindowSecondsMin.Seconds + RecoveryTime;

    /// <summary>The end of the measured period.</summary>
    public SimDuration End => Start + Window;

    /// <summary>
    /// The time for which a fault stays after the window, so that no measured request can wait for the repair.
    /// </summary>
    public SimDuration Overrun { get; init; }

    /// <summary>The time at which a fault is repaired, unless it is permanent.</summary>
    public SimDuration Repair => End + Overrun;

    /// <summary>Returns the period in which a recovery is looked for. The load ends with it.</summary>
    public (SimDuration Start, SimDuration End) RecoveryPeriodOf(SingleFault fault) =>
        fault.IsPermanent ? (Start, End + Recovery) : (Repair, Repair + Recovery);

    /// <summary>Returns the time from a fault for which the system is watched without a repair.</summary>
    public SimDuration WatchOf(SingleFault fault) => fault.IsPermanent ? Window + Recovery : Window;

    /// <summary>Returns the schedule with another value of <see cref="WatchOf"/>.</summary>
    public SurveySchedule Watching(SingleFault fault, SimDuration watch) =>
        this with
        {
            Window = fault.IsPermanent ? watch - Recovery : watch,
        };

    /// <summary>Returns the first start at or after a time that just precedes a round time.</summary>
    public static SimDuration JustBefore(SimDuration earliest) =>
        (RoundTime * (long)Math.Ceiling((earliest + Lead).TotalSeconds / RoundTime.TotalSeconds)) - Lead;

    /// <summary>Returns the time at which the warm-up is over and all workloads have started.</summary>
    public static SimDuration ReadyTimeOf(ScenarioCell cell) =>
        cell
            .Workloads.Where(workload => !workload.IsJob())
            .Select(workload => workload.Starts)
            .Append(cell.Options.Warmup)
            .Append(StartMin)
            .Max();

    /// <summary>Estimates the number of writes per second of all workloads that are not jobs.</summary>
    public static double WriteRateOf(ScenarioCell cell) =>
        cell
            .Workloads.Where(one => !one.IsJob())
            .Sum(one =>
                RateOf(cell, one)
                * (
                    one.Mix is { } mix
                        ? (mix.Write.Millionths + mix.Cas.Millionths + mix.Delete.Millionths) / 1e6
                        : UsualWriteFraction
                )
            );

    /// <summary>Chooses the times for a scenario, unless the command line sets them.</summary>
    public static SurveySchedule Of(ScenarioCell cell, SurveySettings settings)
    {
        bool isStateful =
            cell.Workloads.Count == 0
            || cell.Workloads.Any(workload => WorkloadReach.HasStore(cell, workload));
        SimDuration ready = ReadyTimeOf(cell);
        double writing = WriteRateOf(cell) is > 0 and var rate ? EarlierWritesWanted / rate : 0;
        SimDuration written = ((int)Math.Min(writing, WindowSecondsMax)).Seconds;
        SimDuration timeout = cell.Workloads.Select(workload => workload.Timeout).DefaultIfEmpty().Max();
        return new SurveySchedule(
            settings.Start ?? (isStateful ? JustBefore(new[] { ready, written }.Max()) : ready),
            settings.Window ?? WindowOf(cell),
            settings.Recovery ?? RecoveryTime
        )
        {
            Overrun = timeout < OverrunMax ? timeout : OverrunMax,
        };
    }

    /// <summary>Returns the number of requests that each workload should send in the window.</summary>
    public static int RequestsWantedIn(ScenarioCell cell) =>
        cell.Workloads.Any(workload => WorkloadReach.RequestsPage(cell, workload))
            ? PageRequestsWanted
            : RequestsWanted;

    /// <summary>Estimates the mean of a think time.</summary>
    public static double MeanNanosecondsOf(Distribution think, ulong seed)
    {
        RandomStream random = new(seed);
        return Enumerable.Range(0, ThinkSamples).Average(_ => (double)think.Draw(random));
    }

    private static SimDuration WindowOf(ScenarioCell cell)
    {
        double[] rates =
        [
            .. cell
                .Workloads.Where(workload => !workload.IsJob())
                .Select(workload => RateOf(cell, workload))
                .Where(rate => rate > 0),
        ];
        if (rates.Length == 0)
        {
            return WindowSecondsMin.Seconds;
        }

        // The margin covers the variation of random arrivals.
        double wanted = RequestsWantedIn(cell) * 1.08 / rates.Min();
        double affordable = WorkMax / cell.Components.Count / rates.Sum();
        double seconds = Math.Min(wanted, affordable);
        return ((int)Math.Ceiling(Math.Clamp(seconds, WindowSecondsMin, WindowSecondsMax) - 1e-6)).Seconds;
    }

    /// <summary>Estimates the number of requests per second of a workload that is not a job.</summary>
    public static double RateOf(ScenarioCell cell, WorkloadOptions workload)
    {
        if (workload.Think is not { } think)
        {
            return workload
                .Stages.Select(stage => stage.To)
                .Append(workload.Rate!.Value)
                .Average(rate => rate.PerSecond);
        }

        double meanNanoseconds = MeanNanosecondsOf(think, cell.Seed);
        int clients =
            workload.Clients.Count == 0
                ? cell.Options.Topology.Regions.Count
                : workload.Clients.Sum(one => one.Value);
        return clients / ((meanNanoseconds / 1e9) + AssumedLatency.TotalSeconds);
    }
}
