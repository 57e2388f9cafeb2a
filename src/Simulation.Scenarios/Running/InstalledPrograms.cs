namespace Simulation.Scenarios.Running;

/// <summary>Finds programs that are installed on this machine.</summary>
internal static class InstalledPrograms
{
    /// <summary>The folders in which common packages install each version of PostgreSQL.</summary>
    private static readonly string[] PostgresRoots =
    [
        "/usr/lib/postgresql",
        "/opt/homebrew/opt",
        "/usr/local/opt",
        "/Library/PostgreSQL",
        "C:/Program Files/PostgreSQL",
    ];

    /// <summary>The folders that may have PostgreSQL's programs, with the newest version first.</summary>
    public static IReadOnlyList<string> PostgresFolders =>
        [
            .. PostgresRoots
                .Where(Directory.Exists)
                .SelectMany(Directory.GetDirectories)
                .OrderByDescending(VersionOf)
                .Select(version => Path.Combine(version, "bin")),
            "/usr/pgsql/bin",
        ];

    /// <summary>Searches PATH and additional folders for a program. Returns its full path, or null.</summary>
    public static string? Find(string name, params IReadOnlyList<string> folders)
    {
        if (name.Contains('/') || name.Contains('\\'))
        {
            return File.Exists(name) ? Path.GetFullPath(name) : null;
        }

        string[] endings = OperatingSystem.IsWindows() ? [".exe", ""] : [""];
        IEnumerable<string> known = (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
            .Concat(folders);
        return known
            .SelectMany(folder => endings.Select(ending => Path.Combine(folder, name + ending)))
            .FirstOrDefault(File.Exists);
    }

    private static int VersionOf(string folder)
    {
        string digits = string.Concat(
            Path.GetFileName(folder)
                .SkipWhile(letter => !char.IsAsciiDigit(letter))
                .TakeWhile(char.IsAsciiDigit)
        );
        return int.TryParse(digits, out int version) ? version : 0;
    }
}
