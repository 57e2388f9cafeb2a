namespace Simulation.Platform.Pipelines;

/// <summary>The condition that starts a DAG pipeline.</summary>
internal enum PipelineTrigger
{
    /// <summary>Runs once, at the start of the simulation.</summary>
    Start,

    /// <summary>Runs whenever the model registry requests a new version.</summary>
    Drift,
}
