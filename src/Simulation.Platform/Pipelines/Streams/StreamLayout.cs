using System.Globalization;
using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Messaging.Logs;
using Simulation.Platform.Metering;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>The resolved options of a stream.</summary>
internal sealed record StreamSetting
{
    public required SourceOptions Source { get; init; }

    public required int Parallelism { get; init; }

    public required SimDuration WorkPerRecord { get; init; }

    public required SimDuration? IdleAfter { get; init; }

    public required WatermarkOptions Watermark { get; init; }

    /// <summary>The window size, or null if there are no windows.</summary>
    public required SimDuration? Window { get; init; }

    public required SimDuration AllowedLateness { get; init; }

    public required BufferOptions Buffers { get; init; }

    public required CheckpointOptions Checkpoint { get; init; }

    public required Backoff? RestartBackoff { get; init; }

    public required SinkRule Sink { get; init; }

    public SimDuration TransactionTimeout { get; init; }

    public required PlantedStreamBug PlantedBug { get; init; }
}

/// <summary>The configuration and bookkeeping shared by all processes of a stream.</summary>
internal sealed class StreamLayout
{
    private readonly RandomStream _recordRandom;
    private readonly QuietTimes[] _quietTimes;
    private readonly Dictionary<int, int[]> _sessionsByProcess = [];

    /// <summary>Creates the layout before any process is deployed.</summary>
    public StreamLayout(World world, string name, StreamSetting setting, Component? store, LogLayout? broker)
    {
        World = world;
        Name = name;
        Setting = setting;
        Store = store;
        Meters = new StreamMeters(new MeterList(world.Metrics, name));
        Broker = broker;
        PartitionCount = broker?.PartitionCount ?? setting.Source.Partitions;
        SettledTracker = broker is null ? null : new SettledRecords(setting, PartitionCount);
        Audit = new StreamAudit(Meters, setting, PartitionCount);
        _recordRandom = world.Random.Split("records/" + name);
        _quietTimes = [.. Enumerable.Range(0, PartitionCount).Select(_ => new QuietTimes())];
    }

    public World World { get; }

    public StreamMechanisms Mechanisms => field ??= new(World, Name, Setting);

    public string Name { get; }

    public StreamSetting Setting { get; }

    /// <summary>The store for snapshots, or null if checkpoints are off.</summary>
    public Component? Store { get; }

    /// <summary>The store that results are written to, or null if the sink holds them.</summary>
    public Component? ResultStore { get; init; }

    /// <summary>
    /// The records reflected in the result store, each with its window and key. This is simulator
    /// bookkeeping.
    /// </summary>
    public HashSet<(long Window, long Key, Value Name)> StoredRecordIds { get; } = [];

    /// <summary>The broker log that the stream reads, or null for the built-in source.</summary>
    public LogLayout? Broker { get; }

    public StreamMeters Meters { get; }

    public StreamAudit Audit { get; }

    /// <summary>The tracker of settled broker records, or null for the built-in source.</summary>
    public SettledRecords? SettledTracker { get; }

    /// <summary>Whether the job has failed for good. Flink's store of job results outlives a master.</summary>
    public bool HasEnded { get; set; }

    public int PartitionCount { get; }

    /// <summary>The number of sink log entries that the audit has counted.</summary>
    public long AuditedSinkEntries { get; set; }

    /// <summary>The workers by index. The list is complete once all are deployed.</summary>
    public List<ProcessRef> Workers { get; } = [];

    public ProcessRef Master { get; set; } = null!;

    public ProcessRef Sink { get; set; } = null!;

    /// <summary>Creates a reader for a partition of the built-in source.</summary>
    public GeneratedLog CreateLog(int partition) =>
        new(Setting.Source, partition, _recordRandom, _quietTimes[partition]);

    /// <summary>Returns the store key of a worker's snapshot in a checkpoint.</summary>
    public string KeyOf(CheckpointId checkpoint, int worker) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{Name}/{checkpoint.Attempt}.{checkpoint.Number}/{worker}"
        );

    /// <summary>Returns the store key of a result.</summary>
    public string KeyOf(in WindowResult result) =>
        string.Create(CultureInfo.InvariantCulture, $"{Name}/results/{result.Window}/{result.Key}");

    /// <summary>Returns a process's client ids for a store. They are the same in every incarnation.</summary>
    public int[] SessionsOf(ProcessRef process, int count) =>
        _sessionsByProcess[process.Index] = _sessionsByProcess.GetValueOrDefault(process.Index)
            ?? [.. Enumerable.Range(0, count).Select(_ => CallIdAllocator.Of(World).Next())];

    /// <summary>Returns the quiet periods of a partition of the built-in source.</summary>
    public QuietTimes QuietTimesOf(int partition) => _quietTimes[partition];
}
