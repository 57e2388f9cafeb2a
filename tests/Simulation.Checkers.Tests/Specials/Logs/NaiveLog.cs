using Simulation.Checkers.Specials.Logs;
using Simulation.Histories;

namespace Simulation.Checkers.Tests.Specials.Logs;

/// <summary>
/// Counts log anomalies directly from their definitions, by rescanning all operations for each.
/// </summary>
internal sealed class NaiveLog
{
    private readonly History _history;
    private readonly List<PolledRecord> _polled = [];
    private readonly List<Sent> _sent = [];
    private readonly List<(string Partition, Value Value)> _records;

    public NaiveLog(History history)
    {
        _history = history;
        foreach (Operation operation in history.Operations)
        {
            if (operation.Function == Functions.Send)
            {
                _sent.Add(new Sent(operation));
            }
            else if (operation.Function == Functions.Poll)
            {
                _polled.AddRange(operation.Result.AsList!.Select(item => new PolledRecord(operation, item)));
            }
        }

        _records =
        [
            .. _sent
                .Select(one => (one.Partition, one.Value))
                .Concat(_polled.Select(one => (one.Partition, one.Value)))
                .Concat(Effects().Select(one => (one.Key!, one.Argument)))
                .Distinct(),
        ];
    }

    /// <summary>Returns the number of anomalies of a kind.</summary>
    public int Count(LogAnomalyKind fault) =>
        fault switch
        {
            LogAnomalyKind.ReadersDisagree => Offsets().Count(DoReadersDisagree),
            LogAnomalyKind.AcknowledgedElsewhere => Offsets()
                .Count(place => !DoReadersDisagree(place) && Claims(place).Count() > 1),
            LogAnomalyKind.Phantom => _records.Count(one => IsPolled(one) && !IsSent(one)),
            LogAnomalyKind.AbortedRead => _records.Count(one => IsPolled(one) && IsRefused(one)),
            LogAnomalyKind.Lost => _records.Count(IsLost),
            LogAnomalyKind.Duplicate => _records.Count(one => OffsetsOf(one).Count() > 1),
            LogAnomalyKind.SentInAnotherOrder => _records.Count(IsReordered),
            LogAnomalyKind.PolledBackwards => Steps().Count(step => step.Next.Offset <= step.Last.Offset),
            LogAnomalyKind.Skipped => Steps().Count(SkipsRecords),
            LogAnomalyKind.PhantomEffect => _records.Count(one => EffectCount(one) > 0 && !IsSent(one)),
            LogAnomalyKind.AbortedEffect => _records.Count(one => EffectCount(one) > 0 && IsRefused(one)),
            LogAnomalyKind.Twice => _records.Count(one => EffectCount(one) > 1),
            LogAnomalyKind.LostAfterCommit => _records.Count(one =>
                Effects().Any() && IsSettled(one) && IsUnprocessed(one)
            ),
            _ => throw new ArgumentOutOfRangeException(nameof(fault), "no such fault"),
        };

    /// <summary>The number of acknowledged records that no consumer polled or skipped.</summary>
    public int Unread => _records.Count(one => IsUnprocessed(one) && !IsPolled(one) && !IsLost(one));

    /// <summary>The number of acknowledged records that are not processed yet.</summary>
    public int Pending =>
        _records.Count(one => Effects().Any() && IsUnprocessed(one) && !IsSettled(one) && !IsLost(one));

    private IEnumerable<Operation> Effects() =>
        _history.Operations.Where(one => one.Function == Functions.Effect);

    private IEnumerable<(string Partition, long Offset)> Offsets() =>
        _polled
            .Select(one => (one.Partition, one.Offset))
            .Concat(
                _sent.Where(one => one.Offset is not null).Select(one => (one.Partition, one.Offset!.Value))
            )
            .Distinct();

    private IEnumerable<Value> PolledAt((string Partition, long Offset) place) =>
        _polled.Where(one => (one.Partition, one.Offset) == place).Select(one => one.Value).Distinct();

    private IEnumerable<Value> Claims((string Partition, long Offset) place) =>
        PolledAt(place)
            .Concat(_sent.Where(one => (one.Partition, one.Offset) == place).Select(one => one.Value))
            .Distinct();

    private bool DoReadersDisagree((string Partition, long Offset) place) => PolledAt(place).Count() > 1;

    private IEnumerable<long> OffsetsOf((string Partition, Value Value) record) =>
        Offsets()
            .Where(place => place.Partition == record.Partition && Claims(place).First() == record.Value)
            .Select(place => place.Offset);

    private bool IsPolled((string Partition, Value Value) record) =>
        _polled.Exists(one => (one.Partition, one.Value) == record);

    private IEnumerable<Sent> Sends((string Partition, Value Value) record) =>
        _sent.Where(one => (one.Partition, one.Value) == record);

    private bool IsSent((string Partition, Value Value) record) => Sends(record).Any();

