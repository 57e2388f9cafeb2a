using Simulation.Kernel.Time;
using Simulation.Reports.Capacity;

namespace Simulation.Experiments.Capacity;

/// <summary>Chooses the length of the runs, from the number of requests needed and the delays in the system.</summary>
/// <param name="writtenDuration">The duration of the scenario as written.</param>
/// <param name="smallestBudget">The smallest fraction of bad requests that must be detected.</param>
/// <param name="fixedLength">The measured time that the user chose, or null.</param>
internal sealed class RunLength(SimDuration writtenDuration, double smallestBudget, SimDuration? fixedLength)
{
    /// <summary>The number of requests in a run that is not near the limit.</summary>
    public const double QuickRequests = 2_000;

    private const double PreciseRequests = 10_000;
    private const double RequestsMax = 30_000;
    private const double BottleneckJobs = 5_000;
    private const double AllowedBadRequests = 20;
    private const double SecondsMin = 1.2;
    private const double FirstSecondsMin = 9;
    private const double ShortSeconds = 3;

    /// <summary>The factor by which a short run may have fewer requests.</summary>
    private const double ShortDivisor = 15;

    /// <summary>
    /// The number of events that limits a run at a low load, in which heartbeats and timers dominate.
    /// </summary>
    private const double EventsMax = 2_000_000;

    private double? _idleEventsPerSecond;

    /// <summary>Whether each load is measured for 3 s, unless long delays or few requests need more.</summary>
    public bool IsShort { get; init; }

    /// <summary>Records a run's events per simulated second, which is an upper bound for the idle system.</summary>
    public void Observe(double eventsPerSecond) =>
        _idleEventsPerSecond = Math.Min(_idleEventsPerSecond ?? eventsPerSecond, eventsPerSecond);

    /// <summary>Returns the time to let queues settle at a load, and the time to measure it.</summary>
    public (SimDuration Settling, SimDuration Measured) Of(Probe probe, LoadBracket bracket)
    {
        double? delay = bracket.Points.FirstOrDefault(point => point.IsSustained) is { } lowest
            ? DelayOf(lowest)
            : null;
        double requests = probe.IsPrecise ? RequestsNear(bracket.High ?? bracket.Low!) : QuickRequests;

        // No request fails if a consumer is overloaded, and a short run misses an overload of 5%.
        bool needsLength =
            probe.IsPrecise && bracket.High is { } high && QueueGrowth.GrowingBacklogs(high.Outcome).Any();
        return Of(probe.Rate, requests, delay, needsLength);
    }

    /// <summary>Returns the same times for the run that measures the errors at a light load.</summary>
    public (SimDuration Settling, SimDuration Measured) OfBaseline(double rate) =>
        Of(rate, PreciseRequests, delay: null);

    /// <summary>Returns the same times for a load that the user stated, given the result of a light load.</summary>
    public (SimDuration Settling, SimDuration Measured) OfStated(double rate, LoadPoint light) =>
        Of(rate, RequestsNear(light), DelayOf(light));

    private (SimDuration Settling, SimDuration Measured) Of(
        double rate,
        double requests,
        double? delay,
        bool needsLength = false
    )
    {
        double longest = Math.Max(
            writtenDuration.TotalSeconds,
            Math.Min(EventsMax / _idleEventsPerSecond ?? 0, 7 * 86_400)
        );
        double seconds = fixedLength?.TotalSeconds
            ?? (
                IsShort && !needsLength
                    ? Math.Max(
                        Math.Min(requests / ShortDivisor / rate, longest),
                        Math.Max(ShortSeconds, 4 * delay ?? 0)
                    )
                    : Math.Max(
                        Math.Min(requests / rate, longest),
                        Math.Max(SecondsMin, 4 * delay ?? FirstSecondsMin)
                    )
            );
        return (FromSeconds(Math.Max(seconds / 4, 1.5 * delay ?? 0)), FromSeconds(seconds));
    }

    /// <summary>
    /// Asks for more requests if the busiest resource gets only a part of them, or if an SLO is strict.
    /// </summary>
    private double RequestsNear(LoadPoint high)
    {
        double forBottleneck = high.Busiest.FirstOrDefault()
            is { Utilization: >= BottleneckFinder.Saturated, Jobs: > 0 } busiest
            ? BottleneckJobs * high.Requests / busiest.Jobs
            : 0;
        return Math.Clamp(
            Math.Max(forBottleneck, AllowedBadRequests / smallestBudget),
            PreciseRequests,
            RequestsMax
        );
    }

    /// <summary>
    /// Returns the seconds for which work stays in the system. Backlogs need about that long to adjust to a new load,
    /// and a shorter run would mistake the adjustment for overload.
    /// </summary>
    private static double DelayOf(LoadPoint point) =>
        point
            .Outcome.Backlogs.Where(backlog => backlog.Writes > 0)
            .Select(backlog => backlog.Level.Mean * point.Outcome.Length.TotalSeconds / backlog.Writes)
            .Append(point.P99?.TotalSeconds ?? 0)
            .Max();

    private static SimDuration FromSeconds(double seconds) => new((long)(seconds * 1e9));
}
