using System.Runtime.CompilerServices;
using Simulation.Kernel.Archives;

namespace Simulation.Histories;

/// <summary>
/// Serializes names and values for an archive. Repeated names are replaced by numbers. Long flat lists stay
/// in memory, because many operations may share them.
/// </summary>
internal sealed class PackedValues
{
    /// <summary>
    /// The maximum number of interned keys, functions and errors. Further names are written in full.
    /// </summary>
    private const int MaxNames = 1 << 16;

    /// <summary>The maximum length of a flat list that is serialized instead of kept in memory.</summary>
    private const int MaxListItems = 64;

    /// <summary>
    /// The number of low bits of a value's header that hold its type. The other bits hold a number, length or
    /// index.
    /// </summary>
    private const int ShapeBits = 3;

    private const int NoName = 0;
    private const int InlineName = 1;
    private const int FirstNameNumber = 2;

    private readonly Dictionary<string, int> _numberByName = new(StringComparer.Ordinal);
    private readonly List<string> _names = [];

    /// <summary>
    /// A cache of recently written names, compared by reference. Most names recur as the same string
    /// instance.
    /// </summary>
    private readonly (string? Name, int Number)[] _recentNames = new (string?, int)[256];
    private readonly List<Value> _largeValues = [];
    private readonly List<ValueSize> _sizes = [];
    private string? _lastInlineText;

    private enum Shape
    {
        Nil,
        Number,
        SizedNumber,
        Text,
        List,
        Large,
    }

    /// <summary>Writes a name that is likely to recur.</summary>
    public void WriteName(PackedWriter writer, string? name)
    {
        int number = name is null ? NoName : NumberOf(name, isName: true);
        writer.Count((uint)number);
        if (number == InlineName)
        {
            writer.Text(name!);
        }
    }

    /// <summary>Reads a name written by <see cref="WriteName"/>.</summary>
    public string? ReadName(ref PackedReader reader) => NameOf((int)reader.Count(), ref reader);

    /// <summary>Writes a value.</summary>
    public void Write(PackedWriter writer, Value value)
    {
        if (IsSmallNumber(value))
        {
            WriteHeader(writer, Shape.Number, value.AsNumber);
        }
        else if (value.Size is { } size)
        {
            WriteSized(writer, value.AsNumber, size);
        }
        else if (value.IsNil)
        {
            WriteHeader(writer, Shape.Nil, 0);
        }
        else if (value.AsText is { } text)
        {
            int number = NumberOf(text, isName: ReferenceEquals(text, _lastInlineText));
            WriteHeader(writer, Shape.Text, number);
            if (number == InlineName)
            {
                writer.Text(_lastInlineText = text);
            }
        }
        else if (value.Items is { Length: > MaxListItems } items && !items[0].IsList)
        {
            WriteHeader(writer, Shape.Large, _largeValues.Count);
            _largeValues.Add(value);
        }
        else
        {
            WriteHeader(writer, Shape.List, value.Items.Length);
            foreach (Value item in value.Items)
            {
                // Most items are small numbers, so avoid the recursive call for them.
                if (IsSmallNumber(item))
                {
                    WriteHeader(writer, Shape.Number, item.AsNumber);
                }
                else
                {
                    Write(writer, item);
                }
            }
        }
    }

    /// <summary>Reads a value written by <see cref="Write"/>.</summary>
    /// <param name="reader">The reader, positioned at the value.</param>
    /// <param name="lists">The allocator for lists, or null to allocate an array for each list.</param>
    public Value Read(ref PackedReader reader, ListSlab? lists = null)
    {
        long head = (long)reader.Count();
        long rest = head >> ShapeBits;
        return (Shape)(head & ((1 << ShapeBits) - 1)) switch
        {
            Shape.Nil => Value.Nil,
            Shape.Number => Value.Of(rest),
            Shape.SizedNumber => Value.Of(reader.Number(), _sizes[(int)rest]),
            Shape.Text => Value.Of(NameOf((int)rest, ref reader)!),
            Shape.List => ReadList((int)rest, ref reader, lists),
            Shape.Large => _largeValues[(int)rest],
        };
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static bool IsSmallNumber(in Value value) =>
        value.Size == ValueSize.OfNumber && value.AsNumber is >= 0 and <= long.MaxValue >> ShapeBits;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void WriteHeader(PackedWriter writer, Shape shape, long rest) =>
        writer.Count((ulong)((rest << ShapeBits) | (long)shape));

    private void WriteSized(PackedWriter writer, long number, ValueSize size)
    {
        if (!_sizes.Contains(size))
        {
            _sizes.Add(size);
        }

        WriteHeader(writer, Shape.SizedNumber, _sizes.IndexOf(size));
        writer.Number(number);
    }

    private Value ReadList(int count, ref PackedReader reader, ListSlab? lists)
    {
        Span<Value> items;
        Value list;
        if (lists is null)
        {
            var own = new Value[count];
            items = own;
            list = Value.Of(own);
        }
        else
        {
            list = lists.Add(count, out items);
        }

        foreach (ref Value item in items)
        {
            item = Read(ref reader, lists);
        }

        return list;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private string? NameOf(int number, ref PackedReader reader) =>
        number switch
        {
            NoName => null,
            InlineName => reader.Text(),
            _ => _names[number - FirstNameNumber],
        };

    /// <summary>
    /// Interns names, and string values that occur twice in a row. Most other strings occur only once.
    /// </summary>
    private int NumberOf(string text, bool isName)
    {
        int mix = text.Length < 2 ? 0 : text[^1] + (10 * text[^2]) + (100 * text.Length);
        ref (string? Name, int Number) recent = ref _recentNames[mix & (_recentNames.Length - 1)];
        if (!ReferenceEquals(recent.Name, text))
        {
            if (!_numberByName.TryGetValue(text, out int number))
            {
                if (!isName || _names.Count == MaxNames)
                {
                    return InlineName;
                }

                _numberByName.Add(text, number = _names.Count);
                _names.Add(text);
            }

            recent = (text, number);
        }

        return recent.Number + FirstNameNumber;
    }
}
