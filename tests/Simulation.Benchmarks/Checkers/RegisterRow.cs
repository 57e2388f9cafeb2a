using Simulation.Checkers;
using Simulation.Histories;

namespace Simulation.Benchmarks.Checkers;

/// <summary>Benchmarks on register transactions whose order must be inferred from reads and sessions.</summary>
internal static class RegisterRow
{
    private const int Long = 125_000;
    private const int Short = 10_000;

    /// <summary>
    /// Weak isolation on 1,000,000 micro-operations, and strong isolation on 10,000 transactions.
    /// </summary>
    public static IReadOnlyList<CheckerRow> All { get; } =
    [
        Row("rc-1M-steps", Long, "read-committed-BE", "0.5 s, 1 GB"),
        Row("ra-1M-steps", Long, "read-atomic-BE", "0.9 s, 1 GB"),
        Row("cc-1M-steps", Long, "transactional-causal", "2.0 s, 1 GB"),
        Row("si-10k", Short, "snapshot-isolation", "10 s"),
        Row("ser-10k", Short, "serializable", "10 s"),
    ];

    private static CheckerRow Row(string name, int transactions, string model, string goal) =>
        new(name, goal, () => PrepareCheck(transactions, model));

    private static Func<string> PrepareCheck(int transactions, string model)
    {
        History history = SimulatedRegisters.Generate(transactions, sessions: 50, keyCount: 10_000, seed: 3);
        return () => Judge.Check(history, model, JudgeOptions.Default).ToString();
    }
}
