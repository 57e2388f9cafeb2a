using Microsoft.Win32.SafeHandles;
using Simulation.Applications.Servers.Native;

namespace Simulation.Applications.Servers;

/// <summary>Follows the WAL files of a PostgreSQL primary, and finds the commit records.</summary>
/// <remarks>
/// The format is that of <c>XLogRecord</c> and <c>XLogPageHeaderData</c>. The rest of a written page is zero, but a
/// page that has not been written can hold a copy of an earlier one.
/// </remarks>
/// <param name="timeline">The first eight digits of the files' names.</param>
/// <param name="start">The start of the first record.</param>
internal sealed class WalReader(ServerFolder folder, string timeline, long start) : IDisposable
{
    public const int SegmentBytes = 1 << 20;

    private const int PageBytes = 8_192;
    private const int PageAddressOffset = 8;
    private const int ShortHeaderBytes = 24;
    private const int LongHeaderBytes = 40;
    private const int XlogManager = 0;
    private const int TransactionManager = 1;
    private const int Switch = 0x40;
    private const int Commit = 0x00;
    private const int CommitPrepared = 0x30;

    private readonly byte[] _page = new byte[PageBytes];
    private (long Number, SafeFileHandle? File) _segment = (-1, null);
    private long _position = start;

    /// <summary>The address of the page in the buffer, or -1 if it must be read again.</summary>
    private long _pageAddress;

    /// <summary>Returns the end and transaction ID of each commit record written since the last call.</summary>
    public IReadOnlyList<(long Position, int Writes, uint Id)> ReadCommits()
    {
        List<(long, int, uint)>? commits = null;
        _pageAddress = -1;

        // A header's third word has the operation, the resource manager and the checksum.
        while (ReadWord(Advance(_position, 16)) is not 0 and var word)
        {
            (long operation, long manager) = (word & 0xF0, (word >> 8) & 0xFF);
            long first = ReadWord(_position);
            (long length, uint id) = (first & uint.MaxValue, (uint)(first >>> 32));
            _position = Advance(_position, (length + 7) & ~7);
            if (manager == TransactionManager && (operation & 0x70) is Commit or CommitPrepared)
            {
                (commits ??= []).Add((_position, 1, id));
            }
            else if (manager == XlogManager && operation == Switch)
            {
                _position = (_position + SegmentBytes - 1) / SegmentBytes * SegmentBytes;
            }
        }

        return commits ?? (IReadOnlyList<(long, int, uint)>)[];
    }

    /// <inheritdoc/>
    public void Dispose() => _segment.File?.Dispose();

    private static long SkipHeader(long at) =>
        at % SegmentBytes == 0 ? at + LongHeaderBytes
        : at % PageBytes == 0 ? at + ShortHeaderBytes
        : at;

    /// <summary>Returns the position after a number of bytes of records, which page headers interrupt.</summary>
    private static long Advance(long at, long count)
    {
        while (count > 0)
        {
            at = SkipHeader(at);
            long step = Math.Min(count, PageBytes - at % PageBytes);
            (at, count) = (at + step, count - step);
        }

        return at;
    }

    /// <summary>Returns eight bytes of a record, or zero if their page does not have its own address yet.</summary>
    private long ReadWord(long at)
    {
        long page = at - at % PageBytes;
        if (_pageAddress != page)
        {
            _pageAddress =
                ReadPage(page) && BitConverter.ToInt64(_page, PageAddressOffset) == page ? page : -1;
        }

        return _pageAddress == page ? BitConverter.ToInt64(_page, (int)(SkipHeader(at) - page)) : 0;
    }

    private bool ReadPage(long at)
    {
        const long SegmentsPerName = (1L << 32) / SegmentBytes;
        long number = at / SegmentBytes;
        if (_segment.Number != number || _segment.File is null)
        {
            Dispose();
            string name = $"{timeline}{number / SegmentsPerName:X8}{number % SegmentsPerName:X8}";
            _segment = (number, folder.Open($"{ServerFolder.Data}/pg_wal/{name}"));
        }

        return _segment.File is { } file && RandomAccess.Read(file, _page, at % SegmentBytes) == PageBytes;
    }
}
