using System.IO.Compression;
using System.Text;
using Simulation.Reports.Traces;

namespace Simulation.Tests.Reports;

public sealed class GzipLineReaderTests
{
    [Fact]
    public void Long_lines_are_read_back_unchanged()
    {
        string[] lines =
        [
            .. Enumerable
                .Range(0, 200)
                .Select(length => new string((char)('a' + (length % 26)), length * 997)),
        ];

        Assert.Equal(lines, Read(string.Join('\n', lines) + "\n"));
    }

    [Theory]
    [InlineData("", 0)]
    [InlineData("one", 1)]
    [InlineData("one\n", 1)]
    [InlineData("\n\n", 2)]
    [InlineData("one\ntwo", 2)]
    public void The_last_line_needs_no_newline(string text, int expected) =>
        Assert.Equal(expected, Read(text).Count);

    [Fact]
    public void An_oversized_line_is_rejected_before_it_exhausts_memory() =>
        Assert.Throws<InvalidDataException>(() => Read(new string('x', 4 << 20)));

    [Fact]
    public void Reading_stops_when_cancelled()
    {
        using CancellationTokenSource gone = new();
        gone.Cancel();

        Assert.ThrowsAny<OperationCanceledException>(() => ReadUntil("one\n", gone.Token));
    }

    private static List<string> Read(string text) => ReadUntil(text, TestContext.Current.CancellationToken);

    private static List<string> ReadUntil(string text, CancellationToken cancel)
    {
        MemoryStream packed = new();
        using (GZipStream stream = new(packed, CompressionLevel.Fastest, leaveOpen: true))
        {
            stream.Write(Encoding.UTF8.GetBytes(text));
        }

        packed.Position = 0;
        using GzipLineReader lines = new(packed, cancel);
        List<string> read = [];
        while (lines.TryRead(out ReadOnlySpan<byte> line))
        {
            read.Add(Encoding.UTF8.GetString(line));
        }

        return read;
    }
}
