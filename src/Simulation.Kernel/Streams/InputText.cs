using System.IO.Compression;
using System.Text;

namespace Simulation.Kernel.Streams;

/// <summary>Opens the files that users provide, which may be compressed and may be pipes.</summary>
/// <remarks>
/// A gzip stream that is cut off throws <see cref="InvalidDataException"/>, because simlab's programs set the runtime
/// switch <see cref="StrictGzipSwitch"/>.
/// </remarks>
internal static class InputText
{
    public const string StrictGzipSwitch = "System.IO.Compression.UseStrictValidation";

    /// <summary>What to tell the user about a <see cref="DecoderFallbackException"/>.</summary>
    public const string NotUtf8 = "the text is not UTF-8: save the file as UTF-8 text";

    private const int BufferBytes = 1 << 16;

    /// <summary>Returns the content of a stream, decompressed if it starts as gzip does.</summary>
    public static PeekStream Decompress(PeekStream bytes) =>
        bytes.Head is [0x1F, 0x8B, ..] ? new(new GZipStream(bytes, CompressionMode.Decompress)) : bytes;

    /// <summary>Returns a reader of UTF-8, or of UTF-16 with a byte order mark. It throws on invalid UTF-8.</summary>
    public static StreamReader Read(Stream bytes) =>
        new(
            Decompress(new PeekStream(bytes)),
            new UTF8Encoding(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true),
            detectEncodingFromByteOrderMarks: true,
            BufferBytes
        );
}
