using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;
using Simulation.Platform.Pipelines.Dags;
using Simulation.Platform.Pipelines.Streams;

namespace Simulation.Platform.Pipelines;

/// <summary>The options of a <c>pipeline</c> component.</summary>
/// <remarks>
/// Source of names and defaults: Apache Flink 2 documentation, "Timely Stream Processing", "Checkpointing".
/// </remarks>
internal sealed record PipelineOptions : IValidatedOptions
{
    private const int DefaultParallelism = 4;

    private static readonly WindowOptions DefaultWindow = new() { Tumbling = 1.Minutes };

    [Option("The kind of pipeline: stream reads a log continuously, and dag runs steps with dependencies.")]
    public PipelineMode Mode { get; init; }

    [Option(
        "The steps of a DAG pipeline, by name. For example, {train: "
            + "{takes: 8h, workers: 4, after: [prepare]}}. Each node runs one step at a time."
    )]
    public IReadOnlyList<KeyValuePair<string, StepOptions>> Steps { get; init; } = [];

    [Option(
        "The cluster that runs a DAG pipeline's steps as pods. If off, steps run directly on the nodes "
            + "in 'runs-on'.",
        Names = NameKind.Component
    )]
    public string? Cluster { get; init; }

    [Option(
        "When a DAG pipeline runs. start: once, at the start. drift: whenever the registry in a step's "
            + "'model' requests retraining. With drift, a failed run is resumed after an hour."
    )]
    public PipelineTrigger Trigger { get; init; }

    [Option(
        "The nodes that run workers, assigned round-robin.",
        Default = "all nodes",
        Names = NameKind.Place
    )]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    [Option(
        "The node of the master, which coordinates checkpoints and restarts.",
        Default = "the first worker node, or the cluster's first control plane node",
        Names = NameKind.Place
    )]
    public string? MasterOn { get; init; }

    [Option(
        "The message broker, in log mode, that the stream reads. If off, the stream reads its built-in "
            + "'source'.",
        Names = NameKind.Component
    )]
    public string? Of { get; init; }

    [Option("The built-in source log, which a stream reads if 'of' is not set.", Default = "{}")]
    public SourceOptions? Source { get; init; }

    [Option(
        "The stream's parallelism. Each worker reads some of the partitions and counts some of the keys.",
        Default = "4",
        Min = "1",
        Max = "1000"
    )]
    public int? Parallel { get; init; }

    [Option("The stream's processing time per record.", Default = "1us")]
    public SimDuration? Work { get; init; }

    [Option("How the stream generates watermarks, which mark the progress of event time.", Default = "{}")]
    public WatermarkOptions? Watermark { get; init; }

    [Option(
        "The time without records after which a partition is idle and no longer holds back the "
            + "watermark. If off, partitions never become idle.",
        Min = "1ms"
    )]
    public SimDuration? IdleAfter { get; init; }

    [Option(
        "The event-time windows in which records are counted by key. If off, each record is its own "
            + "result."
    )]
    public WindowOptions? Window { get; init; } = DefaultWindow;

    [Option(
        "How long after its end a window still accepts late records and emits updated results.",
        Default = "0s"
    )]
    public SimDuration? AllowedLateness { get; init; }

    [Option(
        "The network buffers between stream workers, which determine when backpressure starts.",
        Default = "{}"
    )]
    public BufferOptions? Buffers { get; init; }

    [Option("The checkpoints from which a stream restarts after a failure.", Default = "{}")]
    public CheckpointOptions? Checkpoint { get; init; }

    [Option(
        "The backoff before a stream restarts after a failure.",
        Default = "exponential(1s, max=1m) with 'checkpoint.every', and otherwise no restart, as in Flink"
    )]
    public Backoff? Restart { get; init; }

    [Option(
        "How the sink publishes results. transactional: when the next checkpoint completes. idempotent: "
            + "immediately, with deduplication. plain: immediately, including duplicates.",
        Default = "idempotent"
    )]
    public SinkRule? Sink { get; init; }

