using System.Text.Json;

namespace Simlab.Testing;

/// <summary>Records the operations of clients for a consistency checker, as in Jepsen.</summary>
public sealed class History
{
    private const long NanosecondsPerTick = 100;

    private readonly Lab _lab;
    private readonly Action<string> _write;
    private readonly Dictionary<int, Operation> _latest = [];
    private readonly Dictionary<int, int> _sessionByClient = [];
    private int _processCount;
    private int _eventCount;

    internal History(Lab lab, Action<string> write) => (_lab, _write) = (lab, write);

    /// <summary>Records that a client starts an operation. Call it just before the client sends its request.</summary>
    /// <param name="client">The client's number. Concurrent operations need different clients.</param>
    /// <param name="function">The operation, such as <c>read</c>, <c>write</c>, <c>cas</c> or <c>add</c>.</param>
    /// <param name="key">The object, or null if the history has only one.</param>
    /// <param name="value">
    /// The argument: an integer, a string, or an array of those. It is <c>[expected, new]</c> for <c>cas</c>.
    /// </param>
    /// <returns>The operation. Its outcome is indeterminate unless you complete it, as after a timeout.</returns>
    public Operation Invoke(int client, string function, string? key = null, object? value = null)
    {
        // An indeterminate operation stays open forever, so its client's session continues as a new process.
        int process = _latest.GetValueOrDefault(client) is { IsComplete: true } last
            ? last.Process
            : _processCount++;
        int session = _sessionByClient.TryAdd(client, process) ? process : _sessionByClient[client];
        var operation = new Operation(process, value, (type, result) =>
            Write(type, process, session, function, key, result)
        );
        Write("invoke", process, session, function, key, value);
        return _latest[client] = operation;
    }

    private void Write(string type, int process, int session, string function, string? key, object? value)
    {
        OrderedDictionary<string, object?> fields = new(StringComparer.Ordinal)
        {
            ["index"] = _eventCount++,
            ["type"] = type,
            ["process"] = process,
            ["f"] = function,
            ["key"] = key,
            ["value"] = value,
            ["time"] = _lab.Now.Ticks * NanosecondsPerTick,
        };
        if (session != process)
        {
            fields["session"] = session;
        }

        _write(JsonSerializer.Serialize(fields));
    }
}
