using System.Buffers;
using System.Buffers.Binary;
using System.Text;
using Simulation.Kernel;

namespace Simulation.Applications.Amqp.Wire;

/// <summary>Writes the data types that <see cref="AmqpReader"/> reads.</summary>
internal sealed class AmqpWriter()
{
    private readonly ArrayBufferWriter<byte> _buffer = new();

    /// <summary>Starts the payload of a method frame.</summary>
    public AmqpWriter(Method method)
        : this() => Long((int)method);

    public ReadOnlyMemory<byte> Written => _buffer.WrittenMemory;

    /// <summary>Removes bytes from the start.</summary>
    public void Discard(int count)
    {
        ReadOnlySpan<byte> rest = _buffer.WrittenSpan[count..];
        _buffer.ResetWrittenCount();
        _buffer.Write(rest);
    }

    public AmqpWriter Bit(bool value) => Octet(value ? 1 : 0);

    public AmqpWriter Octet(int value) => Unsigned(value, 1);

    public AmqpWriter Short(int value) => Unsigned(value, 2);

    public AmqpWriter Long(int value) => Unsigned(value, 4);

    public AmqpWriter LongLong(long value) => Unsigned(value, 8);

    /// <summary>Writes up to the first 255 characters of a string.</summary>
    public AmqpWriter ShortString(string text)
    {
        int length = Math.Min(text.Length, byte.MaxValue);
        return Octet(length).Text(text.AsSpan(0, length));
    }

    public AmqpWriter LongString(string text) => Long(text.Length).Text(text);

    public AmqpWriter Bytes(ReadOnlySpan<byte> bytes)
    {
        _buffer.Write(bytes);
        return this;
    }

    public AmqpWriter Table(FieldTable table) =>
        Sized(
            table.Aggregate(new AmqpWriter(), (all, one) => all.ShortString(one.Key).Field(one.Value)).Written
        );

    private AmqpWriter Field(object value) =>
        value switch
        {
            string text => Octet('S').LongString(text),
            bool flag => Octet('t').Bit(flag),
            FieldTable table => Octet('F').Table(table),
            object[] items => Octet('A')
                .Sized(items.Aggregate(new AmqpWriter(), (all, one) => all.Field(one)).Written),
            byte[] bytes => Octet('x').Sized(bytes),
            Scalar scalar => Octet(scalar.Type).Unsigned(scalar.Bits, Scalar.SizeOf(scalar.Type)),
            _ => throw new InvariantViolation("a field has one of the types of AMQP"),
        };

    private AmqpWriter Sized(ReadOnlyMemory<byte> bytes) => Long(bytes.Length).Bytes(bytes.Span);

    private AmqpWriter Text(ReadOnlySpan<char> text)
    {
        Encoding.Latin1.GetBytes(text, _buffer);
        return this;
    }

    private AmqpWriter Unsigned(long value, int sizeBytes)
    {
        Span<byte> bytes = stackalloc byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(bytes, value);
        return Bytes(bytes[^sizeBytes..]);
    }
}
