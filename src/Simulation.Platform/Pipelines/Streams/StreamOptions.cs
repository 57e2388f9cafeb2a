using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>A stream's processing guarantee across failures.</summary>
internal enum DeliveryGuarantee
{
    /// <summary>Each record affects the state exactly once. Barriers are aligned.</summary>
    ExactlyOnce,

    /// <summary>No record is lost, but some may be counted twice. Barriers are not aligned.</summary>
    AtLeastOnce,
}

/// <summary>How a sink handles results that are replayed after a failure.</summary>
internal enum SinkRule
{
    /// <summary>Publishes results only when the next checkpoint completes.</summary>
    Transactional,

    /// <summary>Publishes results immediately, and deduplicates them by window and key.</summary>
    Idempotent,

    /// <summary>Publishes results immediately, including duplicates.</summary>
    Plain,
}

/// <summary>A bug planted in a stream, to show that a checker detects it.</summary>
internal enum PlantedStreamBug
{
    /// <summary>No planted bug.</summary>
    None,

    /// <summary>The sink commits a transaction as soon as it is prepared.</summary>
    CommitBeforeCheckpoint,

    /// <summary>A partition with no recent records is left out of the watermark.</summary>
    ForgetQuietPartitions,
}

/// <summary>
/// The options of a stream's built-in source, a synthetic log that can be replayed from any position.
/// </summary>
internal sealed record SourceOptions
{
    [Option("The mean record rate over all partitions. Arrivals are a Poisson process.", Max = "50000000/s")]
    public Rate Rate { get; init; } = new(1_000, 1.Seconds);

    [Option("The number of partitions in the log.", Min = "1", Max = "1000")]
    public int Partitions { get; init; } = 4;

    [Option("The delay from a record's event time until it is appended to the log.")]
    public Distribution Delay { get; init; } = Distribution.Constant(0);

    [Option("The number of distinct record keys.", Min = "1", Max = "100000000")]
    public int Keys { get; init; } = 100;

    [Option("The fraction of records that go to one hot key, in addition to its even portion.", Max = "100%")]
    public Ratio Hot { get; init; } = Ratio.Zero;
}

/// <summary>The options for generating watermarks.</summary>
internal sealed record WatermarkOptions
{
    [Option("The maximum out-of-orderness: how far the watermark trails a partition's highest event time.")]
    public SimDuration Bound { get; init; } = 5.Seconds;

    [Option(
        "The interval at which the watermark advances. With 0s, it advances with each record.",
        Min = "1ms",
        AllowsZero = true
    )]
    public SimDuration Every { get; init; } = 200.Milliseconds;
}

/// <summary>The options of event-time windows.</summary>
internal sealed record WindowOptions
{
    [Option("The size of the tumbling event-time windows.", Min = "1ms")]
    public required SimDuration Tumbling { get; init; }
}

/// <summary>The options of the network buffers between operators.</summary>
/// <remarks>Source: Apache Flink documentation, "Network Buffer Tuning".</remarks>
internal sealed record BufferOptions
{
    [Option(
        "The number of exclusive buffers per channel. Each holds up to 1,024 records.",
        Min = "1",
        Max = "10000"
    )]
    public int PerChannel { get; init; } = 2;

    [Option(
        "The number of floating buffers that an operator's input channels share.",
        Min = "0",
        Max = "10000"
    )]
    public int Floating { get; init; } = 8;
}

/// <summary>The checkpoint options of a stream.</summary>
internal sealed record CheckpointOptions : IValidatedOptions
{
    [Option("The kv-store that holds the snapshots.", Names = NameKind.Component)]
    public string? Into { get; init; }

    [Option(
        "The interval between checkpoints. If off, a failure ends the job, unless 'restart' is set.",
        Min = "1ms"
    )]
    public SimDuration? Every { get; init; }

    [Option("The time after which an incomplete checkpoint is aborted.", Min = "1ms")]
    public SimDuration Timeout { get; init; } = 10.Minutes;

    [Option(
        "The number of consecutive checkpoints that may time out. The next one restarts the job.",
        Min = "0"
    )]
    public int TolerableFailures { get; init; }

    [Option("The minimum time from the end of one checkpoint to the start of the next.")]
    public SimDuration MinPause { get; init; }

    [Option(
        "The checkpointing mode. exactly-once: an operator aligns the barriers of all its inputs. "
            + "at-least-once: it does not wait for alignment, so some records are counted twice after a "
            + "failure."
    )]
    public DeliveryGuarantee Mode { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Every is not null && Into is null)
        {
            yield return ("every", "checkpoints need storage: name a kv-store in 'into'");
        }

        if (Every is null && Into is not null)
        {
            yield return ("into", "'into' has no effect without checkpoints: set 'every'");
        }

        if (Every is null && TolerableFailures > 0)
        {
            yield return (
                "tolerable-failures",
                "'tolerable-failures' has no effect without checkpoints: set 'every'"
            );
        }
    }
}
