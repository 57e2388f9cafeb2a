namespace Simulation.Applications.Amqp.Wire;

/// <summary>The properties of a message, in their order on the wire.</summary>
internal enum Property
{
    ContentType,
    ContentEncoding,
    Headers,
    DeliveryMode,
    Priority,
    CorrelationId,
    ReplyTo,
    Expiration,
    MessageId,
    Timestamp,
    Type,
    UserId,
    AppId,
    ClusterId,
}

/// <summary>The immutable property list of a content header.</summary>
internal sealed class MessageProperties(object?[] values)
{
    private static readonly Property[] All = Enum.GetValues<Property>();

    /// <summary>The headers, which the caller must not change.</summary>
    public FieldTable Headers => this[Property.Headers] as FieldTable ?? [];

    public bool IsPersistent => this[Property.DeliveryMode] is (byte)2;

    /// <summary>The value of a property, or null if it is absent.</summary>
    public object? this[Property property] => values[(int)property];

    public static MessageProperties Read(AmqpReader reader)
    {
        int flags = reader.Short();
        object? ValueOf(Property property) =>
            property switch
            {
                _ when (flags & FlagOf(property)) == 0 => null,
                Property.Headers => reader.Table(),
                Property.DeliveryMode or Property.Priority => reader.Octet(),
                Property.Timestamp => reader.LongLong(),
                _ => reader.ShortString(),
            };
        return new MessageProperties(Array.ConvertAll(All, ValueOf));
    }

    public MessageProperties With(Property property, object? value) =>
        new(Array.ConvertAll(All, one => one == property ? value : this[one]));

    public AmqpWriter WriteTo(AmqpWriter writer) =>
        values.Aggregate(
            writer.Short(All.Sum(property => this[property] is null ? 0 : FlagOf(property))),
            (output, value) =>
                value switch
                {
                    FieldTable table => output.Table(table),
                    byte octet => output.Octet(octet),
                    long timestamp => output.LongLong(timestamp),
                    string text => output.ShortString(text),
                    _ => output,
                }
        );

    private static int FlagOf(Property property) => 0x8000 >> (int)property;
}
