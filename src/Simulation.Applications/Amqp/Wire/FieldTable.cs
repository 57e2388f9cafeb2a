namespace Simulation.Applications.Amqp.Wire;

/// <summary>
/// Arguments or headers. A value is a string, a Boolean, a <see cref="Scalar"/>, bytes, a table or an array of values.
/// </summary>
internal sealed class FieldTable(IEnumerable<KeyValuePair<string, object>>? entries = null)
    : OrderedDictionary<string, object>(entries ?? [], StringComparer.Ordinal)
{
    /// <summary>Compares two values, ignoring the widths of integers and the order of table entries.</summary>
    public static bool AreEqual(object? left, object? right) =>
        (left, right) switch
        {
            (Scalar { Integer: { } one }, Scalar other) => one == other.Integer,
            (byte[] one, byte[] other) => one.AsSpan().SequenceEqual(other),
            (object[] one, object[] other) => one.Length == other.Length
                && one.Zip(other).All(pair => AreEqual(pair.First, pair.Second)),
            (FieldTable one, FieldTable other) => one.Count == other.Count
                && one.All(entry => AreEqual(entry.Value, other.Find(entry.Key))),
            _ => Equals(left, right),
        };

    /// <summary>Returns a value, or null if it is absent.</summary>
    public object? Find(string name) => TryGetValue(name, out object? value) ? value : null;

    /// <summary>Returns a value if it is a string, or else null.</summary>
    public string? Text(string name) => Find(name) as string;

    /// <summary>Returns a value if it is an integer, or else null.</summary>
    public long? Integer(string name) => (Find(name) as Scalar)?.Integer;
}

/// <summary>A field of a fixed size, such as a number, as its type tag and its bytes.</summary>
internal sealed record Scalar(char Type, long Bits)
{
    /// <summary>The value if the field is an integer, or else null.</summary>
    public long? Integer =>
        Type switch
        {
            'b' => unchecked((sbyte)Bits),
            's' => unchecked((short)Bits),
            'I' => unchecked((int)Bits),
            'B' or 'u' or 'i' or 'l' => Bits,
            _ => null,
        };

    public bool IsVoid => Type == 'V';

    public static Scalar Of(long number) => new('l', number);

    public static Scalar Timestamp(long unixSeconds) => new('T', unixSeconds);

    /// <summary>Returns the size in bytes for one of RabbitMQ's type tags.</summary>
    public static int SizeOf(char type) =>
        type switch
        {
            'V' => 0,
            'b' or 'B' => 1,
            's' or 'u' => 2,
            'I' or 'i' or 'f' => 4,
            'D' => 5,
            'l' or 'd' or 'T' => 8,
            _ => throw new AmqpException(ReplyCode.SyntaxError, $"unknown field type {(int)type}"),
        };

    public override string ToString() => $"{Integer ?? Bits}";
}
