namespace Simulation.Applications.Servers.Native;

/// <summary>A copy of a folder in memory.</summary>
internal sealed class FolderImage
{
    private const UnixFileMode OwnerOnly =
        UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    /// <summary>The relative paths, parents first. A folder has no bytes.</summary>
    private readonly List<(string Path, byte[]? Bytes)> _entries = [];

    public static FolderImage Empty { get; } = new();

    /// <summary>Reads a folder, in an order that does not depend on the file system.</summary>
    public static FolderImage Of(string folder)
    {
        var image = new FolderImage();
        string[] paths = Directory.GetFileSystemEntries(folder, "*", SearchOption.AllDirectories);
        Array.Sort(paths, StringComparer.Ordinal);
        foreach (string path in paths)
        {
            image._entries.Add(
                (Path.GetRelativePath(folder, path), Directory.Exists(path) ? null : File.ReadAllBytes(path))
            );
        }

        return image;
    }

    /// <summary>Creates a folder that only its owner can access, with the image's files.</summary>
    public void WriteTo(string folder)
    {
        _ = OperatingSystem.IsWindows()
            ? throw new PlatformNotSupportedException()
            : Directory.CreateDirectory(folder, OwnerOnly);
        foreach ((string path, byte[]? bytes) in _entries)
        {
            if (bytes is null)
            {
                Directory.CreateDirectory(Path.Combine(folder, path));
            }
            else
            {
                File.WriteAllBytes(Path.Combine(folder, path), bytes);
            }
        }
    }
}
