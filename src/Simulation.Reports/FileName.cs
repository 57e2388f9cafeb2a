using Simulation.Kernel.Tracing;

namespace Simulation.Reports;

/// <summary>Converts scenario and design names to portable file names.</summary>
internal static class FileName
{
    /// <summary>The file name limit of common file systems.</summary>
    private const int LengthMax = 255;

    /// <summary>
    /// Replaces every character except ASCII letters, digits, dots and dashes with a dash, and shortens the
    /// name if necessary.
    /// </summary>
    public static string Of(string name)
    {
        string safe = string.Concat(
                name.Select(letter =>
                    char.IsAsciiLetterOrDigit(letter) || letter is '.' or '-' ? letter : '-'
                )
            )
            .Trim('.', '-');
        return safe.Length == 0 ? "unnamed" : Within(safe);
    }

    /// <summary>
    /// Appends a suffix. If the result would be too long for a file name, truncates the name and adds its
    /// hash.
    /// </summary>
    /// <param name="safe">A name that contains only safe characters.</param>
    /// <param name="ending">The suffix, such as <c>.jsonl</c>.</param>
    public static string Within(string safe, string ending = "")
    {
        int lengthMax = LengthMax - ending.Length;
        string number = $"-{Trace.Hash(safe):x16}";
        return (safe.Length <= lengthMax ? safe : safe[..(lengthMax - number.Length)] + number) + ending;
    }

    /// <summary>
    /// Returns the last segment of a path. Result files omit folders so that their content does not depend on
    /// the scenario's location.
    /// </summary>
    public static string Last(string path) => path[(path.LastIndexOfAny(['/', '\\']) + 1)..];
}
