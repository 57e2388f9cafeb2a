using System.Buffers.Binary;

namespace Simulation.Applications.Amqp.Wire;

internal enum FrameType
{
    Method = 1,
    Header = 2,
    Body = 3,
    Heartbeat = 8,
}

/// <summary>A frame of AMQP 0-9-1. Its payload refers to the buffer from which it was parsed.</summary>
internal readonly record struct Frame(FrameType Type, int Channel, ReadOnlyMemory<byte> Payload)
{
    /// <summary>The size of a frame without its payload.</summary>
    public const int OverheadBytes = HeaderBytes + 1;

    private const int HeaderBytes = 7;
    private const byte EndMarker = 0xCE;

    /// <summary>The bytes with which a client starts a connection.</summary>
    public static ReadOnlySpan<byte> ProtocolHeader => "AMQP\0\0\u0009\u0001"u8;

    public int SizeBytes => Payload.Length + OverheadBytes;

    /// <summary>Returns the first frame of the input, or null if it is incomplete.</summary>
    /// <exception cref="AmqpException">The frame is malformed or too large.</exception>
    public static Frame? Parse(ReadOnlyMemory<byte> input, int payloadBytesMax)
    {
        ReadOnlySpan<byte> bytes = input.Span;
        if (bytes.Length < HeaderBytes)
        {
            return null;
        }

        uint size = BinaryPrimitives.ReadUInt32BigEndian(bytes[3..]);
        if (size > payloadBytesMax)
        {
            throw new AmqpException(ReplyCode.FrameError, $"frame_too_large: {size} bytes");
        }

        if (bytes.Length < size + OverheadBytes)
        {
            return null;
        }

        var type = (FrameType)bytes[0];
        return bytes[HeaderBytes + (int)size] == EndMarker && Enum.IsDefined(type)
            ? new Frame(
                type,
                BinaryPrimitives.ReadUInt16BigEndian(bytes[1..]),
                input.Slice(HeaderBytes, (int)size)
            )
            : throw new AmqpException(ReplyCode.FrameError, "invalid frame type or end marker");
    }

    public void WriteTo(AmqpWriter output) =>
        output.Octet((int)Type).Short(Channel).Long(Payload.Length).Bytes(Payload.Span).Octet(EndMarker);
}