    private bool IsRefused((string Partition, Value Value) record) =>
        IsSent(record) && Sends(record).All(one => one.Operation.Outcome == Outcome.Refused);

    private int EffectCount((string Partition, Value Value) record) =>
        Effects().Count(one => (one.Key!, one.Argument) == record && one.Outcome == Outcome.Succeeded);

    /// <summary>Returns whether the record was acknowledged and definitely not processed.</summary>
    private bool IsUnprocessed((string Partition, Value Value) record) =>
        Sends(record).Any(one => one.Operation.Outcome == Outcome.Succeeded)
        && !Effects().Any(one => (one.Key!, one.Argument) == record && one.Outcome != Outcome.Refused);

    private bool IsSettled((string Partition, Value Value) record)
    {
        long[] places =
        [
            .. Sends(record).Select(one => one.Offset).OfType<long>(),
            .. _polled.Where(one => (one.Partition, one.Value) == record).Select(one => one.Offset),
        ];
        return places.Length > 0
            && _history.Operations.Any(one =>
                one is { Function: Functions.Settle, Outcome: Outcome.Succeeded }
                && one.Key == record.Partition
                && one.Argument.AsNumber > places.Min()
            );
    }

    private bool IsLost((string Partition, Value Value) record)
    {
        if (!IsUnprocessed(record) || IsPolled(record))
        {
            return false;
        }

        long[] told = [.. Sends(record).Select(one => one.Offset).OfType<long>()];
        return told.Length > 0
            ? _polled.Exists(one => one.Partition == record.Partition && one.Offset >= told.Min())
            : _records.Exists(other =>
                other.Partition == record.Partition
                && IsPolled(other)
                && IsSent(other)
                && Origin(other).Producer == Origin(record).Producer
                && Origin(other).Number > Origin(record).Number
            );
    }

    private bool IsReordered((string Partition, Value Value) record) =>
        IsSent(record)
        && OffsetsOf(record).Any()
        && _records.Exists(other =>
            other.Partition == record.Partition
            && IsSent(other)
            && OffsetsOf(other).Any()
            && OffsetsOf(other).Min() < OffsetsOf(record).Min()
            && Origin(other).Producer == Origin(record).Producer
            && Origin(other).Number > Origin(record).Number
        );

    private (string Producer, long Number) Origin((string Partition, Value Value) record)
    {
        Operation first = Sends(record).First().Operation;
        return record.Value.AsList is { } parts
            ? (parts[0].ToString(), parts[1].AsNumber)
            : ($"process {first.Process}", first.Index);
    }

    /// <summary>Returns each pair of consecutive records that a process polled from a partition.</summary>
    private IEnumerable<(PolledRecord Last, PolledRecord Next)> Steps()
    {
        for (int next = 0; next < _polled.Count; next++)
        {
            int last = _polled.FindLastIndex(Math.Max(next - 1, 0), one =>
                one.Poll.Process == _polled[next].Poll.Process && one.Partition == _polled[next].Partition
            );
            if (last >= 0 && last < next && !IsInterrupted(_polled[last].Poll, _polled[next].Poll))
            {
                yield return (_polled[last], _polled[next]);
            }
        }
    }

    /// <summary>Returns whether the consumer's position may have been reset between two polls.</summary>
    private bool IsInterrupted(Operation last, Operation next) =>
        last != next
        && (
            _history
                .Operations.Where(one => one.Process == next.Process)
                .Any(one =>
                    one.Index >= last.Index
                    && one.Index < next.Index
                    && (
                        one.Function is "assign" or "subscribe"
                        || (one.Function == Functions.Poll && one.Outcome != Outcome.Succeeded)
                    )
                )
            || _history
                .Operations.LastOrDefault(one =>
                    one.Process == next.Process
                    && one.Index < next.Index
                    && one.Function is "assign" or "subscribe"
                )
                ?.Function == "subscribe"
        );

    private bool SkipsRecords((PolledRecord Last, PolledRecord Next) step) =>
        Offsets()
            .Any(place =>
                place.Partition == step.Next.Partition
                && place.Offset > step.Last.Offset
                && place.Offset < step.Next.Offset
                && PolledAt(place)
                    .Take(1)
                    .Any(value =>
                        Sends((place.Partition, value)).Any(one => one.Operation.Outcome == Outcome.Succeeded)
                    )
            );

    private sealed record PolledRecord(Operation Poll, string Partition, long Offset, Value Value)
    {
        public PolledRecord(Operation poll, Value item)
            : this(poll, item.AsList![0].AsText!, item.AsList![1].AsNumber, item.AsList![2]) { }
    }

    private sealed record Sent(Operation Operation)
    {
        public string Partition => Operation.Key!;

        public Value Value => Operation.Argument;

        public long? Offset =>
            Operation is { Outcome: Outcome.Succeeded, Result.IsNumber: true }
                ? Operation.Result.AsNumber
                : null;
    }
}
