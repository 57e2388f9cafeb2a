using Simulation.Checkers;
using Simulation.Histories;
using Simulation.Histories.Reading;
using Simulation.Testing;

namespace Simulation.Benchmarks.Checkers;

/// <summary>Linearizability benchmarks on published logs and generated histories.</summary>
internal static class LinearizabilityRow
{
    /// <summary>
    /// The published logs, highly concurrent histories that need a search, and long ones with unique values.
    /// </summary>
    public static IReadOnlyList<CheckerRow> All { get; } =
    [
        new("etcd", "65 ms for 102 logs", Etcd),
        new("kv-c10", "100 ms", () => Log("c10-ok.txt")),
        new("kv-c50", "15 ms", () => Log("c50-bad.txt")),
        Row("cas-1k", "100 ms", 1_000, clients: 20, values: 5),
        Row("cas-1M", "1 s, 500 MB", 1_000_000, clients: 5, values: 5),
        Row("unique-1k", "1 ms", 1_000, clients: 20, values: 0),
        new("unique-1k-stale", "1 ms", Stale),
        Row("unique-100k", "10 ms", 100_000, clients: 20, values: 0),
        Row("unique-10M", "5 s, 2 GB", 10_000_000, clients: 20, values: 0),
        .. ((string[])["queue", "stack", "priority-queue"]).Select(Container),
    ];

    private static CheckerRow Row(string name, string goal, int operations, int clients, int values) =>
        new(name, goal, () =>
        {
            History history = SimulatedRegister.Generate(operations, clients, values, seed: 1);
            return () => Judge.Check(history, "linearizable", JudgeOptions.Default).ToString();
        });

    private static CheckerRow Container(string kind) => new($"{kind}-100k", "near-linear", () =>
        {
            History history = SimulatedContainer.Generate(kind, operations: 100_000, clients: 20, seed: 1);
            return () => Judge.Check(history, "linearizable", JudgeOptions.Default).ToString();
        });

    private static Func<string> Log(string file)
    {
        string path = SharedHistories.PathOf("porcupine-kv/" + file);
        if (!File.Exists(path))
        {
            return Skipped;
        }

        History history = HistoryReader.Read(path, File.ReadAllText(path)).Histories[0];
        return () => NameOf(Judge.Check(history, "linearizable", JudgeOptions.Default));
    }

    /// <summary>Prepares a history with one very stale read in the middle.</summary>
    private static Func<string> Stale()
    {
        History history = SimulatedRegister.Generate(operations: 1_000, clients: 20, values: 0, seed: 1);
        Operation[] operations = [.. history.Operations];
        int stale = Array.FindIndex(operations, 500, operation =>
            operation.Function == Functions.Read && operation.Outcome == Outcome.Succeeded
        );
        Operation old = operations.First(operation => operation.Function == Functions.Write);
        operations[stale] = operations[stale] with { Result = old.Argument };
        History wrong = history with { Operations = operations };
        return () => NameOf(Judge.Check(wrong, "linearizable", JudgeOptions.Default));
    }

    private static string Skipped() =>
        "skipped: an outside input is missing; see tests/README.md#outside-inputs";

    private static string NameOf(Verdict verdict) =>
        verdict is Verdict.Violated violated ? violated.Anomaly : verdict.ToString();

    private static Func<string> Etcd()
    {
        string folder = SharedHistories.PathOf("porcupine-etcd");
        if (!Directory.Exists(folder))
        {
            return Skipped;
        }

        History[] logs =
        [
            .. Directory
                .EnumerateFiles(folder, "*.log")
                .Order(StringComparer.Ordinal)
                .Select(path => HistoryReader.Read(path, File.ReadAllText(path)).Histories[0]),
        ];
        return () =>
        {
            int held = logs.Count(log =>
                Judge.Check(log, "linearizable", JudgeOptions.Default) is Verdict.Holds
            );
            return $"{held} of {logs.Length} hold";
        };
    }
}
