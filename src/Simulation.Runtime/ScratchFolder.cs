namespace Simulation.Runtime;

/// <summary>
/// A private folder that is deleted when it is disposed. Its process locks a file beside it, so that another process
/// can detect an abandoned folder.
/// </summary>
internal sealed class ScratchFolder : IDisposable
{
    /// <summary>The permissions of a folder that only its owner can access.</summary>
    public const UnixFileMode OwnerOnly =
        UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    private readonly FileStream _lock;

    /// <summary>Creates a folder whose name is a prefix and random characters.</summary>
    public ScratchFolder(string parent, string prefix)
    {
        using var _ = HookTable.Suspend();
        Path = System.IO.Path.Combine(parent, prefix + Guid.NewGuid().ToString("N")[..12]);
        _lock = Lock(Path, FileMode.CreateNew);
        if (OperatingSystem.IsWindows())
        {
            Directory.CreateDirectory(Path);
        }
        else
        {
            Directory.CreateDirectory(Path, OwnerOnly);
        }
    }

    public string Path { get; }

    /// <summary>Deletes the folders with a prefix whose processes have ended.</summary>
    public static void DeleteAbandoned(string parent, string prefix)
    {
        foreach (
            string folder in Directory.Exists(parent) ? Directory.GetDirectories(parent, prefix + "*") : []
        )
        {
            try
            {
                using FileStream abandoned = Lock(folder, FileMode.Open);
                TryDelete(folder);
            }
            catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
            {
                // The folder is in use, or belongs to another user.
            }
        }
    }

    public static void TryDelete(string folder)
    {
        try
        {
            Directory.Delete(folder, recursive: true);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // The folder is already gone, or still in use.
        }
    }

    public void Dispose()
    {
        TryDelete(Path);
        _lock.Dispose();
    }

    private static FileStream Lock(string folder, FileMode mode) =>
        new(
            folder + ".lock",
            mode,
            FileAccess.ReadWrite,
            FileShare.None,
            bufferSize: 0,
            FileOptions.DeleteOnClose
        );
}
