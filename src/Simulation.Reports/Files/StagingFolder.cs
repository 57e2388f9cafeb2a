namespace Simulation.Reports.Files;

/// <summary>
/// A temporary folder in which results are assembled. Its owner holds a file lock, which also works across
/// containers. An unlocked staging folder was left by a killed process and is deleted by the next one.
/// </summary>
internal sealed class StagingFolder
{
    private const string Prefix = ".staging-";
    private const string LockSuffix = ".lock";

    /// <summary>
    /// The limit on concurrent folders with the same name. Process ids repeat across containers.
    /// </summary>
    private const int NameAttemptsMax = 1_000;

    /// <summary>
    /// How long after its last write a folder without a lock file is deleted. Older versions created no lock
    /// file.
    /// </summary>
    private static readonly TimeSpan AbandonedAfter = TimeSpan.FromDays(1);

    private readonly FileStream _lockFile;

    /// <summary>Creates an empty folder and deletes abandoned ones.</summary>
    /// <param name="parent">The parent directory. It is created if necessary.</param>
    /// <param name="name">A name that concurrent writers are unlikely to share, such as a process id.</param>
    /// <exception cref="IOException">The folder cannot be created.</exception>
    public StagingFolder(string parent, string name)
    {
        Directory.CreateDirectory(parent);
        (Path, _lockFile) = Acquire(System.IO.Path.Combine(parent, Prefix + name));
        Delete(Path);
        Directory.CreateDirectory(Path);
        if (TryLock(Path + LockSuffix) is { } second)
        {
            // This file system does not enforce locks, so abandoned folders cannot be identified.
            second.Dispose();
            return;
        }

        DeleteAbandoned(parent);
    }

    public string Path { get; }

    /// <summary>Skips links, which may lead out of the results folder, and folders that cannot be read.</summary>
    private static EnumerationOptions OwnEntries => new() { AttributesToSkip = FileAttributes.ReparsePoint };

    /// <summary>Deletes the folder and releases the lock. It is safe to call repeatedly.</summary>
    public void Discard()
    {
        Delete(Path);
        _lockFile.Dispose();
    }

    /// <summary>Deletes the staging folders that killed processes have left in a results folder.</summary>
    public static void DeleteAbandonedBelow(string root) =>
        Array.ForEach(
            Directory.Exists(root) ? Directory.GetDirectories(root, "*", OwnEntries) : [],
            DeleteUnlocked
        );

    /// <summary>Deletes a folder recursively, if it exists.</summary>
    public static void Delete(string folder)
    {
        if (Directory.Exists(folder))
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static (string Path, FileStream Lock) Acquire(string path)
    {
        for (int number = 1; number < NameAttemptsMax; number++)
        {
            string free = number == 1 ? path : $"{path}-{number}";
            if (TryLock(free + LockSuffix) is { } held)
            {
                return (free, held);
            }
        }

        throw new IOException($"{path} and all its numbered alternatives are in use");
    }

    private static void DeleteUnlocked(string parent)
    {
        foreach (string file in Directory.GetFiles(parent, Prefix + "*" + LockSuffix, OwnEntries))
        {
            using FileStream? abandonedLock = TryLock(file);
            using FileStream? second = abandonedLock is null ? null : TryLock(file);

            // A file system that grants a lock twice does not show whether the owner is alive.
            if (abandonedLock is not null && second is null)
            {
                TryDelete(file[..^LockSuffix.Length], _ => true);
            }
        }
    }

    private void DeleteAbandoned(string parent)
    {
        DeleteUnlocked(parent);
        DateTime now = File.GetLastWriteTimeUtc(_lockFile.Name);
        foreach (string folder in Directory.GetDirectories(parent, Prefix + "*"))
        {
            TryDelete(folder, one =>
                !File.Exists(one + LockSuffix) && now - LastWriteTime(one) > AbandonedAfter
            );
        }
    }

    private static DateTime LastWriteTime(string folder) =>
        Directory
            .EnumerateFileSystemEntries(folder, "*", SearchOption.AllDirectories)
            .Prepend(folder)
            .Max(File.GetLastWriteTimeUtc);

    /// <summary>Ignores errors, because other processes may be cleaning up concurrently.</summary>
    private static void TryDelete(string folder, Func<string, bool> isAbandoned)
    {
        try
        {
            if (isAbandoned(folder))
            {
                Delete(folder);
            }
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            // The next process will retry.
        }
    }

    /// <summary>
    /// Acquires a lock file that is deleted on release. Returns null if another process holds it.
    /// </summary>
    /// <exception cref="IOException">The lock file cannot be created.</exception>
    private static FileStream? TryLock(string file)
    {
        try
        {
            return new FileStream(
                file,
                FileMode.OpenOrCreate,
                FileAccess.ReadWrite,
                FileShare.None,
                bufferSize: 1,
                FileOptions.DeleteOnClose
            );
        }
        catch (Exception refused)
            when (refused is IOException or UnauthorizedAccessException && File.Exists(file))
        {
            return null;
        }
    }
}
