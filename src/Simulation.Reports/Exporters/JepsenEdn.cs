using System.Globalization;
using System.Text;
using System.Text.Json;
using Simulation.Histories;
using Simulation.Histories.Writing;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Exporters;

/// <summary>
/// Exports histories in Jepsen's EDN format, with one operation map per line and all workloads in one log.
/// </summary>
/// <remarks>
/// Sources: jepsen.history, "Operation Structure", and jepsen.independent. The log is totally ordered and its
/// indices ascend. A crashed process never invokes again, so its client continues under a new process number.
/// With several keys, each value is <c>[key value]</c>, because models only read <c>:f</c> and <c>:value</c>.
/// Histories with one key or without reads, such as queues, put the key in a separate field.
/// </remarks>
internal static class JepsenEdn
{
    private static readonly string[] Keywords = ["type", "f"];

    /// <summary>Returns all histories of a run as one log.</summary>
    public static string Write(RunResult run)
    {
        // Keys identify the same object only in workloads that share a data store.
        bool needsKeyPrefix = run.Workloads.Select(workload => workload.Data).Distinct().Count() > 1;
        return Write([
            .. run
                .Workloads.GroupBy(workload => IsShared(workload) ? "data " + workload.Data : workload.Name)
                .Select(same => (MergeHistories([.. same]), needsKeyPrefix ? same.First().Target + "/" : "")),
        ]);
    }

    /// <summary>
    /// Returns whether other workloads use the same data, so that the full history includes their operations.
    /// </summary>
    private static bool IsShared(WorkloadOutcome workload) =>
        workload.Whole.Operations.Count > workload.History.Operations.Count;

    /// <summary>
    /// Merges the client-observed results of workloads that reach the same data through different targets.
    /// </summary>
    private static History MergeHistories(IReadOnlyList<WorkloadOutcome> same)
    {
        History history = same[0].Told;
        if (same.All(workload => workload.Target == same[0].Target))
        {
            return history;
        }

        int before = history.Operations.Count - same[0].Whole.Operations.Count;
        Dictionary<int, Operation> ownOperations = same.SelectMany(workload => workload.History.Operations)
            .ToDictionary(operation => operation.Index + before);
        return history with
        {
            Operations =
            [
                .. history.Operations.Select(operation =>
                    ownOperations.TryGetValue(operation.Index, out Operation? own)
                        ? operation with
                        {
                            Outcome = own.Outcome,
                            Result = own.Result,
                            Error = own.Error,
                        }
                        : operation
                ),
            ],
        };
    }

    /// <summary>Returns the log of one history.</summary>
    public static string Write(History history) => Write([(history, "")]);

    /// <summary>Returns one log of several histories, each with a prefix for its keys.</summary>
    internal static string Write(IReadOnlyList<(History History, string Prefix)> histories)
    {
        bool isKeyed = histories.All(one => IsKeyed(one.History)) && HasSeveralKeys(histories);
        PriorityQueue<HistoryCursor, (long Time, bool IsCompletion, int Place)> next = new();
        int processCount = 0;
        foreach ((History history, string prefix) in histories)
        {
            Enqueue(next, new HistoryCursor(history, prefix, processCount));
            processCount +=
                history.Operations.Select(one => Math.Max(one.Process, one.Session)).DefaultIfEmpty(-1).Max()
                + 1;
        }

        ProcessNumbering processes = new(processCount);

        StringBuilder text = new();
        for (int index = 0; next.TryDequeue(out HistoryCursor? source, out _); index++)
        {
            Append(text, source, index, processes, isKeyed);
            Enqueue(next, source);
        }

        return text.ToString();
    }

    private static void Enqueue(
        PriorityQueue<HistoryCursor, (long Time, bool IsCompletion, int Place)> next,
        HistoryCursor source
    )
    {
        if (source.MoveNext())
        {
            // Invocations come first at equal times, so that the log implies no false real-time order.
            next.Enqueue(source, (source.Time, source.Type != "invoke", source.FirstProcess));
        }
    }

    /// <summary>
    /// Returns whether values can be written as key-value pairs. Parsers detect that form from the reads.
    /// </summary>
    private static bool IsKeyed(History history) =>
        history.Operations.Any(operation => operation.Function == Functions.Read)
        && history.Operations.All(operation =>
            operation.Key is not null && operation.Function != Functions.Transaction
        );

    /// <summary>With a single key, Knossos takes plain values and does not need jepsen.independent.</summary>
    private static bool HasSeveralKeys(IReadOnlyList<(History History, string Prefix)> histories) =>
        histories
            .SelectMany(one => one.History.Operations.Select(operation => one.Prefix + operation.Key))
            .Distinct(StringComparer.Ordinal)
            .Skip(1)
            .Any();

