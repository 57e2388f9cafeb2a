namespace Simulation.Kernel.Options;

/// <summary>
/// Gives an enum member or an option further spellings in scenario files, such as <c>acks: 1</c> for <c>one</c>.
/// </summary>
[AttributeUsage(AttributeTargets.Field | AttributeTargets.Property)]
internal sealed class AlsoWrittenAttribute(params string[] spellings) : Attribute
{
    /// <summary>The spellings that are accepted besides the member's name in kebab-case.</summary>
    public IReadOnlyList<string> Spellings { get; } = spellings;
}
