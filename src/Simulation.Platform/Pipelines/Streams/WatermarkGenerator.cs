using Simulation.Kernel.Time;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>Generates a partition's watermark, assuming bounded out-of-orderness.</summary>
/// <remarks>
/// Source: Akidau et al., "The Dataflow Model", VLDB 2015, section 2.3; Apache Flink documentation, "Builtin
/// Watermark Generators".
/// </remarks>
internal sealed class WatermarkGenerator(WatermarkOptions options)
{
    /// <summary>The value before any record has arrived.</summary>
    public const long Unknown = long.MinValue;

    private readonly bool _advancesPerRecord = options.Every == SimDuration.Zero;

    /// <summary>The highest event time so far.</summary>
    public long MaxEventTime { get; private set; } = Unknown;

    /// <summary>The event time before which no more records are expected.</summary>
    public long Watermark { get; private set; } = Unknown;

    /// <summary>Restores the state from a snapshot.</summary>
    public void Restore(long newest)
    {
        MaxEventTime = newest;
        Advance();
    }

    /// <summary>Observes a record's event time. Returns false if it is behind the watermark.</summary>
    public bool OnRecord(long time)
    {
        bool isInTime = time >= Watermark;
        if (time > MaxEventTime)
        {
            MaxEventTime = time;
            if (_advancesPerRecord)
            {
                Advance();
            }
        }

        return isInTime;
    }

    /// <summary>Advances the watermark, which never decreases.</summary>
    public void Advance()
    {
        if (MaxEventTime != Unknown)
        {
            Watermark = Math.Max(Watermark, MaxEventTime - options.Bound.Nanoseconds);
        }
    }
}
