namespace Simulation.Components;

/// <summary>
/// A value that a component accepts but does not honour. Unlike an <see cref="OptionCondition"/>, it is reported even
/// if other matrix cells use the key, and also in the run's report, because the run is not what its label says.
/// </summary>
/// <param name="Key">The path of the option, such as <c>replication.protocol</c>.</param>
/// <param name="Message">What the component does instead.</param>
/// <param name="Suggestion">How to correct the scenario.</param>
internal sealed record IgnoredOption(string Key, string Message, string Suggestion)
{
    /// <summary>The path of a key that shows, if it is written, that the user means this behaviour, or null.</summary>
    public string? UnlessSet { get; init; }
}
