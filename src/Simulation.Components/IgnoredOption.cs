namespace Simulation.Components;

/// <summary>
/// A value that a component cannot honour. Unlike an <see cref="OptionCondition"/>, it is refused even if other matrix
/// cells use the key, because the run would not be what its label says.
/// </summary>
/// <param name="Key">The path of the option, such as <c>replication.protocol</c>.</param>
/// <param name="Message">What the component does instead.</param>
/// <param name="Suggestion">How to correct the scenario.</param>
internal sealed record IgnoredOption(string Key, string Message, string Suggestion)
{
    /// <summary>The path of a key that shows, if it is written, that the user means this behaviour, or null.</summary>
    public string? UnlessSet { get; init; }
}
