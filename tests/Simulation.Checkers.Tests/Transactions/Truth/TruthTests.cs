using CsCheck;
using Simulation.Checkers.Tests.Transactions.Lists;
using Simulation.Checkers.Tests.Transactions.Registers;
using Simulation.Checkers.Transactions;
using Simulation.Checkers.Transactions.Truth;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Testing;

namespace Simulation.Checkers.Tests.Transactions.Truth;

public sealed class TruthTests
{
    private static int Samples => TestScale.Iterations(1_500);
    private const int OrdersMax = 80;

    private static readonly ConsistencyModel[] Models =
    [
        .. ConsistencyModels.All.Where(model => model.Checker == "transactions"),
    ];

    private static readonly ConsistencyModel Uncommitted = ConsistencyModels.Find("read-uncommitted")!;

    [ScaledFact]
    public void Client_verdict_on_registers_agrees_with_all_possible_version_orders() =>
        Compare(RandomRegisterHistories.Any);

    [ScaledFact]
    public void Client_verdict_on_lists_agrees_with_all_possible_version_orders() =>
        Compare(RandomListHistories.Small);

    [Theory]
    [InlineData("cursor-stability", "lost-update", "0,1,2")]
    [InlineData("snapshot-isolation", null, "1,0,2")]
    public void Order_of_blind_writes_reveals_anomalies_hidden_from_clients(
        string model,
        string? anomaly,
        string order
    )
    {
        History history = TransactionLanguage.Parse(
            """
            c1 x:=1 ok 0..9
            c2 x=nil x:=2 ok 0..9
            c3 y:=3 ok 0..9
            """
        );

        Verdict actual = CheckWithTruth(history, Truth(("x", order[..3]), ("y", "2")), model);

        Assert.IsType<Verdict.Holds>(Judge.Check(history, model, JudgeOptions.Default));
        Assert.Equal(anomaly, (actual as Verdict.Violated)?.Anomaly);
    }

    [Fact]
    public void Observed_versions_distinguish_writes_of_equal_values()
    {
        History history = TransactionLanguage.Parse(
            """
            c1 x:=5 ok 0..1
            c2 x:=5 ok 2..3
            c3 x=5 ok 4..5
            """
        );
        GroundTruth fresh = Truth(("x", "0,1"));
        fresh.Observe(operation: 2, step: 0, write: 1);
        GroundTruth stale = Truth(("x", "0,1"));
        stale.Observe(operation: 2, step: 0, write: 0);

        Assert.IsType<Verdict.Holds>(CheckWithTruth(history, fresh, "strict-serializable"));
        Assert.IsType<Verdict.Violated>(CheckWithTruth(history, stale, "strict-serializable"));
        Assert.IsType<Verdict.Undecided>(CheckWithTruth(history, Truth(("x", "0,1")), "strict-serializable"));
        Assert.IsType<Verdict.Holds>(Judge.Check(history, "strict-serializable", JudgeOptions.Default));
    }

    [Theory]
    [InlineData("c1 x:=1 y:=2 ok 0..1", "x 0", "lost-version", "read-uncommitted")]
    [InlineData("c1 x:=1 lost 0..; c2 x=1 ok 2..3", "y 1", "G1a", "read-committed")]
    [InlineData("c1 x+=1 ok 0..1; c2 x+=2 ok 2..3", "x 0,1", "lost-update", "cursor-stability")]
    public void Installed_versions_are_compared_with_acknowledged_outcomes(
        string text,
        string installed,
        string anomaly,
        string model
    )
    {
        History history = TransactionLanguage.Parse(text.Replace("; ", "\n", StringComparison.Ordinal));
        string[] words = installed.Split(' ');
        GroundTruth truth = Truth((words[0], words[1]));
        truth.Observe(operation: history.Operations.Count - 1, step: 0, write: anomaly == "G1a" ? 0 : -1);

        Verdict actual = CheckWithTruth(history, truth, model);

        Assert.Equal(anomaly, Assert.IsType<Verdict.Violated>(actual).Anomaly);
        Assert.IsType<Verdict.Holds>(Judge.Check(history, model, JudgeOptions.Default));
    }

