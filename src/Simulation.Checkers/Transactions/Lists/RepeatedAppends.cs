using Simulation.Checkers.Transactions.Anomalies;
using Simulation.Histories;

namespace Simulation.Checkers.Transactions.Lists;

/// <summary>
/// Checks histories in which a value was appended to a list more than once, which makes reads ambiguous. If
/// there are few enough ways to match occurrences to appends, it tries each one with the values made unique.
/// A value that occurs more often than it was appended is a duplicate under every matching.
/// </summary>
internal sealed class RepeatedAppends
{
    private readonly TransactionLog _log;
    private readonly List<RepeatedValue> _repeatedValues = [];
    private readonly Dictionary<(Value Key, Value Value), int> _indexByKeyAndValue = [];

    private RepeatedAppends(TransactionLog log)
    {
        _log = log;
        CollectAppends();
        CountOccurrences();
    }

    /// <summary>Returns one verdict per requested model.</summary>
    /// <param name="inquiry">The history, models and options.</param>
    /// <param name="repeated">An example of a repeated append, for the message.</param>
    public static IReadOnlyList<Verdict> Check(
        Inquiry inquiry,
        TransactionLog log,
        (int Key, int Value, int First, int Second) repeated
    )
    {
        RepeatedAppends appends = new(log);
        long matchings = appends._repeatedValues.Aggregate(1L, (matchings, repetition) =>
            Math.Min(ReadMatchings.MaxCount + 1L, matchings * repetition.MatchingCount)
        );
        Verdict.Undecided undecided = new(
            $"T{repeated.First} and T{repeated.Second} both append {log.ValueAt(repeated.Value)} to "
                + $"{log.KeyAt(repeated.Key)}; repeated values allow too many ways to match reads to appends"
        );
        return matchings > ReadMatchings.MaxCount
            ? appends.CheckCertainAnomalies(inquiry, undecided)
            : ReadMatchings.CheckAll(
                inquiry,
                open => [.. appends.CheckCurrentMatching(open).Select(appends.MapToOriginal)],
                () => appends._repeatedValues.Exists(repetition => repetition.NextMatching()),
                () => new RepeatedAppends(log).CheckCertainAnomalies(inquiry, undecided)
            );
    }

    /// <summary>Reports only the anomalies that do not depend on the matching.</summary>
    private IReadOnlyList<Verdict> CheckCertainAnomalies(Inquiry inquiry, Verdict.Undecided undecided)
    {
        TransactionLog log = TransactionLog.Of(Rewrite())!;
        VersionOrders orders = VersionOrders.Infer(log);
        ListExplainer words = new(log, orders);
        Anomaly[] anomalies =
        [
            .. ListReads
                .Find(log, orders, words)
                .Where(anomaly =>
                    anomaly.Kind == AnomalyKind.DuplicateElements
                    || anomaly.Kind == AnomalyKind.ThinAirRead
                    || anomaly.Kind == AnomalyKind.IncompatibleOrder
                )
                .Where(anomaly => !inquiry.Options.Axioms.Allows(anomaly.Kind.Name)),
        ];
        return
        [
            .. inquiry.Models.Select(model =>
                anomalies.FirstOrDefault(anomaly => anomaly.IsForbiddenBy(model)) is { } found
                    ? MapToOriginal(AnomalyVerdict.Of(log, found, words))
                    : undecided
            ),
        ];
    }

    private IReadOnlyList<Verdict> CheckCurrentMatching(Inquiry inquiry)
    {
        History history = Rewrite();
        return ListChecker.Check(inquiry with { History = history }, TransactionLog.Of(history)!);
    }

    /// <summary>Rewrites a verdict to refer to the original operations.</summary>
    private Verdict MapToOriginal(Verdict verdict) =>
        verdict is Verdict.Violated violated
            ? violated with
            {
                Operations =
                [
                    .. violated.Operations.Select(operation => _log.History.Operations[operation.Index]),
                ],
            }
            : verdict;

    private void CollectAppends()
    {
        for (int transaction = 0; transaction < _log.Count; transaction++)
        {
            foreach (Step step in _log.StepsOf(transaction))
            {
                if (step.Kind == StepKind.Append)
                {
                    (Value, Value) place = (_log.KeyAt(step.Key), _log.ValueAt(step.Value));
                    if (_indexByKeyAndValue.TryAdd(place, _repeatedValues.Count))
                    {
                        _repeatedValues.Add(new RepeatedValue());
                    }

                    _repeatedValues[_indexByKeyAndValue[place]].Add(_log.ValueAt(step.Value), transaction);
                }
            }
        }

        // Values that were appended only once need no renaming.
        RepeatedValue[] repeated = [.. _repeatedValues.Where(repetition => repetition.Count > 1)];
        foreach ((Value, Value) place in _indexByKeyAndValue.Keys.ToArray())
        {
            int number = Array.IndexOf(repeated, _repeatedValues[_indexByKeyAndValue[place]]);
            if (number >= 0)
            {
                _indexByKeyAndValue[place] = number;
            }
            else
            {
                _indexByKeyAndValue.Remove(place);
            }
        }

        _repeatedValues.Clear();
        _repeatedValues.AddRange(repeated);
    }

