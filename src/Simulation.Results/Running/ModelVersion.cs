namespace Simulation.Results.Running;

/// <summary>The version of the models. A seed takes the same course in all builds that have the same version.</summary>
internal static class ModelVersion
{
    /// <summary>Increase this number with every change that moves a fingerprint.</summary>
    public const int Current = 8;
}
