using Simulation.Components.Products;
using Simulation.Kernel.Time;
using Simulation.Platform.Pipelines.Streams;

namespace Simulation.Platform.Pipelines;

/// <summary>The known gap that a job without checkpoints restarts although no restart strategy is set.</summary>
internal static class RestartGap
{
    public static GapCondition Condition { get; } =
        new(
            "The job restarted without checkpoints. Flink does that only with a restart strategy.",
            "Set 'checkpoint.every' or 'restart'",
            GapClaims.Named,
            run =>
                run.Options is PipelineOptions { Checkpoint: null or { Every: null }, Restart: null }
                    ? run
                        .Events.Where(one => one.Name == StreamMaster.JobFailedEvent)
                        .Min(one => (SimTime?)one.Time)
                    : null
        )
        {
            Names = ["missing", "results", "lag", "result-delay", "watermark-lag"],
        };
}
