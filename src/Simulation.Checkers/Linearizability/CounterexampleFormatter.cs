using Simulation.Checkers.Specifications;
using Simulation.Histories;

namespace Simulation.Checkers.Linearizability;

/// <summary>Classifies a linearizability counterexample and explains it in English.</summary>
internal sealed class CounterexampleFormatter
{
    private readonly List<Operation> _operations;
    private readonly Effect[] _effects;
    private readonly string _keySuffix;
    private readonly bool _hasTimes;
    private readonly Value _initialValue;

    private CounterexampleFormatter(
        List<Operation> operations,
        ObjectHistory history,
        FailedCas failedCas,
        bool hasTimes
    )
    {
        _operations = operations;
        _effects = [.. operations.Select(operation => history.Specification.EffectOf(operation, failedCas))];
        _keySuffix = history.Key is null ? "" : $" {history.Key}";
        _hasTimes = hasTimes;
        _initialValue = history.Specification.Initial;
    }

    /// <summary>
    /// Returns the violation for a counterexample, using the original operations with their completions.
    /// </summary>
    public static Verdict.Violated ToViolation(
        List<Operation> operations,
        ObjectHistory history,
        FailedCas failedCas,
        bool hasTimes
    )
    {
        HashSet<int> wanted = [.. operations.Select(operation => operation.Index)];
        wanted.UnionWith(OmittedSources(operations, history, failedCas));
        List<Operation> originals =
        [
            .. history.Operations.Where(operation => wanted.Contains(operation.Index)),
        ];
        CounterexampleFormatter formatter = new(originals, history, failedCas, hasTimes);
        (string anomaly, string headline, int described) = formatter.Classify();
        string explanation =
            described == originals.Count
                ? headline
                : headline
                    + ": "
                    + string.Join("; ", Enumerable.Range(0, originals.Count).Select(formatter.Describe));
        return new Verdict.Violated(anomaly, explanation, originals);
    }

    /// <summary>
    /// Returns the index of the write that each read may have seen, if the counterexample has only later writes of the
    /// same value. A reader would otherwise take one of those for its source.
    /// </summary>
    private static IEnumerable<int> OmittedSources(
        List<Operation> operations,
        ObjectHistory history,
        FailedCas failedCas
    )
    {
        Effect EffectOf(Operation operation) => history.Specification.EffectOf(operation, failedCas);
        bool WritesValueOf(Operation read, Operation write) =>
            EffectOf(write) is { Kind: EffectKind.Writes or EffectKind.Replaces } effect
            && effect.Written.Equals(EffectOf(read).Expected);
        return from read in operations
            where EffectOf(read).Kind is EffectKind.Reads or EffectKind.Replaces
            where
                operations.Where(one => WritesValueOf(read, one)).Min(one => (int?)one.InvokedOrder)
                > read.CompletedOrder
            from source in history
                .Operations.Where(one => one.InvokedOrder < read.CompletedOrder && WritesValueOf(read, one))
                .TakeLast(1)
            select source.Index;
    }

    private (string Anomaly, string Headline, int DescribedCount) Classify()
    {
        bool isPlain = !_effects.Any(effect =>
            effect.Kind is EffectKind.Computes or EffectKind.Acts or EffectKind.Observes
        );
        for (int i = 0; isPlain && i < _operations.Count; i++)
        {
            if (
                IsObserver(i)
                && (FindNeverWrittenRead(i) ?? FindStaleRead(i) ?? FindInversion(i)) is { } described
            )
            {
                // For a lock, the only state that can be stale is its holder.
                return _operations[i].Function switch
                {
                    Specifications.Mutex.Acquire => (
                        "two-holders",
                        described.Headline,
                        described.DescribedCount
                    ),
                    Specifications.Mutex.Release => (
                        "unheld-release",
                        described.Headline,
                        described.DescribedCount
                    ),
                    _ => described,
                };
            }
        }

        return (isPlain ? FindLostUpdate() : null)
            ?? (
                "no-legal-order",
                $"no order of these {_operations.Count} operations explains what they returned",
                0
            );
    }

    private (string Anomaly, string Headline, int DescribedCount)? FindNeverWrittenRead(int read)
    {
        Value value = _effects[read].Expected;
        int writer = FindWriter(value, read);
        if (value.Equals(_initialValue))
        {
            return null;
        }

        if (writer < 0)
        {
            string wrote =
                _operations[read].Function == Specifications.Mutex.Release ? "acquired it" : $"wrote {value}";
            return _operations.Count == 1
                ? ("thin-air-read", $"{Describe(read)}, but no client ever {wrote}", 1)
                : null;
        }

        return _operations.Count == 2 && Precedes(read, writer)
            ? ("future-read", $"{Describe(read)}, before {Describe(writer)}", 2)
            : null;
    }

