using Microsoft.Win32.SafeHandles;

namespace Simulation.Kernel.Archives;

/// <summary>
/// Write-once byte storage that keeps memory use independent of run length. The first bytes stay in memory,
/// and the rest go to an anonymous temporary file that is deleted when the process exits.
/// </summary>
/// <remarks>
/// If the file cannot be created or extended, data stays in memory and is never lost. Only one thread may
/// write. After writing ends, any number of threads may read.
/// </remarks>
internal sealed class Archive
{
    private const int DefaultMemoryLimitBytes = 8 * 1024 * 1024;

    private readonly int _memoryLimitBytes;
    private readonly Func<SafeFileHandle> _openFile;
    private ArchiveFile? _file;
    private long _bytesInMemory;
    private bool _isFileUnavailable;

    /// <summary>Creates an empty archive.</summary>
    public Archive()
        : this(DefaultMemoryLimitBytes, OpenAnonymousFile) { }

    /// <summary>Creates an empty archive with a custom memory limit.</summary>
    /// <param name="memoryMax">The number of bytes to keep in memory.</param>
    /// <param name="open">Opens an empty file for reading and writing.</param>
    internal Archive(int memoryMax, Func<SafeFileHandle> open)
    {
        _memoryLimitBytes = memoryMax;
        _openFile = open;
    }

    /// <summary>Creates an empty archive that spills to a temporary file after the given number of bytes.</summary>
    internal static Archive OnDisk(int memoryMax = 0) => new(memoryMax, OpenAnonymousFile);

    /// <summary>Stores a copy of the bytes and returns a handle to it.</summary>
    public ArchivedBytes Add(ReadOnlySpan<byte> bytes)
    {
        if (_bytesInMemory + bytes.Length > _memoryLimitBytes && !_isFileUnavailable)
        {
            try
            {
                _file ??= new ArchiveFile(_openFile());
                return new ArchivedBytes(_file, _file.Append(bytes), bytes.Length);
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                _isFileUnavailable = true;
            }
        }

        _bytesInMemory += bytes.Length;
        return new ArchivedBytes(bytes.ToArray());
    }

    /// <summary>
    /// Stores a copy of the bytes, reusing the file space of an obsolete entry of the same length if
    /// possible.
    /// </summary>
    internal ArchivedBytes Replace(ArchivedBytes old, ReadOnlySpan<byte> bytes) =>
        old.TryOverwrite(bytes) ? old : Add(bytes);

    /// <summary>Opens a temporary file that other processes cannot access.</summary>
    private static SafeFileHandle OpenAnonymousFile()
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
            // An unlinked file stays usable while it is open, and is removed even if the process is killed.
            File.Delete(path);
        }

        return file;
    }
}

/// <summary>A handle to bytes stored in an <see cref="Archive"/>.</summary>
internal readonly record struct ArchivedBytes
{
    [ThreadStatic]
    private static byte[]? _readBuffer;

    private readonly object? _storage;
    private readonly long _offset;
    private readonly int _length;

    internal ArchivedBytes(byte[] bytes)
    {
        _storage = bytes;
        _length = bytes.Length;
    }

    internal ArchivedBytes(ArchiveFile file, long offset, int length)
    {
        _storage = file;
        _offset = offset;
        _length = length;
    }

    /// <summary>Returns the stored bytes. The span is valid until this thread's next read from any archive.</summary>
    /// <exception cref="IOException">The temporary file cannot be read.</exception>
    public ReadOnlySpan<byte> Read()
    {
        if (_storage is not ArchiveFile)
        {
            return (byte[]?)_storage;
        }

        if (_readBuffer is null || _readBuffer.Length < _length)
        {
            _readBuffer = new byte[2 * _length];
        }

        CopyTo(_readBuffer);
        return _readBuffer.AsSpan(0, _length);
    }

    /// <summary>Copies the stored bytes to the start of a span.</summary>
    internal void CopyTo(Span<byte> bytes)
    {
        if (_storage is ArchiveFile file)
        {
            file.Read(_offset, bytes[.._length]);
        }
        else
        {
            ((byte[]?)_storage).AsSpan().CopyTo(bytes);
        }
    }

    /// <summary>Overwrites the bytes in the file. If this returns false, the stored bytes are undefined.</summary>
    internal bool TryOverwrite(ReadOnlySpan<byte> bytes)
    {
        if (_storage is not ArchiveFile file || bytes.Length != _length)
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
