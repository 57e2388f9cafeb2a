using Microsoft.Win32.SafeHandles;

namespace Simulation.Kernel.Archives;

/// <summary>
/// The file of an <see cref="Archive"/>. It grows by whole blocks, which costs the system a third of what pieces of a
/// few kilobytes do; what fills none yet is in memory.
/// </summary>
internal sealed class ArchiveFile(SafeFileHandle file)
{
    private const int BlockLength = 64 * 1024;

    private readonly byte[] _tail = new byte[BlockLength];
    private int _tailLength;
    private long _written;

    /// <summary>Adds bytes, and tells where they begin.</summary>
    /// <exception cref="IOException">There is no room; what was added before can still be read.</exception>
    public long Append(ReadOnlySpan<byte> bytes)
    {
        long offset = _written + _tailLength;
        while (!bytes.IsEmpty)
        {
            if (_tailLength == BlockLength)
            {
                RandomAccess.Write(file, _tail, _written);
                _written += BlockLength;
                _tailLength = 0;
            }

            int count = Math.Min(bytes.Length, BlockLength - _tailLength);
            bytes[..count].CopyTo(_tail.AsSpan(_tailLength));
            _tailLength += count;
            bytes = bytes[count..];
        }

        return offset;
    }

    /// <summary>Fills a span with what was added from a place on.</summary>
    public void Read(long offset, Span<byte> bytes)
    {
        int inFile = InFile(offset, bytes.Length);
        for (int read = 0; read < inFile; )
        {
            int count = RandomAccess.Read(file, bytes[read..inFile], offset + read);
            read += count > 0 ? count : throw new EndOfStreamException("a part of a run's archive is gone");
        }

        InTail(offset, bytes.Length - inFile).CopyTo(bytes[inFile..]);
    }

    /// <summary>Writes over what was added.</summary>
    /// <exception cref="IOException">Some file systems need room even for this.</exception>
    public void Overwrite(long offset, ReadOnlySpan<byte> bytes)
    {
        int inFile = InFile(offset, bytes.Length);
        RandomAccess.Write(file, bytes[..inFile], offset);
        bytes[inFile..].CopyTo(InTail(offset, bytes.Length - inFile));
    }

    private int InFile(long offset, int length) => (int)Math.Clamp(_written - offset, 0, length);

    private Span<byte> InTail(long offset, int length) =>
        _tail.AsSpan((int)Math.Max(0, offset - _written), length);
}
