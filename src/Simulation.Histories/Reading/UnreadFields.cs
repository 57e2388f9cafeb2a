namespace Simulation.Histories.Reading;

/// <summary>
/// Finds a field that probably stands for one that the file lacks, such as <c>timestamp</c> for <c>time</c>. Reading
/// the file without it would order the events by line, or merge all keys.
/// </summary>
internal sealed class UnreadFields
{
    /// <summary>The fields that simlab reads or writes, and those that Jepsen's tools add to every event.</summary>
    private static readonly string[] Defined =
    [
        "type",
        "process",
        "f",
        "key",
        "value",
        "time",
        "index",
        "i",
        "error",
        "session",
        "uncheckable",
        "node",
        "op-index",
    ];

    private readonly List<string> _missing = ["time", "key", "value", "process"];
    private readonly SharedFields _ofInvocations = new();
    private readonly SharedFields _ofSuccesses = new();

    /// <summary>Adds an event and the map that it was read from.</summary>
    public void Add(Datum map, in HistoryEvent e)
    {
        if (_missing.Count == 0)
        {
            return;
        }

        for (int i = _missing.Count - 1; i >= 0; i--)
        {
            bool isNeedless = _missing[i] switch
            {
                "time" => e.Index is not null,
                "key" => e.Function is Functions.Transaction or Functions.Send or Functions.Poll,
                _ => false,
            };
            if (isNeedless || map[_missing[i]] is not null)
            {
                _missing.RemoveAt(i);
            }
        }

        if (e.Type is "invoke" or "ok")
        {
            (e.Type == "ok" ? _ofSuccesses : _ofInvocations).Add(map);
        }
    }

    /// <summary>Returns the error, or null if no field is in doubt.</summary>
    /// <param name="hasKeysInValues">Whether the values are pairs of a key and a value.</param>
    public HistoryProblem? Finish(bool hasKeysInValues)
    {
        string[] missing = [.. _missing.Where(one => one != "key" || !hasKeysInValues)];

        // Only a result can be absent from the invocations.
        SharedField[] unread =
        [
            .. _ofInvocations.Varying,
            .. missing.Contains("value") || _ofInvocations.IsEmpty ? _ofSuccesses.Varying : [],
        ];
        if (missing.Length == 0 || unread is not [var first, ..])
        {
            return null;
        }

        string names = string.Join(
            ", ",
            unread.Select(one => $"'{one.Name}'").Distinct(StringComparer.Ordinal)
        );
        string wanted = string.Join(" or ", missing.Select(one => $"'{one}'"));
        return new(
            first.Value.Line,
            first.Value.Column,
            $"the events have {names}, which simlab does not read, but no {wanted}: rename the field that has this "
                + "meaning, or remove the unread fields if none has"
        );
    }

    private sealed record SharedField(string Name, Datum Value)
    {
        public bool Varies { get; set; }
    }

    /// <summary>The undefined fields that all events of one type have.</summary>
    private sealed class SharedFields
    {
        private List<SharedField>? _fields;

        public bool IsEmpty => _fields is null;

        /// <summary>The fields with several values. A constant is only a label.</summary>
        public IEnumerable<SharedField> Varying => _fields?.Where(one => one.Varies) ?? [];

        public void Add(Datum map)
        {
            _fields ??=
            [
                .. map
                    .Items.Chunk(2)
                    .Where(pair => !Defined.Contains(pair[0].Text))
                    .Select(pair => new SharedField(pair[0].Text, pair[1])),
            ];
            for (int i = _fields.Count - 1; i >= 0; i--)
            {
                if (map[_fields[i].Name] is not { } value)
                {
                    _fields.RemoveAt(i);
                }
                else if (!_fields[i].Varies)
                {
                    _fields[i].Varies = value.ToValue() != _fields[i].Value.ToValue();
                }
            }
        }
    }
}
