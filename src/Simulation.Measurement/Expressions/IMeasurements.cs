using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Measurement.Expressions;

/// <summary>A time window of a run. The end is exclusive.</summary>
internal readonly record struct Window(SimTime Start, SimTime End)
{
    /// <summary>The window's duration.</summary>
    public SimDuration Length => End - Start;

    /// <summary>The id of the fault that <c>during:</c> names; null if the window is defined in another way.</summary>
    internal string? Fault { get; init; }

    /// <summary>Whether the scenario chose the end, so that the end of the run does not cut anything off.</summary>
    internal bool HasFixedEnd { get; init; }

    /// <summary>The periods in which a repeated <see cref="Fault"/> was active, in order. Null without gaps.</summary>
    internal IReadOnlyList<Window>? Repetitions { get; init; }

    /// <summary>The window without the gaps between its <see cref="Repetitions"/>.</summary>
    internal IReadOnlyList<Window> Parts => Repetitions ?? [this];

    /// <summary>The start and end of each of the <see cref="Parts"/>.</summary>
    internal (SimTime Start, SimTime End)[] Periods =>
        Repetitions is null ? [(Start, End)] : [.. Repetitions.Select(part => (part.Start, part.End))];

    /// <summary>The total duration of the <see cref="Parts"/>.</summary>
    internal SimDuration ActiveLength => new(Parts.Sum(part => part.Length.Nanoseconds));

    /// <summary>Returns whether a time is in one of the <see cref="Parts"/>.</summary>
    internal bool Contains(SimTime time)
    {
        bool isInside = Start <= time && time < End;
        if (!isInside || Repetitions is not { } parts)
        {
            return isInside;
        }

        (int low, int high) = (0, parts.Count - 1);
        while (low < high)
        {
            int middle = (low + high) / 2;
            (low, high) = parts[middle].End <= time ? (middle + 1, high) : (low, middle);
        }

        return parts[low].Contains(time);
    }

    /// <summary>Returns this window without the pauses between the activations of a repeated fault.</summary>
    internal Window WhileActive(FaultOutcome fault) =>
        this with
        {
            Fault = fault.Id,
            Repetitions =
                fault.Activations.Count > 1 && Overlaps(fault.Activations).ToArray() is [_, ..] parts
                    ? parts
                    : null,
        };

    /// <summary>Returns the non-empty overlaps of some periods with this window. A null end is never.</summary>
    internal IEnumerable<Window> Overlaps(IEnumerable<(SimTime Start, SimTime? End)> periods)
    {
        (SimTime start, SimTime end) = (Start, End);
        return periods
            .Select(period => new Window(period.Start.NotBefore(start), (period.End ?? end).NotAfter(end)))
            .Where(part => part.Start < part.End);
    }
}

/// <summary>The measurements of a run, against which expectations are evaluated.</summary>
internal interface IMeasurements
{
    /// <summary>The stop condition that ended the run early, or null if the run completed.</summary>
    string? StoppedBecause { get; }

    /// <summary>Returns a metric's measurement in a window.</summary>
    /// <param name="metric">The metric's canonical name.</param>
    /// <param name="filters">The filters, sorted by key.</param>
    /// <returns>The measurement; null when nothing was measured.</returns>
    MetricReading? Measure(string metric, IReadOnlyList<(string Key, string Value)> filters, Window window);

    /// <summary>Returns whether a workload's history satisfies a model, or null if it was not checked.</summary>
    ModelOutcome? VerdictOf(string workload, string model);

    /// <summary>Returns the time from the start of a window until all replicas converged.</summary>
    Convergence ConvergedAfter(Window window);

    /// <summary>When an alert first fired in a window; null when it did not.</summary>
    SimTime? FirstFired(string alert, Window window);

    /// <summary>Returns how often an event occurred in a window, or null if events were not recorded.</summary>
    int? HappeningCount(string name, Window window);
}

/// <summary>The measured data of one metric.</summary>
internal closed record MetricReading
{
    private MetricReading() { }

    /// <summary>Unordered samples, in nanoseconds, bytes or plain numbers.</summary>
    public sealed record Samples(IReadOnlyList<long> Values) : MetricReading
    {
        /// <summary>Whether the values are known to be in ascending order.</summary>
        internal bool AreSorted { get; init; }
    }

    /// <summary>A count of events or bytes.</summary>
    public sealed record Total(long Value) : MetricReading;

    /// <summary>A ratio. A denominator of zero means that there is no data.</summary>
    public sealed record Share(long Part, long Whole) : MetricReading;

    /// <summary>A gauge, which is a value that rises and falls over time.</summary>
    /// <param name="Highest">The maximum in each interval of the window.</param>
    /// <param name="Area">The integral of the gauge over the window, in value times nanoseconds.</param>
    public sealed record Levels(IReadOnlyList<long> Highest, Int128 Area) : MetricReading;

    /// <summary>A simulated duration.</summary>
    public sealed record Length(SimDuration Value) : MetricReading;

    /// <summary>A duration that had not ended when the run finished.</summary>
    public sealed record Endless : MetricReading
    {
        /// <summary>How long it was observed. Null if a longer run would not observe it for longer.</summary>
        internal SimDuration? Observed { get; init; }

        /// <summary>Whether its cause is permanent, and the run shows no sign of a recovery.</summary>
        internal bool IsExpectedToLast { get; init; }

        /// <summary>Returns whether the other duration had not ended either.</summary>
        public bool Equals(Endless? other) => other is not null;

        /// <inheritdoc/>
        public override int GetHashCode() => 0;
    }

    /// <summary>A metric that could not be measured in this run.</summary>
    /// <param name="Because">A sentence that gives the reason.</param>
    public sealed record Untold(string Because) : MetricReading;

    /// <summary>A lower bound of a total or a duration.</summary>
    /// <param name="Known">The lower bound.</param>
    /// <param name="Because">A sentence that explains why the true value may be larger.</param>
    public sealed record AtLeast(MetricReading Known, string Because) : MetricReading;
}

/// <summary>Whether and when the replicas converged.</summary>
internal closed record Convergence
{
    private Convergence() { }

    /// <summary>The replicas converged this long after the start of the window.</summary>
    public sealed record After(SimDuration Delay) : Convergence
    {
        /// <summary>
        /// How long a replica had been stuck at the end of the window: it differed from another replica and applied
        /// nothing for that key.
        /// </summary>
        internal SimDuration StuckFor { get; init; }

        /// <summary>How long replicas had differed at the end, since the last heal or a lasting fault.</summary>
        internal SimDuration OpenFor { get; init; }

        /// <summary>The longest difference that began and ended after the last change of the faults.</summary>
        internal SimDuration UsualLag { get; init; }
    }

    /// <summary>The replicas still differed at the end of the window.</summary>
    public sealed record Never : Convergence;

    /// <summary>The replicas were not compared.</summary>
    public sealed record Unmeasured : Convergence
    {
        /// <summary>A sentence that gives the reason.</summary>
        public string Because { get; init; } = "The replicas were not compared.";
    }
}
