using static Simulation.Tests.Surveys.SurveyScenarios;

namespace Simulation.Tests.Cli;

/// <summary>
/// Checks histories of the workloads of Jepsen and Maelstrom. Each operation is written as
/// <c>FUNCTION|ARGUMENT|RESULT|TYPE</c>, and by default succeeds and returns its argument.
/// </summary>
public sealed class WorkloadHistoryTests
{
    private const string Transfer =
        "read|nil|{0 5 1 5}; transfer|{:from 0 :to 1 :amount 2}; read|nil|{0 3 1 7}";

    [Theory]
    [InlineData("bank", Transfer)]
    [InlineData("bank-with-overdraft", Transfer)]
    [InlineData("growing-counters", "inc|0; read|nil|{0 1 1 0}; inc|1; read|nil|{0 1 1 1}")]
    [InlineData("long-fork", "txn|[[:w 0 1]]; txn|[[:r 0 nil] [:r 1 nil]]|[[:r 0 1] [:r 1 nil]]")]
    [InlineData("causal-reverse", "write|1; write|2; read|nil|[1 2]")]
    [InlineData("write-skew", "insert|[1 [nil 2]]; insert|[1 [3 nil]]|[1 [3 nil]]|fail")]
    [InlineData(
        "write-skew",
        "txn|[[:r 0 nil] [:r 1 nil] [:w 0 1]]; txn|[[:r 0 nil] [:r 1 nil] [:w 1 1]]|[[:r 0 1] [:r 1 nil] [:w 1 1]]"
    )]
    [InlineData("counter-bounds", "add|2; read|nil|2")]
    [InlineData("set-full", "add|2; read|nil|[2]")]
    [InlineData("set-full", "broadcast|2; read|nil|[]; read|nil|[2]")]
    [InlineData("all", "broadcast|2; broadcast|3; read|nil|[]; read|nil|[2 3]; read|nil|[2 3]")]
    [InlineData("total-queue", "enqueue|2; dequeue|nil|2")]
    [InlineData("unique-ids", "generate|nil|1; generate|nil|2")]
    [InlineData("linearizable", "acquire|nil; release|nil; acquire|nil")]
    [InlineData("linearizable", "cas|[nil 1]; cas|[1 2]")]
    public void A_valid_history_of_a_models_own_workload_passes(string model, string operations) =>
        Check(model, operations, exit: 0);

    [Theory]
    [InlineData("write-skew", "insert|[1 [nil 2]]; insert|[1 [3 nil]]", 1, "both succeeded")]
    [InlineData("write-skew", "insert|[1 [nil 2]]; insert|[2 [3 nil]]|[2 [3 nil]]|fail", 2, "rival")]
    [InlineData("set-full", "broadcast|1; broadcast|2; read|nil|[2]", 1, "lost-element")]
    [InlineData("set-full", "broadcast|1; read|nil|[1 2]", 1, "unexpected-element")]
    [InlineData("all", "echo|1", 2, "unknown whether any requested model holds")]
    [InlineData("linearizable,bank", "write|1; read|nil|2", 1, "violated or unknown")]
    [InlineData("linearizable,sequential", "write|1; read|nil|2", 1, "none of the requested models holds")]
    public void Another_history_fails_or_is_unknown(
        string model,
        string operations,
        int exit,
        string reason
    ) => Assert.Contains(reason, Check(model, operations, exit), StringComparison.Ordinal);

    [Theory]
    [InlineData("write|1; read|nil; read|nil|1", true)]
    [InlineData("write|1; read|nil; read|nil|2", false)]
    public void A_violation_mentions_Knossos_only_if_it_depends_on_reads_of_nil(
        string operations,
        bool mentions
    ) =>
        Assert.Equal(
            mentions,
            Check("linearizable", operations, exit: 1).Contains("Knossos", StringComparison.Ordinal)
        );

    private static string Check(string model, string operations, int exit)
    {
        IEnumerable<string> events =
            from operation in operations.Split("; ")
            let parts = operation.Split('|')
            select $"{{:process 0, :type :invoke, :f :{parts[0]}, :value {parts[1]}}}\n"
                + $"{{:process 0, :type :{parts.ElementAtOrDefault(3) ?? "ok"}, :f :{parts[0]}, "
                + $":value {parts.ElementAtOrDefault(2) ?? parts[1]}}}\n";
        (int actual, string output, string error) = Simlab(
            string.Concat(events),
            "check",
            "-",
            "--model",
            model
        );
        Assert.True(actual == exit, $"exit {actual}: {output}{error}");
        return output;
    }
}
