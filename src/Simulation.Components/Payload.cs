using Simulation.Components.Stores;
using Simulation.Histories;

namespace Simulation.Components;

/// <summary>
/// Computes message payload sizes in bytes, by the same rules for all protocols. A character takes 1 byte, a number
/// 8 or the size of the value it represents, a list 8 plus its items, and nil 0. Each log entry, version or clock
/// entry adds <see cref="Mark"/>.
/// </summary>
internal static class Payload
{
    /// <summary>The size of a number, hash or position.</summary>
    public const int Number = sizeof(long);

    /// <summary>The size of an entry's metadata, such as an origin and a counter, or a term and an index.</summary>
    public const int Mark = 2 * Number;

    /// <summary>Returns the size of a value.</summary>
    public static long Of(Value value)
    {
        if ((value.Size ?? value.PreloadedSize) is { } size)
        {
            return size.Bytes;
        }

        return value.AsText?.Length + value.AttachedBytes ?? (value.IsList ? Number + Of(value.Items) : 0);
    }

    /// <summary>
    /// Returns the size of a reference to a value, such as its version. Every number counts as 8 bytes, whatever
    /// size it represents.
    /// </summary>
    public static long OfName(Value value)
    {
        if (!value.IsList)
        {
            return value.IsNumber ? Number : Of(value) - value.AttachedBytes;
        }

        long size = Number;
        foreach (Value item in value.Items)
        {
            size += OfName(item);
        }

        return size;
    }

    /// <summary>
    /// Returns the size of a value minus <see cref="OfName"/>, for entries whose <see cref="Mark"/> already
    /// identifies the value.
    /// </summary>
    public static long Beyond(Value value) => Of(value) - OfName(value);

    /// <summary>Returns the size of a key and its value.</summary>
    public static long Of(string key, Value value) => key.Length + Of(value);

    /// <summary>Returns the size of a session token, or 0 for null.</summary>
    public static long Of(SessionToken? token) => token?.SizeBytes ?? 0;

    /// <summary>Returns the total size of several values.</summary>
    public static long Of(ReadOnlySpan<Value> values)
    {
        long size = 0;
        foreach (Value value in values)
        {
            size += Of(value);
        }

        return size;
    }

    /// <summary>Returns the total size of the entries of an array.</summary>
    internal static long Sum<T>(T[] entries, Func<T, long> size)
    {
        long sum = 0;
        foreach (T entry in entries)
        {
            sum += size(entry);
        }

        return sum;
    }

    /// <summary>Returns the total size of the entries of a list.</summary>
    /// <param name="size">Returns the size of one entry.</param>
    public static long Sum<T>(IReadOnlyList<T> entries, Func<T, long> size)
    {
        long sum = 0;
        for (int place = 0; place < entries.Count; place++)
        {
            sum += size(entries[place]);
        }

        return sum;
    }
}
