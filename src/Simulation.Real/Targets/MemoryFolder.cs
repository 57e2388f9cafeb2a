namespace Simulation.Real.Targets;

/// <summary>Finds an in-memory folder for servers whose measurements must not depend on the disk.</summary>
internal static class MemoryFolder
{
    private const string SharedMemoryPath = "/dev/shm";
    private const long FreeBytesMin = 2L << 30;

    /// <summary>Returns <c>/dev/shm</c> if it has at least 2 GiB free, and otherwise null.</summary>
    public static string? Find() =>
        OperatingSystem.IsLinux()
        && Directory.Exists(SharedMemoryPath)
        && new DriveInfo(SharedMemoryPath).AvailableFreeSpace >= FreeBytesMin
            ? SharedMemoryPath
            : null;
}
