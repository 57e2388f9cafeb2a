using Simulation.Checkers;
using Simulation.Histories;
using Simulation.Testing;

namespace Simulation.Benchmarks.Checkers;

/// <summary>Benchmarks of the causal models on histories that have many sessions and are not sequential.</summary>
internal static class SessionRow
{
    private static readonly LaggingReplicas Usual = new(200_000, Sessions: 2_000, Keys: 1_000, Lag: 100);
    private static readonly LaggingReplicas Tenfold = Usual with
    {
        Operations = 2_000_000,
        Sessions = 20_000,
    };

    /// <summary>Each model at two sizes, which differ tenfold in both operations and sessions.</summary>
    public static IReadOnlyList<CheckerRow> All { get; } =
    [
        Row("causal-memory-200k", "causal", Usual),
        Row("causal-memory-2M", "causal", Tenfold),
        Row("causal-convergence-200k", "causal-convergence", Usual with { LastWriterWins = true }),
        Row("causal-convergence-2M", "causal-convergence", Tenfold with { LastWriterWins = true }),
    ];

    private static CheckerRow Row(string name, string model, LaggingReplicas replicas) =>
        new(name, "near-linear", () =>
        {
            History history = replicas.Generate(seed: 1);
            return () => Judge.Check(history, model, JudgeOptions.Default).ToString();
        });
}
