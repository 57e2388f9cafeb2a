namespace Simulation.Reports.Files;

/// <summary>Distinguishes a full disk from other write errors.</summary>
internal static class DiskSpace
{
    /// <summary>
    /// The low 16 bits of the HRESULT: ENOSPC and EDQUOT on Linux and macOS, and disk full on Windows. .NET
    /// reports the last code if preallocating a file fails.
    /// </summary>
    private static readonly int[] DiskFullErrorCodes = [28, 122, 69, 0x70, 0x27, 0x1620];

    /// <summary>The size from which free space is checked before a write.</summary>
    private const long LargeWriteBytes = 16 << 20;

    /// <summary>Throws the error of a full disk if a large write would not fit.</summary>
    /// <param name="folder">An existing folder on the disk.</param>
    /// <param name="bytes">The estimated size of the write.</param>
    /// <exception cref="IOException">The disk has too little free space.</exception>
    internal static void Require(string folder, long bytes)
    {
        if (bytes >= LargeWriteBytes && FreeBytes(folder) is { } free && free < bytes)
        {
            throw new IOException(
                $"about {Figures.Size(bytes)} are needed, but only {Figures.Size(free)} are free",
                DiskFullErrorCodes[0]
            );
        }
    }

    /// <summary>Returns null if the file system does not report its free space, like a network share.</summary>
    private static long? FreeBytes(string folder)
    {
        try
        {
            DriveInfo drive = new(Path.GetFullPath(folder));
            return drive.TotalSize > 0 ? drive.AvailableFreeSpace : null;
        }
        catch (Exception unknown) when (unknown is ArgumentException or IOException)
        {
            return null;
        }
    }

    /// <summary>Returns whether a write failed for lack of disk space or quota.</summary>
    public static bool IsUsedUp(IOException failure) => DiskFullErrorCodes.Contains(failure.HResult & 0xFFFF);
}
