using System.Buffers.Binary;
using System.Text;

namespace Simulation.Applications.Amqp.Wire;

/// <summary>
/// Reads the data types of AMQP 0-9-1, and throws <see cref="AmqpException"/> for malformed input. A string has one
/// character for each byte, so that any bytes are written back unchanged.
/// </summary>
internal sealed class AmqpReader(ReadOnlyMemory<byte> input, int depth = 0)
{
    private const int DepthMax = 64;

    private ReadOnlyMemory<byte> _rest = input;

    public byte Octet() => Take(1).Span[0];

    public ushort Short() => BinaryPrimitives.ReadUInt16BigEndian(Take(2).Span);

    public int Long() => BinaryPrimitives.ReadInt32BigEndian(Take(4).Span);

    public long LongLong() => BinaryPrimitives.ReadInt64BigEndian(Take(8).Span);

    public string ShortString() => Text(Octet());

    public string LongString() => Text(Long());

    /// <summary>Skips the reserved field with which many methods start, and reads the name that follows it.</summary>
    public string FirstName()
    {
        Short();
        return ShortString();
    }

    public bool Bit() => (Octet() & 1) != 0;

    /// <summary>Reads consecutive bit fields, of which a method has at most five.</summary>
    public (bool, bool, bool, bool, bool) Bits()
    {
        int bits = Octet();
        return ((bits & 1) != 0, (bits & 2) != 0, (bits & 4) != 0, (bits & 8) != 0, (bits & 16) != 0);
    }

    public FieldTable Table()
    {
        FieldTable table = [];
        AmqpReader entries = Nested();
        while (!entries._rest.IsEmpty)
        {
            table.TryAdd(entries.ShortString(), entries.Field());
        }

        return table;
    }

    private object Field()
    {
        char type = (char)Octet();
        return type switch
        {
            'S' => LongString(),
            't' => Octet() != 0,
            'F' => Table(),
            'A' => Nested().Items(),
            'x' => Take(Long()).ToArray(),
            _ => new Scalar(type, Unsigned(Scalar.SizeOf(type))),
        };
    }

    private object[] Items()
    {
        List<object> items = [];
        while (!_rest.IsEmpty)
        {
            items.Add(Field());
        }

        return [.. items];
    }

    private long Unsigned(int sizeBytes) => sizeBytes == 0 ? 0 : (Unsigned(sizeBytes - 1) << 8) | Octet();

    private AmqpReader Nested() =>
        depth < DepthMax
            ? new AmqpReader(Take(Long()), depth + 1)
            : throw new AmqpException(ReplyCode.SyntaxError, $"fields are nested more than {DepthMax} deep");

    private string Text(int count) => Encoding.Latin1.GetString(Take(count).Span);

    private ReadOnlyMemory<byte> Take(int count)
    {
        if (count < 0 || count > _rest.Length)
        {
            throw new AmqpException(ReplyCode.FrameError, "a field is longer than its frame");
        }

        ReadOnlyMemory<byte> taken = _rest[..count];
        _rest = _rest[count..];
        return taken;
    }
}