    [Option(
        "The time from a sink transaction's first result until the sink aborts it. If its checkpoint is complete "
            + "by then, as during a long recovery, its results are lost. Requires 'sink: transactional'.",
        Min = "1ms",
        Default = "1h"
    )]
    public SimDuration? TransactionTimeout { get; init; }

    [Option(
        "The kv-store that the sink writes results to, as NAME/results/WINDOW/KEY. A result is visible "
            + "once the store acknowledges it. If off, the sink holds the results itself.",
        Names = NameKind.Component
    )]
    public string? Into { get; init; }

    [Option("The node that runs the sink.", Default = "the last node in 'runs-on'", Names = NameKind.Place)]
    public string? SinkOn { get; init; }

    [Option(
        "A bug to plant for testing checkers: none, commit-before-checkpoint or forget-quiet-partitions.",
        Default = "none"
    )]
    public PlantedStreamBug? Planted { get; init; }

    /// <summary>The registry that a step registers a version in, or null.</summary>
    internal string? Model => Steps.Select(step => step.Value.Model).OfType<string>().FirstOrDefault();

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate() =>
        Mode == PipelineMode.Stream ? StreamErrors() : StepErrors().Concat(ReferenceErrors());

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Doubts()
    {
        if (Source is { } source && Parallel is { } workers && source.Partitions < workers)
        {
            yield return (
                "parallel",
                $"the source has only {source.Partitions} partitions, so some of the {workers} workers "
                    + "read nothing"
            );
        }

        if (Sink == SinkRule.Transactional && Checkpoint?.Every >= ToStreamSetting().TransactionTimeout)
        {
            yield return (
                "checkpoint",
                "sink transactions time out before the next checkpoint, which restarts the job: increase "
                    + "'transaction-timeout'"
            );
        }
    }

    /// <summary>Returns the stream options with their defaults applied.</summary>
    internal StreamSetting ToStreamSetting() =>
        new()
        {
            Source = Source ?? new SourceOptions(),
            Parallelism = Parallel ?? DefaultParallelism,
            WorkPerRecord = Work ?? 1.Microseconds,
            IdleAfter = IdleAfter,
            Watermark = Watermark ?? new WatermarkOptions(),
            Window = Window?.Tumbling,
            AllowedLateness = AllowedLateness ?? SimDuration.Zero,
            Buffers = Buffers ?? new BufferOptions(),
            Checkpoint = Checkpoint ?? new CheckpointOptions(),
            RestartBackoff = Restart
                ?? (
                    Checkpoint?.Every is null
                        ? null
                        : new Backoff(1.Seconds, BackoffGrowth.Exponential, 1.Minutes)
                ),
            Sink = Sink ?? SinkRule.Idempotent,
            TransactionTimeout = TransactionTimeout ?? 60.Minutes,
            PlantedBug = Planted ?? PlantedStreamBug.None,
        };

    private IEnumerable<(string Key, string Message)> StreamErrors()
    {
        if (Steps.Count > 0)
        {
            yield return ("steps", "'steps' requires 'mode: dag'");
        }

        if (Cluster is not null || Trigger != PipelineTrigger.Start)
        {
            yield return ("mode", "'cluster' and 'trigger' require 'mode: dag'");
        }

        if (Into is not null && Sink == SinkRule.Plain)
        {
            yield return (
                "sink",
                $"'{Into}' deduplicates results by key, so 'sink' must be idempotent or transactional"
            );
        }

        if (Of is not null && Source is not null)
        {
            yield return (
                "source",
                $"the pipeline already reads the log of '{Of}': remove either 'of' or 'source'"
            );
        }

        StreamSetting stream = ToStreamSetting();
        if (stream is { Sink: SinkRule.Transactional, Checkpoint.Every: null })
        {
            yield return (
                "sink",
                "a transactional sink commits on checkpoints, but checkpoints are off: set 'checkpoint: "
                    + "{every: 10s, into: ...}'"
            );
        }

        if (
            stream is
            { Sink: SinkRule.Plain, Checkpoint: { Every: not null, Mode: DeliveryGuarantee.ExactlyOnce } }
        )
        {
            yield return (
                "sink",
                "a plain sink cannot undo or deduplicate replayed results, so it is not exactly-once: "
                    + "set 'checkpoint: {mode: at-least-once}', or use another sink"
            );
        }

        if (TransactionTimeout is not null && Sink != SinkRule.Transactional)
        {
            yield return ("transaction-timeout", "'transaction-timeout' requires 'sink: transactional'");
        }

        if (Window is null && stream.AllowedLateness > SimDuration.Zero)
        {
            yield return ("allowed-lateness", "'allowed-lateness' requires a 'window'");
        }
    }

