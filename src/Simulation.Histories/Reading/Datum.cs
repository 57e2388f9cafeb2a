namespace Simulation.Histories.Reading;

/// <summary>The type of a <see cref="Datum"/>.</summary>
internal enum DatumKind
{
    Nil,
    Flag,
    Number,
    Decimal,
    Text,
    Keyword,
    Symbol,
    List,
    Map,
}

/// <summary>A parsed JSON or EDN value, with its position for error messages.</summary>
internal sealed class Datum(DatumKind kind, int line, int column)
{
    public DatumKind Kind { get; } = kind;

    public int Line { get; } = line;

    public int Column { get; } = column;

    public string Text { get; init; } = "";

    public long Number { get; init; }

    /// <summary>A list's items, or a map's alternating keys and values.</summary>
    public Datum[] Items { get; init; } = [];

    /// <summary>Looks up a keyword or string key in a map. Returns null if the key is absent.</summary>
    public Datum? this[string name]
    {
        get
        {
            for (int i = 0; i + 1 < Items.Length; i += 2)
            {
                if (Items[i].Text == name)
                {
                    return Items[i + 1];
                }
            }

            return null;
        }
    }

    public Value ToValue()
    {
        switch (Kind)
        {
            case DatumKind.Nil:
                return Value.Nil;
            case DatumKind.Number:
                return Value.Of(Number);
            case DatumKind.List:
                return Value.Of(Array.ConvertAll(Items, item => item.ToValue()));
            case DatumKind.Map:
                Value[] pairs = new Value[Items.Length / 2];
                for (int i = 0; i < pairs.Length; i++)
                {
                    pairs[i] = Value.Of(Items[2 * i].ToValue(), Items[2 * i + 1].ToValue());
                }

                // Maps that differ only in key order must be equal values.
                Array.Sort(pairs, static (left, right) => CompareKeys(left.Items[0], right.Items[0]));
                return Value.Of(pairs);
            default:
                return Value.Of(Text);
        }
    }

    /// <summary>
    /// Returns the value as plain text, without a string's quotes or a keyword's colon. Returns null for nil.
    /// </summary>
    public string? ToName() =>
        Kind switch
        {
            DatumKind.Nil => null,
            DatumKind.Text or DatumKind.Keyword or DatumKind.Symbol or DatumKind.Flag or DatumKind.Decimal =>
                Text,
            _ => ToValue().ToString(),
        };

    private static int CompareKeys(Value left, Value right) =>
        left.IsNumber && right.IsNumber ? left.AsNumber.CompareTo(right.AsNumber)
        : left.IsNumber != right.IsNumber ? (left.IsNumber ? -1 : 1)
        : string.CompareOrdinal(left.AsText ?? left.ToString(), right.AsText ?? right.ToString());
}
