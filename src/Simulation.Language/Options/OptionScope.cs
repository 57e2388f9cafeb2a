namespace Simulation.Language.Options;

/// <summary>The position of an options record in a scenario.</summary>
/// <param name="Type">The record's type.</param>
/// <param name="Owner">The enclosing component's kind, or <c>workload</c>. Null elsewhere.</param>
/// <param name="Path">The record's path below the owner, such as <c>deployments.NAME.</c>, or empty.</param>
internal sealed record OptionScope(Type Type, string? Owner, string Path)
{
    /// <summary>
    /// Returns the keys from this record to an option of the owner. Returns null if the option is not below this
    /// record, or is inside an entry of a map or list.
    /// </summary>
    public string[]? StepsTo(string option) =>
        option.StartsWith(Path, StringComparison.Ordinal)
        && option[Path.Length..].Split('.') is var steps
        && !steps.Any(step => step == "NAME" || step.EndsWith("[]", StringComparison.Ordinal))
            ? steps
            : null;
}
