using System.Buffers;
using System.Globalization;
using Simulation.Kernel;

namespace Simulation.Histories;

/// <summary>
/// What a client wrote or read: nothing, a whole number, a text, or a list of values (as for cas).
/// </summary>
public readonly record struct Value : ISpanFormattable
{
    private static readonly SearchValues<char> NeverEscaped = SearchValues.Create(
        " -./0123456789:ABCDEFGHIJKLMNOPQRSTUVWXYZ_abcdefghijklmnopqrstuvwxyz"
    );

    private readonly object? _reference;

    /// <summary>
    /// The whole number; for a list where in the array it begins, and in the lower half how many items it has.
    /// </summary>
    private readonly long _number;

    private Value(object? reference, long number)
    {
        _reference = reference;
        _number = number;
    }

    /// <summary>No value: a register before its first write, or a result that is not known.</summary>
    public static Value Nil => default;

    /// <summary>Whether this is <see cref="Nil"/>.</summary>
    public bool IsNil => _reference is null;

    /// <summary>Whether this is a whole number.</summary>
    public bool IsNumber => _reference is ValueSize;

    /// <summary>How large the value is that the number stands for; null when this is no number.</summary>
    public ValueSize? Size => _reference as ValueSize;

    /// <summary>The whole number; asked only of one.</summary>
    public long AsNumber => IsNumber ? _number : throw new InvariantViolation("the value is a number");

    /// <summary>The text, or null when it is no text.</summary>
    public string? AsText => _reference as string;

    /// <summary>Whether this is a list.</summary>
    public bool IsList => _reference is Value[];

    /// <summary>The list, or null when it is no list.</summary>
    public IReadOnlyList<Value>? AsList =>
        _reference is Value[] items && items.Length != _number
            ? (IReadOnlyList<Value>)new ArraySegment<Value>(items, Start, Count)
            : _reference as Value[];

    /// <summary>The items of the list; none when it is no list.</summary>
    public ReadOnlySpan<Value> Items => _reference is Value[] items ? items.AsSpan(Start, Count) : default;

    /// <summary>Where it lies, for whoever has the processor fetch it.</summary>
    internal object? Reference => _reference;

    private int Start => unchecked((int)(_number >> 32));

    private int Count => unchecked((int)_number);

    /// <summary>A whole number.</summary>
    public static Value Of(long number) => new(ValueSize.OfNumber, number);

    /// <summary>A whole number that stands for a value of a size; equal to the same number of any size.</summary>
    public static Value Of(long number, ValueSize size) => new(size, number);

    /// <summary>A text.</summary>
    public static Value Of(string text) => new(text, 0);

    /// <summary>A list, owned by the value from now on.</summary>
    public static Value Of(params Value[] items) => new(items, items.Length);

    /// <summary>The list of the first items of an array that other lists begin with, too.</summary>
    public static Value OfFirst(Value[] items, int count) => new(items, count);

    /// <summary>The list of some items of an array, which are never changed from now on.</summary>
    internal static Value OfPart(Value[] items, int start, int count) =>
        new(items, ((long)start << 32) | (uint)count);

    /// <summary>An equal value whose lists are its own, as of an operation that is only lent.</summary>
    public Value Copy() => IsList ? Of([.. AsList!.Select(item => item.Copy())]) : this;

    /// <inheritdoc/>
    public bool Equals(Value other) =>
        ReferenceEquals(_reference, other._reference)
            ? _number == other._number || (IsList && Items.SequenceEqual(other.Items))
            : (_reference, other._reference) switch
            {
                (string left, string right) => string.Equals(left, right, StringComparison.Ordinal),
                (Value[], Value[]) => Items.SequenceEqual(other.Items),
                (ValueSize, ValueSize) => _number == other._number,
                _ => false,
            };

    /// <inheritdoc/>
    public override int GetHashCode() =>
        _reference switch
        {
            null => 0,
            string text => text.GetHashCode(StringComparison.Ordinal),
            Value[] => HashOf(Items),
            _ => _number.GetHashCode(),
        };

    /// <summary>The value as JSON writes it, so that logs, reports and histories agree.</summary>
    public override string ToString() =>
        IsNumber
            ? _number.ToString(CultureInfo.InvariantCulture)
            : string.Create(CultureInfo.InvariantCulture, $"{this}");

    /// <inheritdoc/>
    string IFormattable.ToString(string? format, IFormatProvider? formatProvider) => ToString();

    /// <inheritdoc/>
    bool ISpanFormattable.TryFormat(
        Span<char> destination,
        out int charsWritten,
        ReadOnlySpan<char> format,
        IFormatProvider? provider
    )
    {
        charsWritten = 0;
        return TryAppend(destination, ref charsWritten);
    }

    private bool TryAppend(Span<char> line, ref int length)
    {
        if (IsNumber)
        {
            bool fits = _number.TryFormat(
                line[length..],
                out int count,
                default,
                CultureInfo.InvariantCulture
            );
            length += count;
            return fits;
        }

        if (AsText is { } text)
        {
            return text.AsSpan().ContainsAnyExcept(NeverEscaped)
                ? TryAppend(line, ref length, System.Text.Json.JsonSerializer.Serialize(text))
                : TryAppend(line, ref length, "\"")
                    && TryAppend(line, ref length, text)
                    && TryAppend(line, ref length, "\"");
        }

        if (IsNil || Items.IsEmpty)
        {
            return TryAppend(line, ref length, IsNil ? "null" : "[]");
        }

        string before = "[";
        foreach (Value item in Items)
        {
            if (!TryAppend(line, ref length, before) || !item.TryAppend(line, ref length))
            {
                return false;
            }

            before = ",";
        }

        return TryAppend(line, ref length, "]");
    }

    private static bool TryAppend(Span<char> line, ref int length, string text)
    {
        bool fits = text.TryCopyTo(line[length..]);
        length += fits ? text.Length : 0;
        return fits;
    }

    private static int HashOf(ReadOnlySpan<Value> list)
    {
        int hash = list.Length;
        foreach (Value item in list)
        {
            hash = unchecked((hash * 16_777_619) ^ item.GetHashCode());
        }

        return hash;
    }
}