    private static void Append(
        StringBuilder text,
        HistoryCursor source,
        int index,
        ProcessNumbering processes,
        bool isKeyed
    )
    {
        JsonElement line = source.Line;
        bool isTransaction = line.GetProperty("f").GetString() == Functions.Transaction;
        string? key = line.TryGetProperty("key", out JsonElement named)
            ? source.Prefix + named.GetString()
            : null;
        text.Append(CultureInfo.InvariantCulture, $"{{:index {index}");
        foreach (JsonProperty member in line.EnumerateObject())
        {
            switch (member.Name)
            {
                case "index":
                case "key" when isKeyed:
                    break;
                case "process":
                    int process = processes.Of(source.FirstProcess + member.Value.GetInt32(), source.Type);
                    text.Append(CultureInfo.InvariantCulture, $", :process {process}");
                    break;
                case "session":
                    text.Append(
                        CultureInfo.InvariantCulture,
                        $", :session {source.FirstProcess + member.Value.GetInt32()}"
                    );
                    break;
                case "key":
                    text.Append(", :key ").Append(JsonSerializer.Serialize(key));
                    break;
                case "value" when isKeyed:
                    text.Append(", :value [").Append(JsonSerializer.Serialize(key)).Append(' ');
                    Append(text, member.Value, isKeyword: false);
                    text.Append(']');
                    break;
                default:
                    text.Append(", :").Append(member.Name).Append(' ');
                    if (member.Name == "value" && isTransaction)
                    {
                        AppendSteps(text, member.Value, source.Prefix);
                        break;
                    }

                    Append(text, member.Value, Keywords.Contains(member.Name));
                    break;
            }
        }

        text.Append("}\n");
    }

    /// <summary>Writes micro-operations such as <c>[:r "key" value]</c>.</summary>
    private static void AppendSteps(StringBuilder text, JsonElement steps, string prefix)
    {
        text.Append('[');
        string between = "";
        foreach (JsonElement step in steps.EnumerateArray())
        {
            string key =
                step[1].ValueKind == JsonValueKind.String
                    ? JsonSerializer.Serialize(prefix + step[1].GetString())
                    : step[1].GetRawText();
            text.Append(between).Append("[:").Append(step[0].GetString()).Append(' ').Append(key).Append(' ');
            Append(text, step[2], isKeyword: false);
            text.Append(']');
            between = " ";
        }

        text.Append(']');
    }

    private static void Append(StringBuilder text, JsonElement value, bool isKeyword)
    {
        switch (value.ValueKind)
        {
            case JsonValueKind.Null:
                text.Append("nil");
                break;
            case JsonValueKind.String when isKeyword:
                text.Append(':').Append(value.GetString());
                break;
            case JsonValueKind.Array:
                text.Append('[');
                string between = "";
                foreach (JsonElement item in value.EnumerateArray())
                {
                    text.Append(between);
                    Append(text, item, isKeyword: false);
                    between = " ";
                }

                text.Append(']');
                break;
            default:
                text.Append(value.GetRawText());
                break;
        }
    }

    /// <summary>A cursor over the events of one history.</summary>
    /// <param name="prefix">The prefix for its keys.</param>
    /// <param name="firstProcess">The number of its process 0 in the merged log.</param>
    private sealed class HistoryCursor(History history, string prefix, int firstProcess)
    {
        private readonly string _jsonLines = HistoryJsonl.ToText(history);
        private int _nextLineOffset;

        public string Prefix => prefix;

        public int FirstProcess => firstProcess;

        public JsonElement Line { get; private set; }

        public string Type { get; private set; } = "";

        public long Time { get; private set; }

        public bool MoveNext()
        {
            int end = _jsonLines.IndexOf('\n', _nextLineOffset);
            if (end < 0)
            {
                return false;
            }

            using JsonDocument document = JsonDocument.Parse(_jsonLines.AsMemory(_nextLineOffset..end));
            _nextLineOffset = end + 1;
            Line = document.RootElement.Clone();
            Type = Line.GetProperty("type").GetString()!;
            Time = Line.TryGetProperty("time", out JsonElement time) ? time.GetInt64() : Time;
            return true;
        }
    }

    /// <summary>
    /// Renumbers a client after an indeterminate operation, by adding the process count to its number.
    /// </summary>
    /// <param name="count">The total number of processes.</param>
    private sealed class ProcessNumbering(int count)
    {
        private readonly Dictionary<int, int> _numberByProcess = [];
        private readonly HashSet<int> _pendingProcesses = [];

        public int Of(int process, string type)
        {
            int number = _numberByProcess.GetValueOrDefault(process, process);
            if (type == "invoke")
            {
                // If an operation is still open, it was indeterminate and will never complete.
                number += _pendingProcesses.Add(process) ? 0 : count;
                _numberByProcess[process] = number;
                return number;
            }

            if (type != "info")
            {
                _pendingProcesses.Remove(process);
            }

            return number;
        }
    }
}
