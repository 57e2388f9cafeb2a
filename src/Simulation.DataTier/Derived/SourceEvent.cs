using Simulation.Histories;

namespace Simulation.DataTier.Derived;

/// <summary>A change in the source that must be delivered to the sink.</summary>
/// <param name="Version">A number that increases with every write of the key.</param>
/// <param name="Key">The written key.</param>
/// <param name="Payload">The new value.</param>
/// <param name="Operation">The operation that wrote the value.</param>
/// <param name="Row">The key of the outbox row, or null if there is none.</param>
internal readonly record struct SourceEvent(
    long Version,
    string Key,
    Value Payload,
    int Operation,
    string? Row
)
{
    /// <summary>The version of a key that was never written.</summary>
    public const long NoVersion = -1;

    /// <summary>The prefix of outbox row keys, and the start of their range.</summary>
    public const string RowPrefix = "outbox/";

    /// <summary>The exclusive end of the range of outbox row keys.</summary>
    public const string RowRangeEnd = "outbox0";

    /// <summary>The key prefix of the copy that a blue-green rebuild creates.</summary>
    public const string SecondCopyPrefix = "rebuilt/";

    /// <summary>The sink key that is set once reads use the second copy.</summary>
    public const string AliasKey = "alias/projection";

    /// <summary>Returns the key of an operation's outbox row.</summary>
    public static string OutboxKeyOf(int client, int operation) => $"{RowPrefix}{client}/{operation}";

    /// <summary>
    /// Pairs a value with its version, as stored in the sink and, with an outbox, in the source.
    /// </summary>
    public static Value WithVersion(long version, Value payload) => Value.Of(Value.Of(version), payload);

    /// <summary>Returns the version of a stored value, or <see cref="NoVersion"/> if it has none.</summary>
    public static long VersionOf(Value stored) =>
        stored.Items is [{ IsNumber: true } version, _] ? version.AsNumber : NoVersion;

    /// <summary>Returns the payload of a stored value, or nil if it has no version.</summary>
    public static Value PayloadOf(Value stored) => stored.Items is [_, var payload] ? payload : Value.Nil;

    /// <summary>Encodes the event as an outbox row.</summary>
    public Value ToRow() => Value.Of(Value.Of(Key), Value.Of(Version), Payload, Value.Of((long)Operation));

    /// <summary>Decodes an outbox row.</summary>
    public static SourceEvent FromRow(string row, Value content)
    {
        ReadOnlySpan<Value> parts = content.Items;
        return new SourceEvent(
            parts[1].AsNumber,
            parts[0].AsText!,
            parts[2],
            checked((int)parts[3].AsNumber),
            row
        );
    }
}
