using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Services.Scaling;

/// <summary>
/// Recommends resource requests from past usage, as the Kubernetes Vertical Pod Autoscaler does. Use one
/// instance per deployment, and one <see cref="ReplicaUsage"/> from <see cref="TrackReplica"/> per replica. The
/// defaults assume one sample per minute. <see cref="Recommend"/> may be called at any time.
/// </summary>
/// <param name="goal">The percentile, margin and half-life.</param>
/// <remarks>Source: Kubernetes, vertical pod autoscaler, recommender/logic and recommender/model.</remarks>
internal sealed class RequestRecommender(RequestGoal goal)
{
    private const int SamplesPerDay = 1_440;
    private const long MinCpu = 25;
    private const long MinMemory = 250L * 1_024 * 1_024;

    private static readonly Ratio LowerPercentile = new(500_000);
    private static readonly Ratio UpperPercentile = new(950_000);

    private readonly UsageHistogram _cpuHistogram = new(firstWidth: 10, highest: 1_000_000, goal.HalfLife);
    private readonly UsageHistogram _memoryHistogram = new(
        firstWidth: 10_000_000,
        highest: 1_000_000_000_000,
        goal.HalfLife
    );
    private SimTime? _firstSampleAt;
    private SimTime _lastSampleAt;
    private long _sampleCount;

    /// <summary>Starts tracking the usage of another replica.</summary>
    public ReplicaUsage TrackReplica() => new(this);

    /// <summary>Returns the recommended requests per replica, or null before the first CPU sample.</summary>
    public Recommendation? Recommend() =>
        _firstSampleAt is null
            ? null
            : new Recommendation(RangeOf(_cpuHistogram, MinCpu), RangeOf(_memoryHistogram, MinMemory));

    /// <summary>Adds a CPU sample. All samples have the same weight before decay.</summary>
    internal void AddCpuSample(SimTime from, long used)
    {
        _cpuHistogram.Add(used, 1, from);
        _firstSampleAt = _firstSampleAt is { } first && first < from ? first : from;
        _lastSampleAt = _lastSampleAt > from ? _lastSampleAt : from;
        _sampleCount++;
    }

    /// <summary>
    /// Adds a replica's daily memory peak, replacing an earlier and lower peak of the same day if one is
    /// given.
    /// </summary>
    internal void AddMemoryPeak(SimTime dayEnd, long peak, long? replaced)
    {
        if (replaced is { } old)
        {
            _memoryHistogram.Remove(old, 1, dayEnd);
        }

        _memoryHistogram.Add(peak, 1, dayEnd);
    }

    /// <summary>
    /// Returns the recommended range. It is wide while there is little history, to avoid premature evictions.
    /// </summary>
    private RequestRange RangeOf(UsageHistogram histogram, long minimum)
    {
        Int128 dayNanoseconds = 1_440.Minutes.Nanoseconds;
        // The history length in millionths of a day, limited by the sample count at one sample per minute.
        Int128 watched =
            (_lastSampleAt - _firstSampleAt!.Value).Nanoseconds * (Int128)1_000_000 / dayNanoseconds;
        var confidence = (long)Int128.Min(watched, (Int128)_sampleCount * 1_000_000 / SamplesPerDay);
        long lower = WithMargin(histogram.Percentile(LowerPercentile));
        long upper = WithMargin(histogram.Percentile(UpperPercentile));
        return new RequestRange(
            Math.Max(minimum, WithMargin(histogram.Percentile(goal.Percentile))),
            // Scale the lower bound by (1 + 0.001 / days) to the power of -2.
            Math.Max(
                minimum,
                (long)(
                    (Int128)lower
                    * confidence
                    * confidence
                    / ((Int128)(confidence + 1_000) * (confidence + 1_000))
                )
            ),
            // Scale the upper bound by 1 + 1 / days.
            confidence == 0
                ? long.MaxValue
                : Math.Max(minimum, upper + (long)((Int128)upper * 1_000_000 / confidence))
        );
    }

    private long WithMargin(long used) =>
        used + (long)((Int128)used * goal.Margin.Millionths / Ratio.One.Millionths);
}

/// <summary>Feeds one replica's usage into its deployment's recommendation.</summary>
internal sealed class ReplicaUsage(RequestRecommender recommender)
{
    private const long MinOomIncrease = 100L * 1_024 * 1_024;
    private static readonly SimDuration Day = 1_440.Minutes;

    private SimTime? _dayEnd;
    private long _memoryPeak;
    private long _maxMemoryUsed;

    /// <summary>Records a sample of mean CPU usage and current memory usage.</summary>
    /// <param name="from">The start of the sample.</param>
    /// <param name="processor">The CPU usage in millicores.</param>
    /// <param name="memory">The memory usage in bytes.</param>
    public void Sample(SimTime from, long processor, long memory)
    {
        recommender.AddCpuSample(from, processor);
        RecordMemory(from, memory);
        _maxMemoryUsed = Math.Max(_maxMemoryUsed, memory);
    }

    /// <summary>
    /// Records an out-of-memory kill as a peak that is 20% higher, and at least 100 MiB higher.
    /// </summary>
    /// <param name="at">The time of the kill.</param>
    /// <param name="requested">The memory request in bytes.</param>
    public void RecordOutOfMemory(SimTime at, long requested)
    {
        long used = Math.Max(requested, _maxMemoryUsed);
        RecordMemory(at, Math.Max(used + MinOomIncrease, used + used / 5));
    }

    private void RecordMemory(SimTime at, long memory)
    {
        _dayEnd ??= at;
        if (at >= _dayEnd)
        {
            _dayEnd += Day * ((at - _dayEnd.Value).Nanoseconds / Day.Nanoseconds + 1);
            _maxMemoryUsed = 0;
            _memoryPeak = memory;
            recommender.AddMemoryPeak(_dayEnd.Value, memory, replaced: null);
        }
        else if (memory > _memoryPeak)
        {
            recommender.AddMemoryPeak(_dayEnd.Value, memory, replaced: _memoryPeak);
            _memoryPeak = memory;
        }
    }
}

/// <summary>The settings of a vertical autoscaler.</summary>
/// <param name="Percentile">The usage percentile to recommend.</param>
/// <param name="Margin">The safety margin added to it.</param>
/// <param name="HalfLife">The time in which a sample loses half its weight.</param>
internal sealed record RequestGoal(Ratio Percentile, Ratio Margin, SimDuration HalfLife)
{
    /// <summary>The defaults of the Vertical Pod Autoscaler.</summary>
    public static RequestGoal Default { get; } = new(new Ratio(900_000), new Ratio(150_000), 1_440.Minutes);
}

/// <summary>The recommended requests per replica.</summary>
/// <param name="Processor">The CPU range in millicores.</param>
/// <param name="Memory">The memory range in bytes.</param>
internal sealed record Recommendation(RequestRange Processor, RequestRange Memory);

/// <summary>
/// The recommended request for one resource, and the bounds within which no update is needed.
/// </summary>
internal readonly record struct RequestRange(long Target, long Lower, long Upper);
