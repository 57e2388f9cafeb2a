using System.Text;
using Simulation.Kernel.Networking;

namespace Simulation.Applications.Sockets;

/// <summary>Bytes on a TCP connection. An empty array is the FIN of a half-close.</summary>
/// <param name="bytes">The bytes, which must not change afterwards.</param>
/// <param name="opaqueContent">What the bytes are if they differ in every run, such as TLS, or else null.</param>
internal sealed class TcpData(byte[] bytes, string? opaqueContent) : ISized
{
    private const int PreviewLength = 60;

    /// <summary>The number of bytes that are searched for the end of HTTP headers.</summary>
    private const int HeadLengthMax = 1_024;

    public static TcpData Fin { get; } = new([], opaqueContent: null);

    public byte[] Bytes => bytes;

    public long PayloadBytes => bytes.Length;

    /// <summary>The FNV-1a hash of the bytes, or their number if they are opaque.</summary>
    public ulong Hash { get; } = opaqueContent is not null ? (ulong)bytes.Length : HashOf(bytes);

    /// <summary>Returns whether bytes start with a TLS record that contains a ClientHello.</summary>
    public static bool IsClientHello(ReadOnlySpan<byte> data) =>
        data is [0x16, 0x03, <= 0x04, _, _, 0x01, ..];

    public override string ToString()
    {
        if (bytes.Length == 0 || opaqueContent is not null)
        {
            return opaqueContent is null ? "TcpData FIN" : $"TcpData {bytes.Length} bytes of {opaqueContent}";
        }

        string text = WithoutHttpHeaders(
            Encoding.Latin1.GetString(bytes, 0, Math.Min(bytes.Length, HeadLengthMax))
        );
        string preview = string.Concat(
            text.Take(PreviewLength).Select(one => one is >= ' ' and <= '~' ? one : '.')
        );
        return $"TcpData {bytes.Length} bytes #{Hash >> 32:x8} {preview}";
    }

    /// <summary>Returns the start line and the body of an HTTP/1 message. Other data is returned unchanged.</summary>
    private static string WithoutHttpHeaders(string text)
    {
        string startLine = text.Split("\r\n", 2)[0];
        string body = text.Split("\r\n\r\n", 2).ElementAtOrDefault(1) ?? "";
        return startLine.Contains("HTTP/1.", StringComparison.Ordinal)
            ? $"{startLine} {body.ReplaceLineEndings(" ")}".TrimEnd()
            : text;
    }

    private static ulong HashOf(byte[] data)
    {
        ulong hash = 0xCBF29CE484222325;
        foreach (byte value in data)
        {
            hash = unchecked((hash ^ value) * 0x100000001B3);
        }

        return hash;
    }
}
