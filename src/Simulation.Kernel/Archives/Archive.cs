using Microsoft.Win32.SafeHandles;

namespace Simulation.Kernel.Archives;

/// <summary>
/// Keeps bytes that are written once and read later, so that a long run needs no more memory than a short one:
/// the first of them stay in memory, the rest goes to a file that has no name and is gone with the process.
/// </summary>
/// <remarks>
/// Where there is no room for that file, or no folder for it, all stays in memory: nothing is ever lost. Written by one
/// thread; once that has ended, any number of them may read.
/// </remarks>
public sealed class Archive
{
    private const int UsualMemoryMax = 8 * 1024 * 1024;

    private readonly int _memoryMax;
    private readonly Func<SafeFileHandle> _open;
    private ArchiveFile? _file;
    private long _kept;
    private bool _hasNoFile;

    /// <summary>An empty one.</summary>
    public Archive()
        : this(UsualMemoryMax, OpenNameless) { }

    /// <summary>An empty one with a limit of its own.</summary>
    /// <param name="memoryMax">How many bytes stay in memory.</param>
    /// <param name="open">Opens an empty file to write and read.</param>
    internal Archive(int memoryMax, Func<SafeFileHandle> open)
    {
        _memoryMax = memoryMax;
        _open = open;
    }

    /// <summary>An empty one that keeps only so many bytes in memory while there is a file.</summary>
    internal static Archive OnDisk(int memoryMax = 0) => new(memoryMax, OpenNameless);

    /// <summary>Keeps a copy of some bytes.</summary>
    public ArchivedBytes Add(ReadOnlySpan<byte> bytes)
    {
        if (_kept + bytes.Length > _memoryMax && !_hasNoFile)
        {
            try
            {
                _file ??= new ArchiveFile(_open());
                return new ArchivedBytes(_file, _file.Append(bytes), bytes.Length);
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                _hasNoFile = true;
            }
        }

        _kept += bytes.Length;
        return new ArchivedBytes(bytes.ToArray());
    }

    /// <summary>Keeps a copy of some bytes in the place of as many that nobody needs any more.</summary>
    internal ArchivedBytes Replace(ArchivedBytes old, ReadOnlySpan<byte> bytes) =>
        old.TryOverwrite(bytes) ? old : Add(bytes);

    /// <summary>A file in the system's folder for such, which no other process finds.</summary>
    private static SafeFileHandle OpenNameless()
    {
        string path = Path.Combine(Path.GetTempPath(), "simlab-" + Path.GetRandomFileName());
        bool isRemovedByHandle = OperatingSystem.IsWindows();
        SafeFileHandle file = File.OpenHandle(
            path,
            FileMode.CreateNew,
            FileAccess.ReadWrite,
            FileShare.None,
            isRemovedByHandle ? FileOptions.DeleteOnClose : FileOptions.None
        );
        if (!isRemovedByHandle)
        {
            // The open file lives on without its name, and not even a killed process leaves it behind.
            File.Delete(path);
        }

        return file;
    }
}

/// <summary>Bytes in an <see cref="Archive"/>.</summary>
public readonly record struct ArchivedBytes
{
    [ThreadStatic]
    private static byte[]? _room;

    private readonly object? _place;
    private readonly long _offset;
    private readonly int _length;

    internal ArchivedBytes(byte[] bytes)
    {
        _place = bytes;
        _length = bytes.Length;
    }

    internal ArchivedBytes(ArchiveFile file, long offset, int length)
    {
        _place = file;
        _offset = offset;
        _length = length;
    }

    /// <summary>The bytes as they were written; good until this thread reads others.</summary>
    /// <exception cref="IOException">The machine cannot read back what it wrote.</exception>
    public ReadOnlySpan<byte> Read()
    {
        if (_place is not ArchiveFile)
        {
            return (byte[]?)_place;
        }

        if (_room is null || _room.Length < _length)
        {
            _room = new byte[2 * _length];
        }

        CopyTo(_room);
        return _room.AsSpan(0, _length);
    }

    /// <summary>Reads them into the beginning of a span.</summary>
    internal void CopyTo(Span<byte> bytes)
    {
        if (_place is ArchiveFile file)
        {
            file.Read(_offset, bytes[.._length]);
        }
        else
        {
            ((byte[]?)_place).AsSpan().CopyTo(bytes);
        }
    }

    /// <summary>Writes over them in their file; after false they may be anything.</summary>
    internal bool TryOverwrite(ReadOnlySpan<byte> bytes)
    {
        if (_place is not ArchiveFile file || bytes.Length != _length)
        {
            return false;
        }

        try
        {
            file.Overwrite(_offset, bytes);
            return true;
        }
        catch (IOException)
        {
            return false;
        }
    }
}
