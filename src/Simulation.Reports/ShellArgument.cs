namespace Simulation.Reports;

/// <summary>Formats arguments for commands that the user can copy.</summary>
internal static class ShellArgument
{
    /// <summary>
    /// Quotes an argument for a POSIX shell if necessary. A Windows path gets double quotes, which PowerShell and
    /// cmd.exe also accept.
    /// </summary>
    internal static string Quote(string word) =>
        word.Length > 0 && word.All(IsPlain) ? word
        : word.Any(IsControl) ? $"$'{string.Concat(word.Select(Escape))}'"
        : IsWindowsPath(word) ? $"\"{word}\""
        : "'" + word.Replace("'", "'\\''", StringComparison.Ordinal) + "'";

    private static bool IsControl(char letter) => letter is < ' ' or '\x7f';

    /// <summary>Escapes a character for dollar-single quotes, which keep a command on one line.</summary>
    private static string Escape(char letter) =>
        IsControl(letter) || letter is '\'' or '\\'
            ? "\\" + Convert.ToString(letter, 8).PadLeft(3, '0')
            : $"{letter}";

    private static bool IsPlain(char letter) =>
        char.IsAsciiLetterOrDigit(letter) || "-_./=:+".Contains(letter);

    /// <summary>Excludes a doubled or final backslash, which is an escape inside double quotes.</summary>
    private static bool IsWindowsPath(string word) =>
        word.Contains('\\')
        && word.All(letter => IsPlain(letter) || char.IsLetter(letter) || letter is '\\' or ' ' or '~')
        && !word.Contains(@"\\", StringComparison.Ordinal)
        && !word.EndsWith('\\');
}