    private (string Anomaly, string Headline, int DescribedCount)? FindStaleRead(int read)
    {
        Value value = _effects[read].Expected;
        for (int newer = 0; newer < _operations.Count; newer++)
        {
            bool isOverwrite =
                IsUpdate(newer) && !_effects[newer].Written.Equals(value) && Precedes(newer, read);
            if (!isOverwrite || !AllWritersPrecede(value, newer))
            {
                continue;
            }

            int writer = FindWriter(value, read);
            string from = writer < 0 ? "" : $", and {Describe(writer)} before that";
            return ("stale-read", $"{Describe(read)}, although {Describe(newer)}{from}", writer < 0 ? 2 : 3);
        }

        return null;
    }

    private (string Anomaly, string Headline, int DescribedCount)? FindInversion(int read)
    {
        Value value = _effects[read].Expected;
        for (int other = 0; other < _operations.Count; other++)
        {
            Value seen = _effects[other].Expected;
            int newer = FindWriter(seen, other);
            bool isInverted =
                IsObserver(other)
                && Precedes(other, read)
                && !seen.Equals(value)
                && newer >= 0
                && !Precedes(other, newer)
                && AllWritersPrecede(value, newer);
            if (isInverted)
            {
                int writer = FindWriter(value, read);
                string from = writer < 0 ? "" : $", after {Describe(writer)}";
                return (
                    "new-old-inversion",
                    $"{Describe(read)}, although {Describe(newer)}{from}, and {Describe(other)} before that",
                    writer < 0 ? 3 : 4
                );
            }
        }

        return null;
    }

    private (string Anomaly, string Headline, int DescribedCount)? FindLostUpdate()
    {
        for (int i = 0; i < _operations.Count; i++)
        {
            for (int j = i + 1; j < _operations.Count; j++)
            {
                bool isSame =
                    _effects[i].Kind == EffectKind.Replaces
                    && _effects[j].Kind == EffectKind.Replaces
                    && _effects[i].Expected.Equals(_effects[j].Expected);
                if (isSame && _operations.Count(operation => operation.Function != Functions.Cas) <= 1)
                {
                    int writer = FindWriter(_effects[i].Expected, i);
                    string from = writer < 0 ? "" : $", and {Describe(writer)} only once";
                    return ("lost-update", $"{Describe(i)}, and {Describe(j)} too{from}", writer < 0 ? 2 : 3);
                }
            }
        }

        return null;
    }

    private bool IsObserver(int i) =>
        _effects[i].Kind == EffectKind.Reads
        || (_effects[i].Kind == EffectKind.Replaces && _operations[i].CompletedOrder != int.MaxValue);

    private bool IsUpdate(int i) => _effects[i].Kind is EffectKind.Writes or EffectKind.Replaces;

    private bool Precedes(int first, int second) =>
        _operations[first].CompletedOrder < _operations[second].InvokedOrder;

    private int FindWriter(Value value, int excluded)
    {
        for (int i = 0; i < _operations.Count; i++)
        {
            if (i != excluded && IsUpdate(i) && _effects[i].Written.Equals(value))
            {
                return i;
            }
        }

        return -1;
    }

    private bool AllWritersPrecede(Value value, int newer)
    {
        for (int i = 0; i < _operations.Count; i++)
        {
            if (IsUpdate(i) && _effects[i].Written.Equals(value) && !Precedes(i, newer))
            {
                return false;
            }
        }

        return true;
    }

    private string Describe(int i)
    {
        Operation operation = _operations[i];
        Effect effect = _effects[i];
        bool isIndeterminate = operation.CompletedOrder == int.MaxValue;
        bool isRegister =
            operation.Function
            is Functions.Read
                or Functions.Write
                or Functions.Cas
                or Functions.Get
                or Functions.Put
                or Functions.Append;
        if (effect.Kind is EffectKind.Acts or EffectKind.Observes || !isRegister)
        {
            return Sessions.OperationFormatter.Describe(operation, _hasTimes);
        }

        string what = (effect.Kind, isIndeterminate) switch
        {
            (EffectKind.Reads, _) => $"read{_keySuffix} = {effect.Expected}",
            (EffectKind.Differs, _) => $"found{_keySuffix} different from {effect.Expected}",
            (EffectKind.Writes, false) => $"wrote{_keySuffix} = {effect.Written}",
            (EffectKind.Writes, true) => $"tried to write{_keySuffix} = {effect.Written}",
            (EffectKind.Replaces, false) => $"changed{_keySuffix} from {effect.Expected} to {effect.Written}",
            (EffectKind.Replaces, true) =>
                $"tried to change{_keySuffix} from {effect.Expected} to {effect.Written}",
            (_, false) => $"appended {effect.Written} to{_keySuffix}",
            (_, true) => $"tried to append {effect.Written} to{_keySuffix}",
        };
        return $"client {operation.Process} {what} ({FormatInterval(operation, isIndeterminate)})";
    }

    private string FormatInterval(Operation operation, bool isIndeterminate)
    {
        string start = _hasTimes ? operation.Invoked.ToString() : $"event {operation.InvokedOrder}";
        if (isIndeterminate)
        {
            return $"from {start}, outcome unknown";
        }

        string end = _hasTimes ? operation.Completed.ToString()! : $"{operation.CompletedOrder}";
        return $"{start} to {end}";
    }
}
