using Simulation.Checkers.Specifications;
using Simulation.Histories;
using Simulation.Testing;

namespace Simulation.Checkers.Tests;

public sealed class JudgeTests
{
    private static readonly History Valid = HistoryLanguage.Parse(
        "c1 write x=1 ok 0..1\nc2 read x=1 ok 2..3"
    );

    [Fact]
    public void Model_can_be_named_by_an_alias() =>
        Assert.IsType<Verdict.Holds>(Judge.Check(Valid, "atomic", JudgeOptions.Default));

    [Fact]
    public void Unknown_model_is_undecided()
    {
        Verdict verdict = Judge.Check(Valid, "lineariseable", JudgeOptions.Default);

        Assert.Equal(
            "unknown consistency model 'lineariseable'",
            Assert.IsType<Verdict.Undecided>(verdict).Reason
        );
    }

    [Fact]
    public void Linearizable_history_satisfies_the_weaker_models()
    {
        IReadOnlyList<ModelVerdict> verdicts = Judge.CheckAll(
            Valid,
            ConsistencyModels.For(Valid, JudgeOptions.Default),
            JudgeOptions.Default
        );

        Assert.All(
            verdicts.Where(found => found.Model.Name is "sequential" or "causal" or "monotonic-reads"),
            found => Assert.IsType<Verdict.Holds>(found.Verdict)
        );
    }

    [Fact]
    public void Unsupported_functions_are_undecided()
    {
        History history = HistoryLanguage.Parse("c1 teleport x=1 ok 0..1");

        Verdict verdict = Judge.Check(history, "linearizable", JudgeOptions.Default);

        Assert.Equal(
            "no specification supports all of teleport",
            Assert.IsType<Verdict.Undecided>(verdict).Reason
        );
    }

    [Fact]
    public void Checker_exception_gives_an_undecided_verdict()
    {
        JudgeOptions options = JudgeOptions.Default with
        {
            Specification = SpecificationCatalog.All.Single(one => one.Name == "kv"),
        };

        Verdict verdict = Judge.Check(Valid, "linearizable", options);

        Assert.Contains(
            "the checker linearizability failed",
            Assert.IsType<Verdict.Undecided>(verdict).Reason,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Every_implied_model_and_every_named_checker_exists()
    {
        Assert.All(ConsistencyModels.All, model =>
        {
            Assert.All(model.Implies, implied => Assert.NotNull(ConsistencyModels.Find(implied)));
            Assert.True(model.Checker is null || CheckerCatalog.Find(model.Checker) is not null);
        });
        string[] names =
        [
            .. ConsistencyModels.All.SelectMany(model => (string[])[model.Name, .. model.Aliases]),
        ];
        Assert.Equal(names.Length, names.Distinct(StringComparer.Ordinal).Count());
    }
}
