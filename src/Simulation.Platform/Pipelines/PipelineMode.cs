namespace Simulation.Platform.Pipelines;

/// <summary>The kind of pipeline.</summary>
internal enum PipelineMode
{
    /// <summary>A streaming job that reads a log continuously, like Flink.</summary>
    Stream,

    /// <summary>A finite workflow of steps with dependencies, like Kubeflow Pipelines.</summary>
    Dag,
}
