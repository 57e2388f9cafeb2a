using System.Globalization;
using System.Text;

namespace Simulation.Histories.Writing;

/// <summary>
/// Writes a history as one JSON event per line, with Jepsen's field names. The output is deterministic.
/// </summary>
internal static class HistoryJsonl
{
    /// <summary>Returns the history as text. Every line ends in a line feed.</summary>
    public static string ToText(History history)
    {
        StringWriter writer = new(new StringBuilder(), CultureInfo.InvariantCulture);
        Write(history, writer);
        return writer.ToString();
    }

    /// <summary>
    /// Writes invocations and completions in real-time order. An indeterminate operation's <c>info</c> event
    /// precedes all events at the same time or later. An operation that never completed has no completion
    /// event.
    /// </summary>
    public static void Write(History history, TextWriter writer)
    {
        var events = new EventWriter(history, writer);
        PriorityQueue<Operation, int> open = new();
        foreach (Operation operation in history.Operations)
        {
            while (open.TryPeek(out Operation? ended, out int order) && order < operation.InvokedOrder)
            {
                open.Dequeue();
                events.Complete(ended);
            }

            events.Invoke(operation);
            if (operation is { Completed: not null, CompletedOrder: not int.MaxValue })
            {
                open.Enqueue(operation, operation.CompletedOrder);
            }
        }

        while (open.TryDequeue(out Operation? ended, out _))
        {
            events.Complete(ended);
        }

        events.CompleteIndeterminate(long.MaxValue);
    }

    /// <summary>Returns Jepsen's event type for an outcome: <c>ok</c>, <c>fail</c> or <c>info</c>.</summary>
    public static string TypeOf(Outcome outcome) =>
        outcome switch
        {
            Outcome.Succeeded => "ok",
            Outcome.Refused => "fail",
            _ => "info",
        };

    /// <summary>
    /// Numbers and writes events, and inserts the completions of indeterminate operations by their
    /// timestamps.
    /// </summary>
    private sealed class EventWriter(History history, TextWriter writer)
    {
        private readonly PriorityQueue<Operation, (long Time, int Index)> _indeterminateOps = new();
        private char[] _lineBuffer = new char[256];
        private int _eventIndex;

        public void Invoke(Operation operation)
        {
            long time = operation.Invoked.Nanoseconds;
            CompleteIndeterminate(time);
            Write(operation, "invoke", operation.Argument, time, error: null);
            if (operation is { Completed: { } completed, CompletedOrder: int.MaxValue })
            {
                _indeterminateOps.Enqueue(operation, (completed.Nanoseconds, operation.Index));
            }
        }

        public void Complete(Operation operation)
        {
            long time = operation.Completed!.Value.Nanoseconds;
            CompleteIndeterminate(time);
            bool hasResult =
                !operation.Result.IsNil
                || operation
                    is {
                        Outcome: Outcome.Succeeded,
                        Function: Functions.Read or Functions.Get or Functions.Send
                    };
            Value value = hasResult ? operation.Result : operation.Argument;
            Write(operation, TypeOf(operation.Outcome), value, time, operation.Error);
        }

        /// <summary>
        /// Writes the completions of the indeterminate operations that ended at or before a time.
        /// </summary>
        public void CompleteIndeterminate(long until)
        {
            while (
                _indeterminateOps.TryPeek(out Operation? operation, out (long Time, int Index) due)
                && due.Time <= until
            )
            {
                _indeterminateOps.Dequeue();
                Value value = operation.Result.IsNil ? operation.Argument : operation.Result;
                Write(operation, TypeOf(operation.Outcome), value, due.Time, operation.Error);
            }
        }

        private void Write(Operation operation, string type, Value value, long time, string? error)
        {
            int length;
            while (!TryWrite(operation, type, value, time, out length))
            {
                _lineBuffer = new char[2 * _lineBuffer.Length];
            }

            _eventIndex++;
            writer.Write(_lineBuffer, 0, length);
            if (_eventIndex == 1 && history.WhyUncheckable is { } reason)
            {
                writer.Write($",\"uncheckable\":{Value.Of(reason)}");
            }

            writer.Write(error is null ? "}\n" : $",\"error\":{Value.Of(error)}}}\n");
        }

        private bool TryWrite(Operation operation, string type, Value value, long time, out int length)
        {
            Span<char> line = _lineBuffer;
            CultureInfo culture = CultureInfo.InvariantCulture;
            (int session, int key, int rest) = (0, 0, 0);
            bool fits =
                line.TryWrite(
                    culture,
                    $"{{\"index\":{_eventIndex},\"type\":\"{type}\",\"process\":{operation.Process},"
                        + $"\"f\":{Value.Of(operation.Function)}",
                    out int head
                )
                && (
                    operation.Key is null
                    || line[head..].TryWrite(culture, $",\"key\":{Value.Of(operation.Key)}", out key)
                )
                && (
                    history.HasTimes
                        ? line[(head + key)..]
                            .TryWrite(culture, $",\"value\":{value},\"time\":{time}", out rest)
                        : line[(head + key)..].TryWrite(culture, $",\"value\":{value}", out rest)
                )
                && (
                    operation.Session == operation.Process
                    || line[(head + key + rest)..]
                        .TryWrite(culture, $",\"session\":{operation.Session}", out session)
                );
            length = head + key + rest + session;
            return fits;
        }
    }
}
