using Simulation.Checkers;
using Simulation.Histories;

namespace Simulation.Benchmarks.Checkers;

/// <summary>Benchmarks of the transaction checker on list-append histories.</summary>
internal static class ListAppendRow
{
    /// <summary>100,000 transactions of 20 clients.</summary>
    public static CheckerRow Long { get; } =
        new("list-append-100k", "0.5 s with start-up", () => PrepareCheck(100_000, "strict-serializable"));

    /// <summary>1,000,000 transactions of 20 clients.</summary>
    public static CheckerRow VeryLong { get; } =
        new("list-append-1M", "6 s, 2 GB", () => PrepareCheck(1_000_000, "strict-serializable"));

    /// <summary>100,000 transactions, checked against every model.</summary>
    public static CheckerRow AllModels { get; } =
        new("list-append-100k-all-models", "twice the slowest model", () => PrepareCheck(100_000, "all"));

    /// <summary>100,000 transactions with 1% stale reads, checked against every model.</summary>
    public static CheckerRow Broken { get; } =
        new("list-append-100k-broken-all-models", "twice the slowest model", () =>
            PrepareCheck(100_000, "all", staleOneIn: 100)
        );

    private static Func<string> PrepareCheck(int transactions, string model, int staleOneIn = 0)
    {
        History history = SimulatedLists.Generate(transactions, clients: 20, seed: 3, staleOneIn);
        ConsistencyModel[] models =
        [
            .. ConsistencyModels.All.Where(known =>
                known.Checker == "transactions" && (model == "all" || known.Name == model)
            ),
        ];
        return () =>
        {
            IReadOnlyList<ModelVerdict> verdicts = Judge.CheckAll(history, models, JudgeOptions.Default);
            return $"{verdicts.Count(verdict => verdict.Verdict is Verdict.Holds)} hold, "
                + $"{verdicts.Count(verdict => verdict.Verdict is Verdict.Violated)} are violated, "
                + $"{verdicts.Count(verdict => verdict.Verdict is Verdict.Undecided)} are undecided";
        };
    }
}
