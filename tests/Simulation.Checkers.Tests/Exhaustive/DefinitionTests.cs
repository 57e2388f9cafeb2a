using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Checkers.Tests.Exhaustive;

/// <summary>
/// Compares the checkers with brute-force oracles that apply the model definitions to tiny histories.
/// </summary>
public sealed class DefinitionTests
{
    private const int DifferencesShown = 3;

    private static readonly string[] ByTransactions =
    [
        .. ConsistencyModels.All.Where(model => model.Checker == "transactions").Select(model => model.Name),
    ];

    [ScaledTheory]
    [InlineData("register", FailedCas.DidNotHappen)]
    [InlineData("cas-register", FailedCas.DidNotHappen)]
    [InlineData("cas-register", FailedCas.ObservedDifference)]
    [InlineData("kv", FailedCas.DidNotHappen)]
    [InlineData("mutex", FailedCas.DidNotHappen)]
    [InlineData("set", FailedCas.DidNotHappen)]
    [InlineData("readable-set", FailedCas.DidNotHappen)]
    [InlineData("counter", FailedCas.DidNotHappen)]
    [InlineData("queue", FailedCas.DidNotHappen)]
    [InlineData("stack", FailedCas.DidNotHappen)]
    [InlineData("priority-queue", FailedCas.DidNotHappen)]
    public void Object_checkers_agree_with_the_model_definitions(string kind, FailedCas failedCas) =>
        Compare(
            count: TestScale.Iterations(700),
            seed => TinyOperations.Generate(kind, seed, failedCas),
            history => Expected(kind, history),
            minCases: TestScale.Iterations(700) / 35
        );

    /// <summary>The oracles see one process for each session, and the checkers a new one for each operation.</summary>
    [ScaledTheory]
    [InlineData("register")]
    [InlineData("cas-register")]
    [InlineData("queue")]
    public void Checkers_follow_a_session_across_its_processes(string kind)
    {
        static History Rewrite(History history, Func<Operation, Operation> rewrite) =>
            history with
            {
                Operations = [.. history.Operations.Select(rewrite)],
            };

        Compare(
            count: TestScale.Iterations(700),
            seed =>
                Rewrite(TinyOperations.Generate(kind, seed), one =>
                    one with
                    {
                        Process = 10 + one.Index,
                        Session = one.Process,
                    }
                ),
            history =>
                Expected(kind, Rewrite(history, one => one with { Process = one.Session }))
                    .Where(one => one.Model != "eventual"),
            minCases: TestScale.Iterations(700) / 35
        );
    }

    /// <summary>Writes of odd values become deletes, which the oracles see as writes of nil.</summary>
    [ScaledTheory]
    [InlineData("register", false)]
    [InlineData("register", true)]
    [InlineData("cas-register", true)]
    public void Checkers_agree_with_the_model_definitions_on_deletes(string kind, bool hasIds)
    {
        Value Erase(Value value) =>
            value.Items is [Value expected, Value next] ? Value.Of(Erase(expected), next)
            : !value.IsNumber || value.AsNumber % 2 == 0 ? value
            : hasIds ? Value.Tombstone(value.AsNumber, isPreloaded: false)
            : Value.Nil;
        History Rewrite(History history, string name) =>
            history with
            {
                Operations =
                [
                    .. history.Operations.Select(one =>
                        one with
                        {
                            Function =
                                one.Function is "write" or "delete" && Erase(one.Argument).IsNil
                                    ? name
                                    : one.Function,
                            Argument = Erase(one.Argument),
                            Result = Erase(one.Result),
                        }
                    ),
                ],
            };

        Compare(
            count: TestScale.Iterations(700),
            seed => Rewrite(TinyOperations.Generate(kind, seed), "delete"),
            history => Expected(kind, Rewrite(history, "write")),
            minCases: TestScale.Iterations(700) / 35
        );
    }

    [ScaledTheory]
    [InlineData(false)]
    [InlineData(true)]
    public void Transaction_checkers_agree_with_the_model_definitions(bool holdsLists) =>
        Compare(
            count: TestScale.Iterations(700),
            seed => TinyTransactions.Generate(holdsLists, seed),
            history =>
                ByTransactions.Zip(
                    TransactionOracle.Check(history, holdsLists, ByTransactions),
                    (model, holds) => (model, (bool?)holds)
                ),
            minCases: TestScale.Iterations(700) / 35
        );

    /// <summary>
    /// Returns the expected verdict of each model. For objects other than registers, the view-based models
    /// are undecided unless the history is sequentially consistent.
    /// </summary>
    private static IEnumerable<(string Model, bool? Holds)> Expected(string kind, History history)
    {
        if (history.Operations.All(operation => TinyObject.IsReadOnly(operation.Function)))
        {
            // A read-only history does not identify the object type.
            yield break;
        }

        bool isSequential = OrderOracle.IsSequential(kind, history);
        yield return ("linearizable", OrderOracle.IsLinearizable(kind, history));
        yield return ("sequential", isSequential);
        yield return ("eventual", EventualOracle.Check(kind, history));
        bool hasViews =
            kind is "register" or "cas-register" or "set" or "mutex"
            || history.Operations.All(operation =>
                operation.Outcome == Outcome.Refused || operation.Function is "read" or "get" or "put"
            );
        bool[] holds = hasViews ? SessionModelOracle.Check(kind, history) : [];
        for (int i = 0; i < SessionModelOracle.Models.Count; i++)
        {
            yield return (
                SessionModelOracle.Models[i],
                hasViews ? holds[i]
                : isSequential ? true
                : null
            );
        }
    }

    private static void Compare(
        int count,
        Func<ulong, History> draw,
        Func<History, IEnumerable<(string Model, bool? Holds)>> judge,
        int minCases
    )
    {
        List<string> differences = [];
        SortedDictionary<(string Model, bool? Holds), int> seen = [];
        ulong first = (ulong)TestScale.FirstSeed - 1;
        for (ulong seed = first; seed < first + (ulong)count && differences.Count < DifferencesShown; seed++)
        {
            History history = draw(seed);
            foreach ((string model, bool? expected) in judge(history))
            {
                // The oracle allows no time for convergence.
                var options = new JudgeOptions
                {
                    StalenessMax = model == "eventual" ? SimDuration.Zero : null,
                };
                Verdict verdict = Judge.Check(history, model, options);
                bool? found = verdict switch
                {
                    Verdict.Holds => true,
                    Verdict.Violated => false,
                    _ => null,
                };
                seen[(model, expected)] = seen.GetValueOrDefault((model, expected)) + 1;
                if (found != expected)
                {
                    differences.Add($"seed {seed}, {model} should be {expected}: {verdict}\n{Show(history)}");
                }
            }
        }

        Assert.True(differences.Count == 0, string.Join("\n\n", differences));
        Assert.All(
            seen.Keys.Select(key => key.Model)
                .Distinct(StringComparer.Ordinal)
                .Except(["eventual"], StringComparer.Ordinal),
            model =>
                Assert.True(seen.GetValueOrDefault((model, true)) >= minCases, $"{model} held too seldom")
        );
        Assert.True(seen.Where(key => key.Key.Holds == false).Sum(key => key.Value) >= minCases);
    }

    private static string Show(History history) =>
        string.Join(
            '\n',
            history.Operations.Select(operation =>
                $"  c{operation.Process} {operation.Function} {operation.Key} {operation.Argument} "
                + $"{operation.Result} {operation.Outcome} {operation.InvokedOrder}..{operation.CompletedOrder}"
            )
        );
}
