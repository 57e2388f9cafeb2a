using Simulation.Components.Calls;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters;

namespace Simulation.Platform.Pipelines.Dags;

/// <summary>The checkpoint options of a pipeline step.</summary>
internal sealed record StepCheckpointOptions : IValidatedOptions
{
    [Option(
        "The amount of work between checkpoints. If off, a failure loses all of the step's work.",
        Min = "1ms"
    )]
    public SimDuration? Every { get; init; }

    [Option("How long all workers pause to write a checkpoint.")]
    public SimDuration Cost { get; init; }

    [Option(
        "Whether to also checkpoint when a pod is evicted, as after a spot interruption notice. Requires "
            + "a cluster. The 'cost' must fit within both the notice and 'stop-grace'."
    )]
    public bool OnNotice { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Every <= Cost)
        {
            yield return ("every", $"'every' must be longer than the checkpoint 'cost' of {Cost}");
        }
    }
}

/// <summary>The retry policy of a pipeline step.</summary>
/// <remarks>
/// Source of defaults: Kubeflow Pipelines 2, <c>set_retry</c>. Without it, a failed step is not retried.
/// </remarks>
internal sealed record StepRetryOptions
{
    [Option("The maximum number of retries after losing a worker. If off, there is no limit.", Min = "0")]
    public int? Max { get; init; } = 0;

    [Option("The backoff between retries.")]
    public Backoff Backoff { get; init; } = new(SimDuration.Zero, BackoffGrowth.Exponential, 60.Minutes);
}

/// <summary>A step of a pipeline.</summary>
internal sealed record StepOptions : IValidatedOptions
{
    [Option("The steps that must complete before this one starts.")]
    public IReadOnlyList<string> After { get; init; } = [];

    [Option("The duration of the step's work when all its workers are healthy.", Min = "1ms")]
    public required SimDuration Takes { get; init; }

    [Option(
        "The number of nodes or pods that the step needs at the same time. Each runs one step at a time.",
        Min = "1",
        Max = "1000"
    )]
    public int Workers { get; init; } = 1;

    [Option(
        "Whether workers are allocated all at once (gang scheduling). Otherwise the step holds each free "
            + "worker while it waits for the rest."
    )]
    public bool Gang { get; init; }

    [Option("The time that workers need to start and load the last checkpoint, on each attempt.")]
    public SimDuration Setup { get; init; }

    [Option(
        "The amount of work between synchronization points, at which all workers wait for the slowest.",
        Min = "1ms"
    )]
    public SimDuration Round { get; init; } = 1.Minutes;

    [Option("How the step checkpoints its progress.")]
    public StepCheckpointOptions Checkpoint { get; init; } = new();

    [Option("The retry policy after a worker is lost.")]
    public StepRetryOptions Retry { get; init; } = new();

    [Option("The CPU and memory requests of each pod. Requires a cluster.", Default = "a whole node")]
    public RequestOptions? Requests { get; init; }

    [Option(
        "Whether the pods run on the cluster's 'spot' nodes instead of its other nodes. Requires a "
            + "cluster."
    )]
    public bool Spot { get; init; }

    [Option(
        "The termination grace period of an evicted pod. Requires a cluster.",
        Default = "30s",
        Min = "0s"
    )]
    public SimDuration? StopGrace { get; init; }

    [Option(
        "The model registry in which the step registers a new version when it completes.",
        Names = NameKind.Component
    )]
    public string? Model { get; init; }

    /// <summary>The effective termination grace period.</summary>
    internal SimDuration EffectiveStopGrace => StopGrace ?? new DeploymentOptions().StopGrace;

    /// <summary>The keys that are set and that require a cluster.</summary>
    internal IEnumerable<string> ClusterOnlyKeys =>
        new[]
        {
            Requests is null ? null : "requests",
            Spot ? "spot" : null,
            StopGrace is null ? null : "stop-grace",
            Checkpoint.OnNotice ? "on-notice" : null,
        }.OfType<string>();

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate() => [];

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Doubts()
    {
        if (Checkpoint.OnNotice && Checkpoint.Cost >= EffectiveStopGrace)
        {
            yield return (
                "checkpoint",
                $"an evicted pod is killed after {EffectiveStopGrace}, but a checkpoint takes {Checkpoint.Cost}: "
                    + "increase 'stop-grace'"
            );
        }
    }
}