    private IEnumerable<(string Key, string Message)> StepErrors()
    {
        (string Key, bool IsSaid)[] streamKeys =
        [
            ("of", Of is not null),
            ("source", Source is not null),
            ("parallel", Parallel is not null),
            ("work", Work is not null),
            ("watermark", Watermark is not null),
            ("idle-after", IdleAfter is not null),
            ("window", !ReferenceEquals(Window, DefaultWindow)),
            ("allowed-lateness", AllowedLateness is not null),
            ("buffers", Buffers is not null),
            ("checkpoint", Checkpoint is not null),
            ("restart", Restart is not null),
            ("sink", Sink is not null),
            ("transaction-timeout", TransactionTimeout is not null),
            ("into", Into is not null),
            ("sink-on", SinkOn is not null),
            ("planted", Planted is not null),
        ];
        foreach ((string key, _) in streamKeys.Where(one => one.IsSaid))
        {
            yield return (key, $"'{key}' requires 'mode: stream'");
        }

        if (Steps.Count == 0)
        {
            yield return ("mode", "'mode: dag' requires 'steps'");
        }

        HashSet<string> names = [.. Steps.Select(step => step.Key)];
        foreach ((string name, StepOptions step) in Steps)
        {
            foreach (string before in step.After.Where(before => !names.Contains(before)))
            {
                yield return ("steps", $"'{name}' depends on the unknown step '{before}'");
            }
        }

        if (FindCycle(Steps) is { } cycle)
        {
            yield return ("steps", $"the dependencies of {cycle} form a cycle, so none of them can start");
        }
    }

    /// <summary>Returns the errors in the steps' references to a cluster and a registry.</summary>
    private IEnumerable<(string Key, string Message)> ReferenceErrors()
    {
        if (Cluster is not null && RunsOn.Count > 0)
        {
            yield return ("runs-on", $"the scheduler of '{Cluster}' places the pods: remove 'runs-on'");
        }

        foreach ((string name, StepOptions step) in Cluster is null ? Steps : [])
        {
            foreach (string key in step.ClusterOnlyKeys)
            {
                yield return (
                    "steps",
                    $"'{key}' of '{name}' applies only to pods: give the pipeline a 'cluster'"
                );
            }
        }

        if (Steps.Count(step => step.Value.Model is not null) > 1)
        {
            yield return ("steps", "a run produces one model version: set 'model' in only one step");
        }

        if (Trigger == PipelineTrigger.Drift && Model is null)
        {
            yield return (
                "trigger",
                "'trigger: drift' needs a model-registry: name one as 'model' in the last of 'steps'"
            );
        }
    }

    /// <summary>Returns the names of the steps in a dependency cycle, or null if there is none.</summary>
    private static string? FindCycle(IReadOnlyList<KeyValuePair<string, StepOptions>> steps)
    {
        IReadOnlyList<int> cycle = DependencyOrder
            .Of([.. steps.Select(step => (step.Key, step.Value.After))])
            .Cycle;
        return cycle.Count == 0
            ? null
            : string.Join(", ", cycle.Order().Select(index => $"'{steps[index].Key}'"));
    }
}
