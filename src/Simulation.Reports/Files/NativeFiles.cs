using System.Runtime.InteropServices;
using System.Text;

namespace Simulation.Reports.Files;

/// <summary>The file system operations that .NET lacks.</summary>
internal static class NativeFiles
{
    private const int LinkDepthMax = 40;
    private const int PathBytesMax = 4096;

    /// <summary>
    /// Returns the file to which a path's symbolic links lead. The file need not exist. Returns null if the path names
    /// a device or an open descriptor, as <c>/dev/stdout</c> does even if it is redirected to a file.
    /// </summary>
    public static string? FollowLinks(string path)
    {
        string file = Path.GetFullPath(path);
        for (int depth = 0; depth < LinkDepthMax; depth++)
        {
            string folder = RealPathOf(Path.GetDirectoryName(file) ?? file);
            if (
                folder is "/dev" or "/dev/fd"
                || folder.StartsWith("/proc/", StringComparison.Ordinal)
                || file.StartsWith(@"\\.\", StringComparison.Ordinal)
            )
            {
                return null;
            }

            file = Path.Combine(folder, Path.GetFileName(file));
            if (new FileInfo(file).LinkTarget is not { } target)
            {
                return file;
            }

            file = Path.Combine(folder, target);
        }

        throw new IOException($"{path} has too many levels of symbolic links");
    }

    /// <summary>Copies a file's Unix permissions, and on Linux its owner. Returns false if that is refused.</summary>
    public static bool TryCopyAccess(string source, string target)
    {
        if (OperatingSystem.IsWindows())
        {
            return true;
        }

        try
        {
            File.SetUnixFileMode(target, File.GetUnixFileMode(source));
            return !OperatingSystem.IsLinux() || TryCopyOwner(source, target);
        }
        catch (Exception refused)
            when (refused is IOException or UnauthorizedAccessException or EntryPointNotFoundException)
        {
            return false;
        }
    }

    /// <summary>Uses <c>statx</c>, whose result has the same layout on every architecture.</summary>
    private static bool TryCopyOwner(string source, string target)
    {
        const int CurrentFolder = -100;
        const uint UserAndGroup = 0x18;
        uint[] status = new uint[64];
        return Statx(CurrentFolder, ToNative(source), flags: 0, UserAndGroup, status) == 0
            && ChangeOwner(ToNative(target), user: status[5], group: status[6]) == 0;
    }

    /// <summary>Returns the absolute path with all symbolic links resolved. The file need not exist.</summary>
    /// <remarks>.NET removes <c>..</c> from a path as text, which is wrong after a link to a folder.</remarks>
    public static string RealPathOf(string path, int linksLeft = LinkDepthMax)
    {
        byte[] resolved = new byte[PathBytesMax];
        if (!OperatingSystem.IsWindows() && RealPath(ToNative(path), resolved) != 0)
        {
            return Encoding.UTF8.GetString(resolved, 0, Array.IndexOf(resolved, (byte)0));
        }

        // Windows has no realpath, and it fails for a missing file. Neither may hide a link out of a folder.
        string full = Path.GetFullPath(path);
        string folder = Path.GetDirectoryName(full) is { } parent ? RealPathOf(parent, linksLeft) : full;
        string file = Path.Combine(folder, Path.GetFileName(full));
        return new FileInfo(file).LinkTarget is not { } target ? file
            : linksLeft > 0 ? RealPathOf(Path.Combine(folder, target), linksLeft - 1)
            : throw new IOException($"{path} has too many levels of symbolic links");
    }

    private static byte[] ToNative(string path) => Encoding.UTF8.GetBytes(path + '\0');

    [DllImport("libc", EntryPoint = "realpath")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern nint RealPath(byte[] path, [Out] byte[] resolved);

    [DllImport("libc", EntryPoint = "statx")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Statx(int folder, byte[] path, int flags, uint mask, [Out] uint[] status);

    [DllImport("libc", EntryPoint = "chown")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int ChangeOwner(byte[] path, uint user, uint group);
}