    /// <summary>
    /// Asserts that the client-side checker passes a model exactly when some possible version order satisfies
    /// it.
    /// </summary>
    private static void Compare(Gen<History> histories)
    {
        int held = 0;
        int broken = 0;
        var sharing = new JudgeOptions { Notes = new JudgeNotes() };
        histories.Sample(
            history =>
            {
                TransactionLog log = TransactionLog.Of(history)!;
                List<GroundTruth> orders = [.. PossibleOrders.Of(log).Take(OrdersMax + 1)];
                if (orders.Count > OrdersMax)
                {
                    return;
                }

                IReadOnlyList<ModelVerdict> seen = Judge.CheckAll(history, Models, sharing);
                bool[] isExplained = Explain(history, orders, Models, sharing);
                for (int i = 0; i < Models.Length; i++)
                {
                    isExplained[i] |= Models[i] == Uncommitted && IsExplainedUncommitted(history);
                    Assert.True(
                        isExplained[i] == seen[i].Verdict is Verdict.Holds,
                        $"{Models[i].Name}: clients say {seen[i].Verdict}, explained {isExplained[i]}"
                    );
                    held += isExplained[i] ? 1 : 0;
                    broken += isExplained[i] ? 0 : 1;
                }
            },
            iter: Samples,
            threads: 1,
            print: Show
        );

        TestScale.AssertEnoughCases(held > Samples && broken > Samples, $"{held} held, {broken} broken");
    }

    /// <summary>Returns, for each model, whether one of the version orders satisfies it.</summary>
    private static bool[] Explain(
        History history,
        IReadOnlyList<GroundTruth> orders,
        IReadOnlyList<ConsistencyModel> models,
        JudgeOptions? options = null
    )
    {
        bool[] isExplained = new bool[models.Count];
        foreach (GroundTruth truth in orders)
        {
            IReadOnlyList<ModelVerdict> actual = TransactionTruth.Judge(
                history,
                truth,
                models,
                options ?? JudgeOptions.Default
            ) ?? [.. models.Select(model => new ModelVerdict(model, new Verdict.Holds()))];
            for (int i = 0; i < models.Count; i++)
            {
                isExplained[i] |= actual[i].Verdict is Verdict.Holds;
            }
        }

        return isExplained;
    }

    /// <summary>Tries the additional interpretations of list reads that read uncommitted allows.</summary>
    private static bool IsExplainedUncommitted(History history) =>
        TransactionLog.Of(history)!.IsListKey.Contains(true)
        && UncommittedReadings
            .Of(history)
            .Any(one => Explain(one, [.. PossibleOrders.Of(TransactionLog.Of(one)!)], [Uncommitted])[0]);

    private static Verdict CheckWithTruth(History history, GroundTruth truth, string model) =>
        TransactionTruth
            .Judge(history, truth, [ConsistencyModels.Find(model)!], JudgeOptions.Default)![0]
            .Verdict;

    /// <summary>Builds a ground truth from keys and their writers in version order.</summary>
    private static GroundTruth Truth(params (string Key, string Writers)[] versions)
    {
        GroundTruth truth = new();
        foreach ((string key, string writers) in versions)
        {
            foreach (string writer in writers.Split(','))
            {
                truth.Apply(SimTime.Zero, 1, key, writer[0] - '0', Applied.Nothing, isAcceptance: true);
            }
        }

        return truth;
    }

    private static string Show(History history) =>
        string.Join(
            '\n',
            history.Operations.Select(operation =>
                $"c{operation.Process} {operation.Outcome} {operation.Argument} {operation.Result} "
                + $"{operation.InvokedOrder}..{operation.CompletedOrder}"
            )
        );
}
