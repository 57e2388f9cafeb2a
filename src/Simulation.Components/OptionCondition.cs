namespace Simulation.Components;

/// <summary>An options record with keys that have an effect only in some modes.</summary>
internal interface IConditionalOptions
{
    /// <summary>The conditions under which those keys have an effect. The options must be valid.</summary>
    IEnumerable<OptionCondition> Conditions { get; }
}

/// <summary>
/// A condition under which some keys have an effect. The loader refuses a key that the scenario sets if no
/// matrix cell meets the condition.
/// </summary>
/// <param name="IsMet">Whether the keys have an effect.</param>
/// <param name="Keys">The keys. A nested key is written as a path, such as <c>raft.reads</c>.</param>
/// <param name="Cause">The words that follow "has no effect" in the warning.</param>
/// <param name="Remedy">The change that gives the keys an effect, in the imperative.</param>
internal sealed record OptionCondition(bool IsMet, IReadOnlyList<string> Keys, string Cause, string Remedy)
{
    /// <summary>Whether the keys also have an effect if a fault reshards the component.</summary>
    public bool IsMetByResharding { get; init; }

    /// <summary>Returns the condition for keys that have no effect without another setting.</summary>
    public static OptionCondition Requires(string setting, bool isSet, params string[] keys) =>
        new(isSet, keys, $"without {setting}", $"set {setting}");

    /// <summary>Returns the condition for keys that have no effect together with another setting.</summary>
    public static OptionCondition Excludes(string setting, bool isSet, params string[] keys) =>
        new(!isSet, keys, $"with {setting}", $"do not use {setting}");
}
