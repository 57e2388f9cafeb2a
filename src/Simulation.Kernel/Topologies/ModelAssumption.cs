namespace Simulation.Kernel.Topologies;

/// <summary>Something that a model assumed in a run because the scenario does not specify it.</summary>
/// <param name="id">The id in reports. It is the key to write, if there is one.</param>
/// <param name="reason">What was assumed and how to change it, in full sentences.</param>
/// <param name="component">The component that a fault must hit for the assumption to matter, or null.</param>
internal sealed class ModelAssumption(string id, string reason, string? component)
{
    /// <summary>The id of the assumption that clients leave their region, which the real ones do not.</summary>
    public const string OtherRegion = "other-region";

    /// <summary>The id of the assumption that replicas apply some writes a moment late.</summary>
    public const string ReplayDelay = "replay-delay";

    public string Id => id;

    public string Reason => reason;

    public string? Component => component;

    /// <summary>The words with which the setup states the assumption, or null if it is a warning.</summary>
    public string? Phrase { get; set; }

    /// <summary>
    /// The number of times that the assumption decided what happened, or zero if that is not counted.
    /// </summary>
    public long Count { get; set; }
}
