using System.Text;

namespace Simulation.Kernel.Options;

/// <summary>
/// Converts C# names to scenario keys, for example <c>ReorderGap</c> to <c>reorder-gap</c>.
/// </summary>
internal static class KebabCase
{
    /// <summary>Returns the name in lower case, with hyphens between words.</summary>
    public static string Of(string name)
    {
        var text = new StringBuilder(name.Length + 4);
        for (int index = 0; index < name.Length; index++)
        {
            bool isUpper = char.IsUpper(name[index]);
            bool endsWord =
                index > 0
                && (
                    !char.IsUpper(name[index - 1])
                    || (index + 1 < name.Length && char.IsLower(name[index + 1]))
                );
            text.Append(isUpper && endsWord ? "-" : "").Append(char.ToLowerInvariant(name[index]));
        }

        return text.ToString();
    }
}
