using System.Reflection;
using Simulation.Kernel.Options;

namespace Simulation.Language.Options;

/// <summary>The spellings of an enum option's values in scenario files.</summary>
internal static class Choices
{
    /// <summary>Returns each accepted spelling with the standard name of its value, standard names first.</summary>
    public static IEnumerable<(string Spelling, string Name)> Spellings(Type type)
    {
        string[] members = Enum.GetNames(type);
        return members
            .Select(member => (KebabCase.Of(member), KebabCase.Of(member)))
            .Concat(
                from member in members
                from spelling in type.GetField(member)!.GetCustomAttribute<AlsoWrittenAttribute>()?.Spellings
                    ?? []
                select (spelling, KebabCase.Of(member))
            );
    }

    /// <summary>Returns the standard name for a spelling, or null if it is not a value of the enum.</summary>
    public static string? Find(Type type, string spelling) =>
        Spellings(type)
            .FirstOrDefault(choice =>
                string.Equals(choice.Spelling, spelling, StringComparison.OrdinalIgnoreCase)
            )
            .Name;
}
