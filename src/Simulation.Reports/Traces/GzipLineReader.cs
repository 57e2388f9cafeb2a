using System.IO.Compression;

namespace Simulation.Reports.Traces;

/// <summary>Reads the lines of a gzip file without allocating a string for each.</summary>
internal sealed class GzipLineReader : IDisposable
{
    private readonly GZipStream _stream;
    private readonly CancellationToken _cancel;
    private byte[] _buffer = new byte[1 << 16];
    private int _unreadStart;
    private int _unreadEnd;

    /// <summary>Creates a reader that takes ownership of the compressed stream.</summary>
    public GzipLineReader(Stream compressed, CancellationToken cancel)
    {
        _stream = new GZipStream(compressed, CompressionMode.Decompress);
        _cancel = cancel;
    }

    /// <summary>The length at which a line is rejected.</summary>
    public int LineBytesMax { get; init; } = 1 << 20;

    /// <summary>Reads the next line without its terminator. The span is valid until the next call.</summary>
    /// <returns>False at the end of the file.</returns>
    /// <exception cref="InvalidDataException">The data is not complete gzip, or a line is too long.</exception>
    public bool TryRead(out ReadOnlySpan<byte> line)
    {
        int scanned = 0;
        while (true)
        {
            int end = _buffer
                .AsSpan(_unreadStart + scanned, _unreadEnd - _unreadStart - scanned)
                .IndexOf((byte)'\n');
            if (end >= 0)
            {
                line = _buffer.AsSpan(_unreadStart, scanned + end);
                _unreadStart += scanned + end + 1;
                return true;
            }

            scanned = _unreadEnd - _unreadStart;
            if (!FillBuffer())
            {
                line = _buffer.AsSpan(_unreadStart, scanned);
                _unreadStart = _unreadEnd;
                return scanned > 0;
            }
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _stream.Dispose();

    private bool FillBuffer()
    {
        _cancel.ThrowIfCancellationRequested();
        int left = _unreadEnd - _unreadStart;
        if (left > LineBytesMax)
        {
            throw new InvalidDataException($"a line is longer than {LineBytesMax} bytes");
        }

        byte[] target = left > _buffer.Length / 2 ? new byte[_buffer.Length * 2] : _buffer;
        _buffer.AsSpan(_unreadStart, left).CopyTo(target);
        (_buffer, _unreadStart, _unreadEnd) = (target, 0, left);
        int read = Decompress();
        _unreadEnd += read;
        return read > 0;
    }

    private int Decompress()
    {
        try
        {
            return _stream.Read(_buffer, _unreadEnd, _buffer.Length - _unreadEnd);
        }
        catch (InvalidDataException damaged)
        {
            throw new InvalidDataException("its gzip data is truncated or corrupt", damaged);
        }
    }
}
