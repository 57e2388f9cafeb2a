using System.Collections;
using System.Globalization;

namespace Simulation.Kernel.Tracing;

/// <summary>
/// Formats messages for traces. A record is shown as its name and properties, and a list as its items or its
/// length. A message that overrides <c>ToString</c> uses that method.
/// </summary>
/// <remarks>
/// A run formats millions of messages of a few dozen types, so each type's layout is cached and the buffer is
/// reused. This class is not thread-safe.
/// </remarks>
internal sealed class MessageLine
{
    private const int ItemsShownMax = 3;

    /// <summary>An upper bound on the length of a formatted integer.</summary>
    private const int DigitsMax = 24;

    private readonly Dictionary<Type, MessageLayout> _layouts = [];
    private char[] _text = new char[512];
    private int _length;

    /// <summary>The most recently formatted message. The next call to <see cref="Write"/> overwrites it.</summary>
    public ReadOnlySpan<char> Text => _text.AsSpan(0, _length);

    /// <summary>Formats a message into <see cref="Text"/>.</summary>
    public void Write(object message)
    {
        _length = 0;
        Append(message, depth: 0);
    }

    /// <summary>Appends a property value, without boxing integers and booleans.</summary>
    internal void Append<T>(T value, int depth)
    {
        if (typeof(T) == typeof(int))
        {
            Append((int)(object)value!);
        }
        else if (typeof(T) == typeof(long))
        {
            Append((long)(object)value!);
        }
        else if (typeof(T) == typeof(bool))
        {
            Append((bool)(object)value! ? bool.TrueString : bool.FalseString);
        }
        else
        {
            Append((object?)value, depth);
        }
    }

    private void Append(object? value, int depth)
    {
        switch (value)
        {
            case null:
                break;
            case string text:
                Append(text);
                break;
            case ICollection items when items.Count <= ItemsShownMax && depth < 2:
                AppendItems(items, depth + 1);
                break;
            case ICollection items:
                Append("[");
                Append(items.Count);
                Append(" items]");
                break;
            default:
                MessageLayout shape = LayoutOf(value.GetType());
                if (shape.Parts is { } parts)
                {
                    AppendRecord(value, depth == 0 ? shape.Name : "", parts, depth + 1);
                }
                else
                {
                    Append(value.ToString());
                }

                break;
        }
    }

    private void AppendItems(ICollection items, int depth)
    {
        Append("[");
        bool isFirst = true;
        foreach (object? item in items)
        {
            Append(isFirst ? "" : ", ");
            Append(item, depth);
            isFirst = false;
        }

        Append("]");
    }

    /// <summary>Appends a record, omitting properties that are empty or null.</summary>
    private void AppendRecord(object record, string name, PropertyFormatter[] parts, int depth)
    {
        int start = _length;
        Append(name);
        bool isFirst = true;
        foreach (PropertyFormatter part in parts)
        {
            int before = _length;
            Append(isFirst ? "" : " ");
            Append(part.Label);
            int from = _length;
            part.Write(record, this, depth);
            if (_text.AsSpan(from, _length - from) is "" or "null")
            {
                _length = before;
            }
            else
            {
                isFirst = false;
            }
        }

        _length = start + _text.AsSpan(start, _length - start).TrimEnd().Length;
    }

    private void Append(ReadOnlySpan<char> text)
    {
        text.CopyTo(Reserve(text.Length));
        _length += text.Length;
    }

    private void Append(long number)
    {
        number.TryFormat(Reserve(DigitsMax), out int written, default, CultureInfo.InvariantCulture);
        _length += written;
    }

    private Span<char> Reserve(int length)
    {
        if (_text.Length - _length < length)
        {
            Array.Resize(ref _text, (_length + length) * 2);
        }

        return _text.AsSpan(_length);
    }

    private MessageLayout LayoutOf(Type type)
    {
        if (!_layouts.TryGetValue(type, out MessageLayout? shape))
        {
            shape = MessageLayout.Of(type);
            _layouts.Add(type, shape);
        }

        return shape;
    }
}
