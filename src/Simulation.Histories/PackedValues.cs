using Simulation.Kernel;
using Simulation.Kernel.Archives;

namespace Simulation.Histories;

/// <summary>
/// Writes names and values for an archive. Names that come again and again are numbered, and long plain lists, which
/// many operations may share, stay in memory as they are.
/// </summary>
public sealed class PackedValues
{
    /// <summary>So many different names are numbered: keys, functions and errors; others are spelt out.</summary>
    private const int NamesMax = 1 << 16;

    /// <summary>A list of more numbers or texts than this stays as it is.</summary>
    private const int ItemsMax = 64;

    private const int NoName = 0;
    private const int SpeltOut = 1;
    private const int FirstNumber = 2;

    private readonly Dictionary<string, int> _numbers = new(StringComparer.Ordinal);
    private readonly List<string> _names = [];

    /// <summary>Numbers of names that were written lately: most come again as the same object.</summary>
    private readonly (string? Name, int Number)[] _recent = new (string?, int)[64];
    private readonly List<Value> _large = [];
    private readonly List<ValueSize> _sizes = [];

    private enum Shape
    {
        Nil,
        Number,
        SizedNumber,
        Text,
        List,
        Large,
    }

    /// <summary>Writes a name that may well come again.</summary>
    public void WriteName(PackedWriter writer, string? name)
    {
        if (name is null)
        {
            writer.Count(NoName);
            return;
        }

        WriteText(writer, name, isName: true);
    }

    /// <summary>False where a name was certainly never written.</summary>
    public bool MayHaveName(string name) => _names.Count == NamesMax || _numbers.ContainsKey(name);

    /// <summary>Reads what <see cref="WriteName"/> wrote.</summary>
    public string? ReadName(ref PackedReader reader)
    {
        int number = (int)reader.Count();
        return number switch
        {
            NoName => null,
            SpeltOut => reader.Text(),
            _ => _names[number - FirstNumber],
        };
    }

    /// <summary>Writes a value.</summary>
    public void Write(PackedWriter writer, Value value)
    {
        if (value.Size == ValueSize.OfNumber)
        {
            writer.Count((ulong)Shape.Number);
            writer.Number(value.AsNumber);
        }
        else if (value.IsNil)
        {
            writer.Count((ulong)Shape.Nil);
        }
        else if (value.Size is { } size)
        {
            if (!_sizes.Contains(size))
            {
                _sizes.Add(size);
            }

            writer.Count((ulong)Shape.SizedNumber);
            writer.Number(value.AsNumber);
            writer.Number(_sizes.IndexOf(size));
        }
        else if (value.AsText is { } text)
        {
            writer.Count((ulong)Shape.Text);
            WriteText(writer, text, isName: false);
        }
        else if (value.Items is { Length: > ItemsMax } items && !items[0].IsList)
        {
            writer.Count((ulong)Shape.Large);
            writer.Count((ulong)_large.Count);
            _large.Add(value);
        }
        else
        {
            writer.Count((ulong)Shape.List);
            writer.Count((ulong)value.Items.Length);
            foreach (Value item in value.Items)
            {
                Write(writer, item);
            }
        }
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    public Value Read(ref PackedReader reader)
    {
        var shape = (Shape)reader.Count();
        return shape switch
        {
            Shape.Nil => Value.Nil,
            Shape.Number => Value.Of(reader.Number()),
            Shape.SizedNumber => Value.Of(reader.Number(), _sizes[(int)reader.Number()]),
            Shape.Text => Value.Of(ReadName(ref reader)!),
            Shape.List => ReadList(ref reader),
            Shape.Large => _large[(int)reader.Count()],
            _ => throw new InvariantViolation("every shape has a case"),
        };
    }

    private Value ReadList(ref PackedReader reader)
    {
        var items = new Value[(int)reader.Count()];
        for (int place = 0; place < items.Length; place++)
        {
            items[place] = Read(ref reader);
        }

        return Value.Of(items);
    }

    /// <summary>By its number where it is also a name; new texts get none, since most of them come once.</summary>
    private void WriteText(PackedWriter writer, string text, bool isName)
    {
        int mix = text.Length == 0 ? 0 : text[^1] + (text.Length * 10);
        ref (string? Name, int Number) recent = ref _recent[mix & (_recent.Length - 1)];
        if (!ReferenceEquals(recent.Name, text))
        {
            if (!_numbers.TryGetValue(text, out int number))
            {
                if (!isName || _names.Count == NamesMax)
                {
                    writer.Count(SpeltOut);
                    writer.Text(text);
                    return;
                }

                _numbers.Add(text, number = _names.Count);
                _names.Add(text);
            }

            recent = (text, number);
        }

        writer.Count((ulong)(recent.Number + FirstNumber));
    }
}
