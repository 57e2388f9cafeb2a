using CsCheck;
using Microsoft.Win32.SafeHandles;
using Simulation.Kernel.Archives;

namespace Simulation.Kernel.Tests.Archives;

public sealed class ArchiveTests
{
    private static readonly Gen<string> AnyText = Gen.Char[char.MinValue, char.MaxValue]
        .Array[0, 9]
        .Select(characters => new string(characters));

    [Theory]
    [InlineData(0)]
    [InlineData(100)]
    [InlineData(int.MaxValue)]
    public void Bytes_round_trip_through_memory_and_the_spill_file(int memoryMax)
    {
        string path = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName());
        var archive = new Archive(memoryMax, () =>
            File.OpenHandle(
                path,
                FileMode.CreateNew,
                FileAccess.ReadWrite,
                options: FileOptions.DeleteOnClose
            )
        );

        Assert.Equal(Pieces, RoundTrip(archive));
        Assert.Equal(memoryMax < int.MaxValue, File.Exists(path));
        GC.KeepAlive(archive);
    }

    [Fact]
    public void Archive_stays_in_memory_if_the_spill_file_cannot_be_created()
    {
        int openAttempts = 0;
        var archive = new Archive(memoryMax: 0, () =>
        {
            openAttempts++;
            return File.OpenHandle("/no/such/folder/file", FileMode.CreateNew, FileAccess.ReadWrite);
        });

        Assert.Equal(Pieces, RoundTrip(archive));
        Assert.Equal(1, openAttempts);
    }

    [Fact]
    public void Archive_loses_no_data_when_the_disk_is_full()
    {
        Requirement.Linux("/dev/full");
        using SafeFileHandle full = File.OpenHandle("/dev/full", FileMode.Open, FileAccess.ReadWrite);

        Assert.Equal(Pieces, RoundTrip(new Archive(memoryMax: 0, () => full)));
    }

    [Fact]
    public void Replace_works_in_the_file_in_memory_and_across_both()
    {
        var archive = Archive.OnDisk();
        ArchivedBytes[] kept = [.. Pieces.Select(piece => archive.Add(piece)), archive.Add([1, 2])];
        byte[][] others = [.. Pieces.Select(piece => piece.AsEnumerable().Reverse().ToArray()), [3, 4]];

        ArchivedBytes[] replaced = [.. kept.Zip(others, (old, bytes) => archive.Replace(old, bytes))];

        Assert.Equal(others, replaced.Select(piece => piece.Read().ToArray()));
        Assert.Equal(kept[1..], replaced[1..]);
    }

    [Fact]
    public void Varint_uses_one_byte_per_seven_bits_and_at_most_nine_bytes()
    {
        for (int bits = 1; bits <= 64; bits++)
        {
            foreach (ulong number in (ulong[])[1UL << (bits - 1), ulong.MaxValue >> (64 - bits)])
            {
                var writer = new PackedWriter();
                writer.Count(number);

                Assert.Equal(Math.Min(9, (bits + 6) / 7), writer.Length);
                Assert.Equal(number, new PackedReader(writer.Written).Count());
            }
        }
    }

    [ScaledFact]
    public void Numbers_and_strings_round_trip_in_order() =>
        Gen.Select(Gen.Long, Gen.ULong, AnyText)
            .Array[0, 40]
            .Sample(
                written =>
                {
                    var writer = new PackedWriter();
                    foreach ((long number, ulong count, string text) in written)
                    {
                        writer.Number(number);
                        writer.Count(count);
                        writer.Text(text);
                    }

                    var reader = new PackedReader(writer.Written);
                    foreach ((long number, ulong count, string text) in written)
                    {
                        Assert.Equal(number, reader.Number());
                        Assert.Equal(count, reader.Count());
                        Assert.Equal(text, reader.Text());
                    }
                },
                iter: TestScale.Iterations(1000),
                threads: 1
            );

    private static readonly byte[][] Pieces =
    [
        .. Enumerable
            .Range(0, 50)
            .Select(piece =>
                Enumerable
                    .Range(piece, piece * piece * piece)
                    .Select(number => (byte)(number % 251))
                    .ToArray()
            ),
    ];

    private static byte[][] RoundTrip(Archive archive)
    {
        ArchivedBytes[] kept = [.. Pieces.Select(piece => archive.Add(piece))];
        return [.. kept.Select(piece => piece.Read().ToArray())];
    }
}