    private void CountOccurrences()
    {
        foreach (Operation operation in _log.History.Operations)
        {
            Rewrite(operation, (repetition, occurrence) => repetition.RecordOccurrence(occurrence));
        }
    }

    private History Rewrite()
    {
        _repeatedValues.ForEach(repetition => repetition.Restart());
        return _log.History with
        {
            Operations =
            [
                .. _log.History.Operations.Select(operation =>
                    Rewrite(operation, (repetition, occurrence) => repetition.ValueAt(occurrence))
                ),
            ],
        };
    }

    /// <summary>Returns an operation with its repeated values replaced by unique ones.</summary>
    private Operation Rewrite(Operation operation, Func<RepeatedValue, int, Value> valueAt)
    {
        bool hasResult = operation.Result.IsList;
        Value[] steps = (hasResult ? operation.Result : operation.Argument).Items.ToArray();
        for (int i = 0; i < steps.Length; i++)
        {
            Value[] parts = steps[i].Items.ToArray();
            if (parts.Length == 3 && parts[0].AsText == Functions.StepAppend)
            {
                if (_indexByKeyAndValue.TryGetValue((parts[1], parts[2]), out int number))
                {
                    parts[2] = _repeatedValues[number].NextAppend();
                }
            }
            else if (parts.Length == 3 && parts[2].IsList)
            {
                Dictionary<int, int> occurrences = [];
                Value[] elements = parts[2].Items.ToArray();
                for (int place = 0; place < elements.Length; place++)
                {
                    if (_indexByKeyAndValue.TryGetValue((parts[1], elements[place]), out int number))
                    {
                        occurrences[number] = occurrences.GetValueOrDefault(number) + 1;
                        elements[place] = valueAt(_repeatedValues[number], occurrences[number] - 1);
                    }
                }

                parts[2] = Value.Of(elements);
            }

            steps[i] = Value.Of(parts);
        }

        Value rewritten = Value.Of(steps);
        return hasResult ? operation with { Result = rewritten } : operation with { Argument = rewritten };
    }

    /// <summary>
    /// A value that was appended to one list several times, with the current matching of its occurrences to
    /// those appends.
    /// </summary>
    private sealed class RepeatedValue
    {
        private readonly List<Value> _uniqueValues = [];
        private readonly List<int> _appendByOccurrence = [];
        private int _nextAppendIndex;

        /// <summary>The number of appends of the value.</summary>
        public int Count => _uniqueValues.Count;

        /// <summary>The number of possible matchings, capped just above the limit.</summary>
        public long MatchingCount
        {
            get
            {
                long matchings = 1;
                for (int place = 0; place < _appendByOccurrence.Count && place < Count; place++)
                {
                    matchings = Math.Min(matchings * (Count - place), ReadMatchings.MaxCount + 1L);
                }

                return matchings;
            }
        }

        public void Add(Value value, int transaction)
        {
            Value name = Value.Of($"{value} of T{transaction}");
            _uniqueValues.Add(
                _uniqueValues.Contains(name)
                    ? Value.Of($"{value} of T{transaction} (its {Count + 1}th)")
                    : name
            );
        }

        /// <summary>Records that a list contains the given occurrence of the value.</summary>
        public Value RecordOccurrence(int occurrence)
        {
            if (occurrence == _appendByOccurrence.Count)
            {
                _appendByOccurrence.Add(Math.Min(occurrence, Count - 1));
            }

            return Value.Nil;
        }

        public void Restart() => _nextAppendIndex = 0;

        public Value NextAppend() => _uniqueValues[_nextAppendIndex++ % Count];

        public Value ValueAt(int occurrence) => _uniqueValues[_appendByOccurrence[occurrence]];

        /// <summary>
        /// Advances to the next matching. After the last one, resets to the first and returns false.
        /// </summary>
        public bool NextMatching()
        {
            int places = Math.Min(_appendByOccurrence.Count, Count);
            for (int place = places - 1; place >= 0; place--)
            {
                int next = _appendByOccurrence[place] + 1;
                while (next < Count && _appendByOccurrence.IndexOf(next, 0, place) >= 0)
                {
                    next++;
                }

                if (next < Count)
                {
                    _appendByOccurrence[place] = next;
                    AssignUnusedAppends(place + 1, places);
                    return true;
                }
            }

            AssignUnusedAppends(0, places);
            return false;
        }

        /// <summary>Assigns the lowest unused appends to a range of occurrences.</summary>
        private void AssignUnusedAppends(int from, int to)
        {
            for (int place = from; place < to; place++)
            {
                int next = 0;
                while (_appendByOccurrence.IndexOf(next, 0, place) >= 0)
                {
                    next++;
                }

                _appendByOccurrence[place] = next;
            }

            // Surplus occurrences map to the last append, so they are reported as duplicates.
            for (int place = Count; place < _appendByOccurrence.Count; place++)
            {
                _appendByOccurrence[place] = Count - 1;
            }
        }
    }
}
