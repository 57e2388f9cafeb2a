using Simulation.Components.Services;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;

namespace Simulation.KnownAnswers.Queueing;

/// <summary>
/// Runs a single work station under Poisson arrivals and measures it in consecutive windows. The first window
/// is discarded as warm-up.
/// </summary>
internal sealed record StationTrial
{
    /// <summary>The number of windows, enough for their mean to be approximately normal.</summary>
    public const int WindowCount = 50;

    private const string Name = "station";

    /// <summary>The number of jobs that are served concurrently.</summary>
    public int Workers { get; init; } = 1;

    /// <summary>The arrival rate divided by the total service rate.</summary>
    public required double Load { get; init; }

    /// <summary>The maximum number of waiting jobs, or null for no limit.</summary>
    public int? QueueLimit { get; init; }

    /// <summary>The approximate number of jobs over all windows.</summary>
    public required int JobCount { get; init; }

    public required ulong Seed { get; init; }

    /// <summary>The service time in nanoseconds. Results are in multiples of its mean.</summary>
    public Distribution ServiceTime { get; init; } = new Exponential(ServiceMean.Nanoseconds);

    /// <summary>The mean of <see cref="ServiceTime"/>.</summary>
    public static SimDuration ServiceMean { get; } = 10.Milliseconds;

    /// <summary>The window duration, a multiple of the metric bucket width.</summary>
    private SimDuration WindowLength =>
        100.Milliseconds
        * (1 + (long)(JobCount / (Workers * Load) * ServiceMean.TotalSeconds * 10 / WindowCount));

    /// <summary>
    /// Returns this trial for attempt 1, and one with a new seed and twice the jobs for attempt 2.
    /// </summary>
    public StationTrial ForAttempt(int attempt) =>
        attempt == 1 ? this : this with { Seed = Seed + 1_000, JobCount = JobCount * 2 };

    public IReadOnlyList<StationWindow> Run()
    {
        using World world = Simulator.Current.CreateWorld(Seed);
        Node node = world.Topology.AddNode("n1", new Place("", "lab", ""));
        var options = new StationOptions
        {
            Workers = Workers,
            ServiceTime = ServiceTime,
            Queue = new QueueOptions { Limit = QueueLimit },
        };
        var gap = new Exponential((long)(ServiceMean.Nanoseconds / (Workers * Load)));
        world.Deploy(node, "station@n1", () => new StationLoad(Name, gap, options));

        world.RunUntil(SimTime.Zero + WindowLength * (WindowCount + 1));

        return [.. Enumerable.Range(1, WindowCount).Select(window => ReadWindow(world.Metrics, window))];
    }

    private StationWindow ReadWindow(MetricRegistry metrics, int window)
    {
        SimTime start = SimTime.Zero + WindowLength * window;
        SimTime end = start + WindowLength;
        return new StationWindow
        {
            ResponseTimes = ToServiceTimeUnits(metrics.Samples(Name, "stay").In(start, end)),
            Waits = ToServiceTimeUnits(metrics.Samples(Name, "wait").In(start, end)),
            AdmittedCount = metrics.Counts(Name, "arrivals").SumIn(start, end),
            RejectedCount = metrics.Counts(Name, "rejected").SumIn(start, end),
        };
    }

    private static double[] ToServiceTimeUnits(IEnumerable<long> nanoseconds) =>
        [.. nanoseconds.Select(length => (double)length / ServiceMean.Nanoseconds)];
}

/// <summary>A station's measurements in one window. Times are in mean service times.</summary>
internal sealed record StationWindow
{
    /// <summary>The response time (wait plus service) of each completed job.</summary>
    public required IReadOnlyList<double> ResponseTimes { get; init; }

    /// <summary>The waiting time of each job that started service.</summary>
    public required IReadOnlyList<double> Waits { get; init; }

    /// <summary>The number of accepted jobs.</summary>
    public required long AdmittedCount { get; init; }

    /// <summary>The number of rejected jobs.</summary>
    public required long RejectedCount { get; init; }

    /// <summary>The fraction of arrivals that were rejected.</summary>
    public double LossRatio => (double)RejectedCount / (RejectedCount + AdmittedCount);
}
