using System.Security.Cryptography;
using System.Text;

namespace Simulation.Server.Runs;

/// <summary>
/// Reads untrusted folders without following links, so that no file outside them is served.
/// </summary>
internal static class SafeFolder
{
    private const int DepthMax = 4;

    private static readonly EnumerationOptions TopLevelOnly = new()
    {
        AttributesToSkip = FileAttributes.ReparsePoint,
    };

    private static readonly EnumerationOptions Recursive = new()
    {
        AttributesToSkip = FileAttributes.ReparsePoint,
        RecurseSubdirectories = true,
        MaxRecursionDepth = DepthMax,
    };

    /// <summary>Returns the subfolders that are neither links nor hidden, sorted by name.</summary>
    public static IEnumerable<string> ListFolders(string folder) =>
        Directory.Exists(folder)
            ? Directory
                .EnumerateDirectories(folder, "*", TopLevelOnly)
                .Where(path => !Path.GetFileName(path).StartsWith('.'))
                .Order(StringComparer.Ordinal)
            : [];

    /// <summary>Returns the files below a folder that are not links, sorted by path.</summary>
    public static IEnumerable<string> ListFiles(string folder) =>
        Directory.EnumerateFiles(folder, "*", Recursive).Order(StringComparer.Ordinal);

    /// <summary>Returns the path of a file in a folder, or null if it is missing, empty or a link.</summary>
    /// <remarks>Pipes and devices also have length zero, and opening one could block forever.</remarks>
    /// <param name="name">The file name, which must not come from a client.</param>
    public static string? FileIn(string folder, string name)
    {
        FileInfo file = new(Path.Combine(folder, name));
        return file is { Exists: true, LinkTarget: null, Length: > 0 } ? file.FullName : null;
    }

    /// <summary>Returns the text of a file, or null if <see cref="FileIn"/> refuses it or it is too large.</summary>
    public static string? ReadText(string folder, string name, int bytesMax) =>
        FileIn(folder, name) is { } file && new FileInfo(file).Length <= bytesMax
            ? File.ReadAllText(file)
            : null;

    /// <summary>Returns an opaque, URL-safe key for a path.</summary>
    public static string KeyOf(string relative) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(relative)))[..12];
}
