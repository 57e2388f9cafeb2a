namespace Simulation.Kernel.Streams;

/// <summary>A read-only stream whose first bytes can be inspected before it is read. It works on pipes too.</summary>
internal sealed class PeekStream : Stream
{
    private const int HeadBytes = 4096;

    private readonly Stream _inner;
    private readonly Action<int>? _onRead;
    private readonly byte[] _head;
    private int _headPosition;

    /// <summary>Reads the first bytes of a stream.</summary>
    /// <param name="inner">The stream to read, which this stream disposes.</param>
    /// <param name="onRead">Receives the number of bytes of each read.</param>
    public PeekStream(Stream inner, Action<int>? onRead = null)
    {
        _inner = inner;
        _onRead = onRead;
        byte[] head = new byte[HeadBytes];
        _head = head[..inner.ReadAtLeast(head, HeadBytes, throwOnEndOfStream: false)];
    }

    /// <summary>The unread part of the first 4 KiB.</summary>
    public ReadOnlySpan<byte> Head => _head.AsSpan(_headPosition);

    public override bool CanRead => true;

    public override bool CanSeek => false;

    public override bool CanWrite => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    /// <summary>Skips the prefix if the stream starts with it, and returns whether it did.</summary>
    public bool TrySkip(ReadOnlySpan<byte> prefix)
    {
        bool isPresent = Head.StartsWith(prefix);
        _headPosition += isPresent ? prefix.Length : 0;
        return isPresent;
    }

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override int Read(Span<byte> buffer)
    {
        int count = Math.Min(Head.Length, buffer.Length);
        Head[..count].CopyTo(buffer);
        _headPosition += count;
        count = count > 0 ? count : _inner.Read(buffer);
        _onRead?.Invoke(count);
        return count;
    }

    public override void Flush() { }

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _inner.Dispose();
        }

        base.Dispose(disposing);
    }
}
